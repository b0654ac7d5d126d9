using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using static Actors.Protocol.Node.Tests.Given;

namespace Actors.Protocol.Node.Tests;

/// <summary>A vote counts only in the epoch that it was given in, and an acceptor that has left an epoch never votes in it again.</summary>
public sealed class EpochTests
{
    private static readonly ClusterLayout Next = new(ThreeNodes.Nodes, 3, epoch: 1);

    private readonly MemoryStore _store = new();
    private readonly AcceptorEngine _acceptors;
    private readonly ProposerEngine _engine = NewEngine();

    public EpochTests()
    {
        Assert.Null(StoreOwner.Claim(_store, "n1", ThreeNodes));
        _acceptors = new AcceptorEngine(_store, new StoreMark(1, 0));
    }

    /// <summary>Every batch carries it, so a cluster that was never changed is understood by nodes of any version.</summary>
    [Fact]
    public void The_fingerprint_of_epoch_0_is_that_of_layouts_without_epochs()
    {
        Assert.Equal(1522023202565417709, ThreeNodes.Fingerprint);
        Assert.NotEqual(ThreeNodes.Fingerprint, Next.Fingerprint);
        Assert.NotEqual(Next.Fingerprint, new ClusterLayout(Next.Nodes, 3, epoch: 2).Fingerprint);
    }

    [Fact]
    public void A_node_that_has_moved_refuses_what_was_sent_before()
    {
        _acceptors.RequireEpoch(Of(ThreeNodes));
        _acceptors.Move("n1", Next);
        Assert.Throws<OtherConfigurationException>(() => _acceptors.RequireEpoch(Of(ThreeNodes)));
        _acceptors.RequireEpoch(Of(Next));
    }

    [Fact]
    public void A_store_that_has_moved_is_never_used_in_an_earlier_epoch()
    {
        _acceptors.Move("n1", Next);
        Assert.Contains("has moved to epoch 1", StoreOwner.Claim(_store, "n1", ThreeNodes));
        Assert.Null(StoreOwner.Claim(_store, "n1", Next));
        Assert.NotNull(StoreOwner.Claim(_store, "n2", new ClusterLayout(Next.Nodes, 3, epoch: 2)));
        Assert.Equal(0, _store.Sequence);
    }

    [Fact]
    public void A_node_whose_store_may_not_have_moved_stays_in_its_epoch()
    {
        _store.Fails = true;
        Assert.Throws<StoreException>(() => _acceptors.Move("n1", Next));
        Assert.Equal(0, _acceptors.Epoch);
    }

    /// <summary>Others still tell what they have seen of the lost store until both sides have moved.</summary>
    [Fact]
    public void A_new_store_is_held_to_nothing_that_was_seen_of_the_lost_one()
    {
        var ofTheLostOne = new StoreMark(7, 70);
        Assert.Throws<StoreBehindException>(() => _acceptors.Process([], ofTheLostOne));
        _acceptors.Renew();
        _acceptors.Process([], ofTheLostOne);
        _acceptors.Move("n1", Next);
        _acceptors.Process([], default);
        Assert.Throws<StoreBehindException>(() => _acceptors.Process([], new StoreMark(1, 5)));
    }

    /// <summary>A request is made, and then the node moves before it is encoded.</summary>
    [Fact]
    public void A_request_is_not_sent_under_the_layout_of_another_epoch()
    {
        Assert.Throws<OtherConfigurationException>(() => BatchCodec.Encode(Of(ThreeNodes), Next));
        Assert.Equal(1, BatchCodec.DecodeRequest(BatchCodec.Encode(Of(Next), Next), Next).Epoch);
        Assert.Throws<OtherConfigurationException>(() => BatchCodec.DecodeRequest(BatchCodec.Encode(Of(Next), Next), ThreeNodes));
    }

    /// <summary>Two votes of the old epoch and one of the new one are no fast quorum of three.</summary>
    [Fact]
    public void Votes_of_the_old_epoch_do_not_count_in_the_next()
    {
        var (caller, proposal) = (new TestCaller(), Proposal());
        _engine.Propose(caller, Key(), proposal, Ms(10_000), Ms(0));
        var old = _engine.TakeEffects()!.Batches;
        Answer(old[0], Ms(1));
        Answer(old[1], Ms(1));

        _engine.Move(Next, new StoreMarks(Next, ["n3"]), Ms(2));
        var anew = _engine.TakeEffects()!.Batches;
        Assert.All(anew, batch => Assert.Equal((1, proposal), (batch.Epoch, ((Accept)Assert.Single(batch.Messages).Message).Proposal)));
        Answer(old[2], Ms(3));
        Answer(anew[0], Ms(3));
        Answer(anew[1], Ms(3));
        Assert.Null(_engine.TakeEffects());
        Answer(anew[2], Ms(3));
        foreach (var (told, outcome) in _engine.TakeEffects()!.Completions)
            told.Complete(outcome);
        Assert.Equal(proposal, caller.Outcome!.Proposal);
    }

