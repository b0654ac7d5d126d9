using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Sabotages;

/// <summary>A caller without an answer proposes the same value under a new id. The first proposal may have won, and the caller is
/// told that it lost.</summary>
internal sealed class RepeatUnderANewId : Boundary
{
    public override void Prepare(WorldPlan plan) => plan.Silos = Math.Max(plan.Silos, 2);

    public override Proposal OnRepeat(Proposal proposal, SeededRandom random) => proposal with { Id = new ProposalId(random.NextGuid()) };
}

/// <summary>Callers join any open read, even if an acceptor may have reported before they came.</summary>
internal sealed class JoinSentReads : Boundary
{
    // Two silos for each node, and callers at few nodes, so that reads of one proposer meet.
    public override void Prepare(WorldPlan plan) => (plan.Silos, plan.Clients, plan.ThroughClients) = (2 * plan.Nodes, 2, 1);

    public override void OnLeaving(Batch batch)
    {
        foreach (var envelope in batch.Envelopes)
            envelope.Operation?.HasLeft = false;
    }
}

/// <summary>All messages that wait for a node travel in one batch. No answer can come before its last byte has left, so the node
/// seems to be gone.</summary>
internal sealed class UnboundedBatches : Boundary
{
    public override void Prepare(WorldPlan plan)
    {
        plan.CrowdANarrowLink();
        plan.Options.BatchBytesMax = 16 * 1024 * 1024;
    }
}

/// <summary>A caller is told that it won because the register holds an equal value, although another proposal won.</summary>
internal sealed class WonByValue : Boundary
{
    public override bool Won(Proposal own, Proposal holds) => own.Value.Equals(holds.Value);
}

/// <summary>An empty value is taken for no value: an acceptor that accepted it seems to have accepted nothing.</summary>
internal sealed class EmptyIsNothing : Boundary
{
    public override AcceptorReply OnReceive(string node, string acceptor, RegisterMessage message, AcceptorReply reply) =>
        reply switch
        {
            Promise promise => promise with { Accepted = Null(promise.Accepted) },
            Report report => report with { Accepted = Null(report.Accepted) },
            Nack nack => nack with { Pair = Null(nack.Pair) },
            _ => reply,
        };

    private static AcceptedPair? Null(AcceptedPair? pair) => pair?.Proposal.Value.Bytes.IsEmpty == true ? null : pair;
}
