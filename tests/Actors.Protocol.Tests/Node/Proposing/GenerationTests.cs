using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using static Actors.Protocol.Node.Tests.Given;

namespace Actors.Protocol.Node.Tests;

/// <summary>A proposer asks about a state's slot, and the acceptors may be in other generations of purges.</summary>
public sealed class GenerationTests
{
    private static readonly SlotKey Slot = new("grains/d/s/a", 0) { Generation = 0 };
    private static readonly Report Nothing = new(Ballot.Fast, null);

    private readonly ProposerEngine _engine = NewEngine();
    private readonly TestCaller _caller = new();
    private readonly List<Batch> _unanswered = [];
    private readonly List<RegisterMessage> _sent = [];
    private Outcome? _outcome;

    /// <summary>That of the latest message about the slot.</summary>
    private long AskedIn => _sent.Last(message => message.Key == Slot.Key).Generation;

    [Theory]
    [InlineData("a list", 4)]
    [InlineData("trimmed", 4)]
    [InlineData("no list", 0)]
    public void Only_a_list_or_its_trimmed_slot_begins_a_generation(string winner, long generation)
    {
        Learn(
            4,
            winner switch
            {
                "a list" => PurgeList.Empty,
                "trimmed" => TrimmedSlot.Proposal,
                _ => Proposal(),
            }
        );
        Read();
        Assert.Equal(generation, AskedIn);
    }

    [Fact]
    public void A_read_that_is_refused_asks_again_in_the_later_generation()
    {
        Read();
        Reply("n1", new OtherGeneration(2));
        Assert.Null(_outcome);
        Assert.Equal(2, AskedIn);
    }

    [Fact]
    public void An_acceptor_that_lags_counts_as_silent()
    {
        Learn(4, TrimmedSlot.Proposal);
        Read();
        Reply("n1", new OtherGeneration(3));
        Reply("n2", Nothing);
        Assert.Null(_outcome);
        Reply("n3", Nothing);
        Assert.Equal(OutcomeKind.Undecided, _outcome?.Kind);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_refused_writer_waits_for_the_last_reply_only_if_that_may_prove_that_it_has_no_vote(bool hasVote)
    {
        Write(Proposal());
        Reply("n1", hasVote ? Accepted.Fast : new OtherGeneration(1));
        Reply("n2", new OtherGeneration(1));
        Assert.Equal(hasVote, _outcome is not null);
        Reply("n3", new OtherGeneration(1));
        Assert.Equal((true, hasVote), (_outcome!.IsRefused, _outcome.WentOn));
    }

    /// <summary>Another proposal may have won that slot in another life of the log.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_decision_that_a_reader_finds_ends_a_write_only_if_it_is_that_write(bool isOwn)
    {
        var own = Proposal();
        _engine.ReadLast(new TestCaller(), Slot, Ms(1_000), Ms(0));
        TakeEffects();
        Write(own);
        var last = new LastSlot(0, AcceptorState.Initial with { Chosen = isOwn ? own : Proposal() });
        Reply("n1", last);
        Reply("n2", last);
        Assert.Equal(isOwn ? own : null, _outcome?.Proposal);
    }

    private void Learn(long generation, Proposal winner)
    {
        _engine.Read(new TestCaller(), PurgeList.KeyOf(generation), Ms(1_000), Ms(0));
        foreach (var node in ThreeNodes.Nodes)
            Reply(node, new Chosen(winner));
    }

    private void Read()
    {
        _engine.Read(_caller, Slot.Key, Ms(1_000), Ms(0));
        TakeEffects();
    }

    private void Write(Proposal own) => _engine.Propose(_caller, Slot.Key, own, Ms(1_000), Ms(0), new SystemKey(Slot));

    /// <summary>A node answers its oldest batch.</summary>
    private void Reply(string node, AcceptorReply reply)
    {
        TakeEffects();
        var batch = _unanswered.First(each => each.Node == node);
        _unanswered.Remove(batch);
        _engine.OnReplies(batch, [.. batch.Messages.Select(each => each.Message is Learn ? Learned.Instance : reply)], default, Ms(0));
        TakeEffects();
    }

    private void TakeEffects()
    {
        while (_engine.TakeEffects() is { } effects)
        {
            _unanswered.AddRange(effects.Batches);
            _sent.AddRange(effects.Batches.SelectMany(batch => batch.Messages));
            foreach (var (_, outcome) in effects.Completions.Where(completion => completion.Caller == _caller))
                _outcome = outcome;
        }
    }
}
