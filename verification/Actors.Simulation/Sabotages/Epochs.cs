using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Sabotages;

/// <summary>An acceptor answers requests of any epoch.</summary>
internal sealed class IgnoreEpoch : ReplacingWorlds
{
    public override void RequireEpoch(AcceptorEngine acceptors, AcceptorRequest request) { }
}

/// <summary>Acceptors leave their registers before the others have inherited what they hold.</summary>
internal sealed class LeaveAtOnce : MovingWorlds
{
    public override void Prepare(WorldPlan plan)
    {
        base.Prepare(plan);
        plan.SetAcceptors(5);
    }

    public override ClusterConfiguration Proposes(ClusterConfiguration next) =>
        next.Members is { Remaining: { } remaining } members ? next with { Members = members.With(remaining) } : next;
}

/// <summary>A node moves to the configuration that it has proposed, and does not ask which one was decided.</summary>
internal sealed class FollowOwnProposal : ReplacingWorlds
{
    public override void Prepare(WorldPlan plan)
    {
        base.Prepare(plan);
        plan.SetAcceptors(5);
    }

    public override Proposal Follows(Proposal own, Proposal decided) => own;
}

/// <summary>A proposer counts what an acceptor has accepted in an earlier epoch, although its store was replaced since.</summary>
internal sealed class CountOldVotes : ReplacingWorlds
{
    private readonly HashSet<(string Node, string Acceptor, RegisterMessage Message)> _votes = [];

    public override AcceptorReply OnReceive(string node, string acceptor, RegisterMessage message, AcceptorReply reply)
    {
        if (reply is Accepted)
            _votes.Add((node, acceptor, message));
        return reply is Nack ? OnSilence(node, acceptor, message) ?? reply : reply;
    }

    public override AcceptorReply? OnSilence(string node, string acceptor, RegisterMessage message) =>
        _votes.Contains((node, acceptor, message)) ? new Accepted(((Accept)message.Message).Ballot) : null;
}

/// <summary>A node is replaced, and its disk discarded, before the last new store has inherited everything.</summary>
internal sealed class SkipSettled : ReplacingWorlds
{
    public override bool IsSettled(bool decided, bool isSettled) => decided;
}

/// <summary>Proposers expect a new store to have the marks of the lost one.</summary>
internal sealed class KeepMarksOfLostStores : ReplacingWorlds
{
    public override IReadOnlyCollection<string> Replaced(IReadOnlyCollection<string> replaced) => [];
}

/// <summary>The old disk of a replaced node comes back, and votes.</summary>
internal sealed class LetOldStoreVote : ReplacingWorlds
{
    public override bool MayVote(Changes changes, SimulatedNode node, bool isBound) => isBound || changes.IsOld(node);

    public override void Prepare(WorldPlan plan)
    {
        base.Prepare(plan);
        plan.SetProbability(Fault.ReturningDisk, 0.5);
    }
}

/// <summary>Base of sabotages that show only where stores are lost and replaced.</summary>
internal abstract class ReplacingWorlds : Boundary
{
    public override void Prepare(WorldPlan plan)
    {
        plan.Replacements = 3;
    }
}

/// <summary>Mistakes that can only show where nodes are added and removed, so that others become acceptors of their registers.</summary>
internal abstract class MovingWorlds : Boundary
{
    public override void Prepare(WorldPlan plan)
    {
        (plan.Replacements, plan.Moves) = (0, 8);
    }
}
