using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using static Actors.Protocol.Node.Tests.Given;

namespace Actors.Protocol.Node.Tests;

/// <summary>How many copies of a slot travel for a read. The source is n1, because no node has answered yet.</summary>
public sealed class DigestReadTests
{
    private static readonly RegisterKey Slot = new SlotKey("queue", 7).Key;
    private static readonly Proposal Large = Proposal(new string('x', 50_000));
    private static readonly Ballot Classic = new(1, new ProposerId("n2", 1, 1));
    private static readonly AcceptorState FastVote = new(Ballot.Fast, new(Ballot.Fast, Large), null),
        ClassicVote = new(Classic, new(Classic, Large), null),
        Decision = AcceptorState.Initial with { Chosen = Large };

    [Fact]
    public void A_slot_that_is_stored_as_votes_comes_from_one_node_and_its_hints_have_no_value() =>
        Assert.Equal((Large, 1, 0), Read([FastVote, FastVote, FastVote]));

    [Fact]
    public void A_vote_beyond_the_quorum_gets_its_hint_without_the_value_too() =>
        Assert.Equal((Large, 1, 0), Read([ClassicVote, ClassicVote, ClassicVote]));

    [Fact]
    public void A_known_decision_comes_from_one_node() => Assert.Equal((Large, 1, 0), Read([Decision, Decision, Decision]));

    [Fact]
    public void If_the_source_has_missed_the_slot_one_other_node_sends_it() =>
        Assert.Equal((Large, 1, 1), Read([AcceptorState.Initial, ClassicVote, ClassicVote]));

    [Fact]
    public void A_losing_value_of_the_source_is_not_returned_even_under_the_id_of_the_winner()
    {
        var loser = Large with { Value = Proposal(new string('y', 50_000)).Value };
        Assert.Equal((Large, 2, 1), Read([new(Classic, new(Classic, loser), null), ClassicVote, ClassicVote]));
    }

    [Theory]
    [InlineData(Trouble.Fails)]
    [InlineData(Trouble.Hangs)]
    [InlineData(Trouble.IsLate)]
    public void A_source_in_trouble_costs_no_second_copy(Trouble trouble) =>
        Assert.Equal((Large, 1, 0), Read([Decision, Decision, Decision], trouble));

    [Fact]
    public void A_small_value_does_not_wait_for_the_source()
    {
        var small = AcceptorState.Initial with { Chosen = Proposal() };
        Assert.Equal(new Chosen(small.Chosen), Acceptor.Handle(small, new Read(WithValue: false)).Reply);
    }

    [Fact]
    public void A_value_that_looks_like_a_digest_is_read_as_it_is()
    {
        var odd = AcceptorState.Initial with { Chosen = ValueDigest.Of(Large) };
        Assert.Equal(odd.Chosen, Read([AcceptorState.Initial, odd, odd]).Value);
    }

    public enum Trouble
    {
        None,
        Fails,
        Hangs,
        IsLate,
    }

    /// <summary>Reads the slot from n1, n2 and n3, of which n1 answers last. No acceptor may be asked to vote.</summary>
    private static (Proposal? Value, int Fetched, int Sent) Read(AcceptorState[] states, Trouble trouble = Trouble.None)
    {
        var layout = new ClusterLayout(["n1", "n2", "n3"], 3, epoch: 1);
        var (engine, now, late) = (NewEngine(layout), Ms(0), new List<Batch>());
        var (value, fetched, sent) = ((Proposal?)null, 0, 0);
        engine.Read(new TestCaller(), Slot, Ms(5000), now);
        while (true)
            if (engine.TakeEffects() is { } effects)
            {
                value ??= effects.Completions.SingleOrDefault().Item2?.Proposal;
                foreach (var batch in effects.Batches.OrderByDescending(batch => batch.Node))
                    if (batch.Node != "n1" || trouble == Trouble.None)
                        Answer(batch);
                    else if (trouble == Trouble.Fails)
                        engine.OnFailure(batch, now);
                    else if (trouble == Trouble.IsLate)
                        late.Add(batch);
            }
            else if (late.Count > 0 && (now > Ms(200) || engine.NextTimer is null))
            {
                late.ForEach(Answer);
                late.Clear();
            }
            else if (engine.NextTimer is { } due)
                engine.OnTimer(now = due);
            else
                return (value, fetched / 50_000, sent / 50_000);

        void Answer(Batch batch)
        {
            var request = new AcceptorRequest("c", default, batch.Messages) { Epoch = layout.Epoch };
            var bytes = BatchCodec.Encode(request, layout, BatchCodec.ConfirmedFrom);
            var messages = BatchCodec.DecodeRequest(bytes, layout).Messages.Select(each => each.Message).ToList();
            Assert.DoesNotContain(messages, message => message is Prepare or Accept);
            var replies = messages.ConvertAll(message => Acceptor.Handle(states[batch.NodeIndex], message).Reply);
            (fetched, sent) = (fetched + BatchCodec.Encode(new AcceptorAnswer(default, [], replies)).Length, sent + bytes.Length);
            engine.OnReplies(batch, replies, default, now);
        }
    }
}
