using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using static Actors.Protocol.Node.Tests.Given;

namespace Actors.Protocol.Node.Tests;

/// <summary>Acceptors are told of a decision with whatever is sent to them next, or a little later by itself.</summary>
public sealed class HintTests
{
    private readonly ProposerEngine _engine = NewEngine();
    private readonly TestCaller _caller = new();

    [Fact]
    public void A_decision_is_told_to_the_caller_before_anybody_else_hears_of_it()
    {
        var effects = Decide(Key(1));
        Assert.Single(effects.Completions);
        Assert.Empty(effects.Batches);
    }

    [Fact]
    public void It_travels_with_what_is_sent_next()
    {
        Decide(Key(1));
        _engine.Propose(_caller, Key(2), Proposal(), Ms(1000), Ms(2));
        Assert.All(_engine.TakeEffects()!.Batches, batch =>
            Assert.Equal(
                [(Key(1), typeof(Learn)), (Key(2), typeof(Accept))],
                batch.Messages.Select(message => (message.Key, message.Message.GetType()))
            )
        );
    }

    /// <summary>Otherwise every large value would travel twice. An acceptor that has not voted needs the value: it may hold another
    /// one.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Only_acceptors_that_have_not_voted_for_the_decision_are_sent_its_value_again(bool votesLate)
    {
        _engine.Propose(_caller, Key(1), Proposal(), Ms(1000), Ms(0));
        var fast = _engine.TakeEffects()!.Batches;
        var other = new AcceptedPair(Ballot.Fast, Proposal());
        foreach (var batch in fast)
            _engine.OnReplies(
                batch,
                [batch.Node == "n3" ? new Nack(Ballot.Fast, Ballot.Fast, other) : new Accepted(Ballot.Fast)],
                default,
                Ms(1)
            );
        var prepares = _engine.TakeEffects()!.Batches;
        foreach (var batch in prepares)
            _engine.OnReplies(batch, [Agree(batch.Messages[0].Message)], default, Ms(2));
        // The third answer comes after the decision.
        foreach (var batch in _engine.TakeEffects()!.Batches.OrderBy(batch => batch.Node))
        {
            var accept = (Accept)batch.Messages[0].Message;
            var refusal = new Nack(accept.Ballot, new Ballot(9, new ProposerId("n3", 1, 1)), other);
            _engine.OnReplies(batch, [batch.Node != "n3" || votesLate ? Agree(accept) : refusal], default, Ms(3));
        }
        _engine.OnTimer(_engine.NextTimer!.Value);
        Assert.Equal(
            ["n1: Confirm", "n2: Confirm", votesLate ? "n3: Confirm" : "n3: Learn"],
            _engine
                .TakeEffects()!
                .Batches.Select(batch => (batch.Node, SentIn(batch, confirmedFrom: 0).Messages))
                .Select(sent => $"{sent.Node}: {sent.Messages.Single(one => one.Message is Confirm or Learn).Message.GetType().Name}")
                .Order()
        );
    }

    [Fact]
    public void With_nothing_else_to_send_it_goes_by_itself()
    {
        Decide(Key(1));
        var due = _engine.NextTimer!.Value;
        Assert.InRange(due, Ms(1), Ms(20));
        _engine.OnTimer(due);
        var batches = _engine.TakeEffects()!.Batches;
        Assert.Equal(3, batches.Count);
        Assert.All(batches, batch => Assert.IsType<Learn>(Assert.Single(batch.Messages).Message));
        foreach (var batch in batches)
            _engine.OnReplies(batch, [new Learned()], default, due + Ms(1));
        Assert.Null(_engine.TakeEffects());
        Assert.Null(_engine.NextTimer);
    }

    [Fact]
    public void An_idle_proposer_tells_an_awaited_slot_at_once()
    {
        for (var slot = 0; slot < 3; slot++)
        {
            var hints = Vote(ProposeAwaited(slot));
            Assert.Equal(3, hints.Count);
            Assert.All(hints, batch => Assert.IsType<Learn>(Assert.Single(batch.Messages).Message));
            Vote(hints);
        }
    }

    /// <summary>Otherwise a producer in a loop would send twice the batches.</summary>
    [Fact]
    public void Awaited_slots_that_follow_each_other_closely_take_their_hints_along()
    {
        var hints = Vote(ProposeAwaited(0));
        List<Batch> accepts = [.. ProposeAwaited(1), .. Vote(hints)];
        Assert.Empty(Vote(accepts));
        for (var slot = 2; slot < 5; slot++)
            Assert.Empty(Vote(ProposeAwaited(slot)));
    }

    [Fact]
    public void All_nodes_are_told_in_the_same_way_to_forget_slots()
    {
        var below = new SlotKey("orders", 7);
        _engine.Trim(below, Ms(0));
        Assert.Null(_engine.TakeEffects());
        _engine.OnTimer(_engine.NextTimer!.Value);
        var batches = _engine.TakeEffects()!.Batches;
        Assert.Equal(3, batches.Count);
        Assert.All(batches, batch => Assert.Equal(new RegisterMessage(below.Key, new Trim()), Assert.Single(batch.Messages)));
    }

    private static AcceptorRequest SentIn(Batch batch, int confirmedFrom) =>
        BatchCodec.DecodeRequest(
            BatchCodec.Encode(new AcceptorRequest("n1", default, batch.Messages), Given.ThreeNodes, confirmedFrom),
            Given.ThreeNodes
        );

    private List<Batch> ProposeAwaited(long slot)
    {
        var key = new SystemKey(new SlotKey("queue", slot)) { IsAwaited = true };
        _engine.Propose(_caller, key.Key, Proposal(), Ms(1000), Ms(0), key);
        return [.. _engine.TakeEffects()?.Batches ?? []];
    }

    /// <returns>What is sent after the replies.</returns>
    private List<Batch> Vote(List<Batch> batches)
    {
        foreach (var batch in batches)
            _engine.OnReplies(
                batch,
                [.. batch.Messages.Select(sent => sent.Message is Learn ? new Learned() : Agree(sent.Message))],
                default,
                Ms(0)
            );
        return [.. _engine.TakeEffects()?.Batches ?? []];
    }

    private Effects Decide(RegisterKey key)
    {
        _engine.Propose(_caller, key, Proposal(), Ms(1000), Ms(0));
        foreach (var batch in _engine.TakeEffects()!.Batches)
            _engine.OnReplies(batch, [new Accepted(Ballot.Fast)], default, Ms(1));
        return _engine.TakeEffects()!;
    }
}
