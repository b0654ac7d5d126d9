using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Sabotages;

/// <summary>There is no gate: a node votes with any disk that it starts with, even if it has not shown that the disk is its own.</summary>
internal sealed class VoteWithForeignStore : Boundary
{
    public override void Prepare(WorldPlan plan) => plan.Clustered = true;

    public override bool Admits(string? refusal) => true;
}

/// <summary>An acceptor does not compare the sequence of its store with what other nodes know of it.</summary>
internal sealed class IgnoreStoreSequence : Boundary
{
    public override StoreMark Seen(StoreMark seen) => default;
}

/// <summary>A node accepts requests with marks that no store can reach. One such mark ends the votes of the named node
/// permanently.</summary>
internal sealed class BelieveAnyMark : Boundary
{
    public override AcceptorRequest? OnPort(AcceptorRequest request, ClusterLayout layout) => request;
}

/// <summary>Nodes do not pass on the marks of stores. So only the node whose proposer got a decision knows the marks behind it.</summary>
internal sealed class KeepOwnMarks : Boundary
{
    public override IReadOnlyList<StoreMark> Tells(Machine machine, IReadOnlyList<StoreMark> marks) =>
        machine is SimulatedNode ? [] : marks;
}

/// <summary>If a start was not shown, the node retries it under the same boot id. So a copy of its store names a start that later
/// processes also show.</summary>
internal sealed class KeepBoot : Boundary
{
    public override void Prepare(WorldPlan plan)
    {
        plan.Clustered = true;
        plan.SetProbability(Fault.OlderDisk, 0.5);
    }

    public override Guid Boot(SimulatedNode node, Guid drawn)
    {
        var key = new RegisterKey($"node/{node.Name}/try");
        if (
            node.Store.Read(key).Chosen is { } tried
            && StartRecord.Decode(tried.Value) is var last
            && last.Number > new NodeRecords(node.Name, node.Store.Read).LastStart
        )
            return last.Boot;
        var start = new StartRecord(new NodeRecords(node.Name, node.Store.Read).LastStart + 1, drawn);
        node.Store.Note(key, AcceptorState.Initial with { Chosen = new Proposal(new ProposalId(drawn), start.Encode()) });
        return drawn;
    }
}

/// <summary>A node votes as soon as its start is shown. A later process that finds the start unopened concludes that it
/// never voted.</summary>
internal sealed class VoteBeforeOpen : Boundary
{
    public override void Prepare(WorldPlan plan)
    {
        plan.Clustered = true;
        plan.SetProbability(Fault.OlderDisk, 0.5);
        plan.SetProbability(Fault.Crash, 0.05);
    }

    public override TimeSpan OnNoted(VotingGate gate)
    {
        gate.Open();
        return TimeSpan.FromMilliseconds(500);
    }
}

/// <summary>A node of a larger cluster starts as a cluster of one does: it takes its own word for its starts.</summary>
internal sealed class StartAsIfAlone : Boundary
{
    public override void Prepare(WorldPlan plan)
    {
        plan.Clustered = true;
        plan.SetProbability(Fault.OlderDisk, 0.5);
        // The marks that other nodes have in memory would refuse the copy first.
        plan.SetProbability(Fault.StopAll, 0.02);
    }

    public override NodeIntroduction OnIntroduction(NodeIntroduction answer) => answer with { KnowsOpen = false, Stop = null };

    public override Proposal OnDecided(StartStep.Decide decide, Proposal winner) =>
        decide.Key.Value.Contains("/start/", StringComparison.Ordinal) ? decide.Proposal : winner;
}

/// <summary>A cluster of one takes the attempt of a process that crashed during its start for a start. So it stops, and no other node can
/// go on.</summary>
internal sealed class StopAfterOwnAttempt : Boundary
{
    public override void Prepare(WorldPlan plan)
    {
        plan.SetAcceptors(1);
        plan.Clustered = true;
    }

    public override Proposal OnDecided(StartStep.Decide decide, Proposal winner) =>
        winner == StartRecord.VoidOf(decide.Key) ? new StartRecord(1, winner.Id.Value).Proposal : winner;
}

/// <summary>No node has the cluster leave epoch 0, which only sets up a cluster.</summary>
internal sealed class StayInSetup : Boundary
{
    public override void Prepare(WorldPlan plan) => plan.Clustered = true;

    public override bool StaysInSetup => true;
}

/// <summary>A node has the cluster leave epoch 0, and votes on everything meanwhile.</summary>
internal sealed class ServeInSetup : Boundary
{
    public override void Prepare(WorldPlan plan) => plan.Clustered = true;

    public override void OnStep(VotingGate gate, StartStep step)
    {
        if (step is StartStep.Decide decide && decide.Key == NodeKeys.Configuration(1))
            gate.Open();
    }
}

/// <summary>Nodes that start ignore what nodes have recorded of all stores when they stopped.</summary>
internal sealed class ForgetStop : Boundary
{
    public override void Prepare(WorldPlan plan)
    {
        plan.Clustered = true;
        plan.SetProbability(Fault.OlderDisk, 0.5);
        plan.SetProbability(Fault.StopAll, 0.02);
    }

    public override IReadOnlyList<StoreMark> Recalls(IReadOnlyList<StoreMark> recorded) => [];
}

/// <summary>Layouts are not bound: a node that is started with another list of nodes uses it, and the other nodes do not notice.</summary>
internal sealed class TwoNodeLists : Boundary
{
    public override void Prepare(WorldPlan plan)
    {
        plan.Clustered = true;
        plan.SetAcceptors(plan.Acceptors, more: 1);
    }

    public override Layouts Bound(Layouts own, Layouts right) => right;
}

/// <summary>A store that was added at a later start is replaced by any other store, and the node votes with that one, whatever
/// its register says.</summary>
internal sealed class AcceptAnyStore : Boundary
{
    public override void Prepare(WorldPlan plan) => AddedStores.Prepare(plan);

    public override Proposal OnDecided(StartStep.Decide decide, Proposal winner) =>
        AddedStores.IsBoundBy(decide) ? decide.Proposal : winner;
}

/// <summary>A node votes with an added store before the register that binds the store is decided.</summary>
internal sealed class VoteBeforeBound : Boundary
{
    public override void Prepare(WorldPlan plan) => AddedStores.Prepare(plan);

    public override void OnStep(VotingGate gate, StartStep step)
    {
        if (step is StartStep.Decide decide && AddedStores.IsBoundBy(decide))
            gate.Open();
    }
}

/// <summary>Common parts of the sabotages of stores that are added at a later start.</summary>
internal static class AddedStores
{
    /// <summary>Makes nodes lose such stores in this world.</summary>
    public static void Prepare(WorldPlan plan)
    {
        (plan.Clustered, plan.AddsStores) = (true, true);
        plan.SetProbability(Fault.LostAddedStore, 0.5);
    }

    /// <summary>Whether a step binds such a store.</summary>
    public static bool IsBoundBy(StartStep.Decide decide) => decide.Key.Value.Contains("/stores/", StringComparison.Ordinal);
}