    /// <summary>A classic ballot belongs to one epoch: votes of survivors may be counted in the next one, where they are all of one
    /// round.</summary>
    [Fact]
    public void An_operation_that_begins_again_uses_no_ballot_of_the_old_epoch()
    {
        _engine.Propose(new TestCaller(), Key(), Proposal(), Ms(10_000), Ms(0));
        _engine.OnFailure(_engine.TakeEffects()!.Batches[2], Ms(10));
        var old = Prepared();
        _engine.Move(Next, new StoreMarks(Next, ["n3"]), Ms(20));
        Assert.NotEqual(old, Prepared());

        Ballot Prepared() => ((Prepare)_engine.TakeEffects()!.Batches[0].Messages[0].Message).Ballot;
    }

    [Fact]
    public void A_failure_in_the_old_epoch_makes_nobody_a_suspect()
    {
        _engine.Propose(new TestCaller(), Key(), Proposal(), Ms(10_000), Ms(0));
        var old = _engine.TakeEffects()!.Batches;
        _engine.Move(Next, new StoreMarks(Next, ["n3"]), Ms(2));
        _engine.OnFailure(old[1], Ms(3));
        Assert.False(_engine.Suspects("n2"));
    }

    /// <summary>A caller that gives up earlier has the operation looked at in between, and then ask for the same moment once
    /// more.</summary>
    [Fact]
    public void An_operation_that_has_asked_for_one_moment_twice_begins_again_once()
    {
        _engine.Propose(new TestCaller(), Key(), Proposal(), Ms(10_000), Ms(0));
        _engine.Propose(new TestCaller(), Key(), Proposal(), Ms(1), Ms(0));
        _engine.OnTimer(Ms(1));
        _engine.TakeEffects();
        _engine.Move(Next, new StoreMarks(Next, ["n3"]), Ms(2));
        Assert.All(_engine.TakeEffects()!.Batches, batch => Assert.Single(batch.Messages));
    }

    /// <summary>The new store would look as if it had forgotten what the lost one had.</summary>
    [Fact]
    public void What_was_seen_of_a_store_is_forgotten_when_it_is_replaced()
    {
        _engine.Marks.Note(0, [new StoreMark(1, 10), new StoreMark(2, 20), new StoreMark(3, 30)]);
        _engine.Move(Next, new StoreMarks(Next, ["n3"]), Ms(0));
        Assert.Equal([new StoreMark(1, 10), new StoreMark(2, 20), default], _engine.Marks.All);
    }

    /// <summary>The nodes may have had another order there.</summary>
    [Fact]
    public void What_was_told_of_stores_in_another_epoch_does_not_count()
    {
        _engine.Marks.Note(1, [new StoreMark(1, 10)]);
        Assert.All(_engine.Marks.All, mark => Assert.Equal(default, mark));
    }

    /// <summary>With it travel the marks of the stores that the decision rests on.</summary>
    [Fact]
    public void Acceptors_are_told_in_the_next_epoch_what_was_decided_in_the_old_one()
    {
        var proposal = Proposal();
        _engine.Propose(new TestCaller(), Key(), proposal, Ms(10_000), Ms(0));
        foreach (var batch in _engine.TakeEffects()!.Batches)
            Answer(batch, Ms(1));
        _engine.Move(Next, new StoreMarks(Next, ["n3"]), Ms(2));
        Assert.NotNull(_engine.TakeEffects());
        _engine.OnTimer(_engine.NextTimer!.Value);
        var hints = _engine.TakeEffects()!.Batches;
        Assert.Equal(["n1", "n2", "n3"], hints.Select(batch => batch.Node));
        Assert.All(hints, batch => Assert.Equal(new Learn(proposal), Assert.Single(batch.Messages).Message));
    }

    private void Answer(Batch batch, TimeSpan now) =>
        _engine.OnReplies(batch, [.. batch.Messages.Select(message => new Accepted(((Accept)message.Message).Ballot))], default, now);

    private static AcceptorRequest Of(ClusterLayout layout) => new("n2", default, [FastAccept()]) { Epoch = layout.Epoch };
}
