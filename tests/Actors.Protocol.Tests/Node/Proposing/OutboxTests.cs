using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Tests;

public sealed class OutboxTests
{
    private static readonly Proposal Large = new(ProposalId.New(), new(new byte[60_000], ""));

    private readonly Outbox _outbox = new(new(new()));

    [Fact]
    public void Hints_for_a_slow_node_are_bounded_and_awaited_messages_stay()
    {
        Add(new Asking(), new("orders/1"), new Accept(Ballot.Owner, Large));
        for (var i = 0; i < 5000; i++)
            Add(null, new("orders/2"), new Learn(Large));
        Assert.InRange(_outbox.Bytes, 0, 1.01 * Outbox.SizeMax);
        Assert.True(_outbox.HasHint);
        Assert.Equal("orders/1", _outbox.Take()[0].Message.Key.Value);
    }

    [Fact]
    public void A_renewal_overtakes_a_backlog()
    {
        for (var i = 0; i < 50; i++)
            Add(new Asking(), new("orders/1"), new Accept(Ballot.Owner, Large));
        var slot = new SlotKey("locks", 7).Key;
        Add(new Asking(), slot, new Accept(Ballot.Owner, new(ProposalId.New(), new(new byte[200], ""))));
        Assert.Equal(slot, _outbox.Take()[0].Message.Key);
    }

    private void Add(Question? question, RegisterKey key, AcceptorMessage message) =>
        _outbox.Add(new(question, 0, new(key, message), default));

    private sealed class Asking() : Question([0]);
}
