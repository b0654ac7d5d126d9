using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Sabotages;

/// <summary>A read of the last slot takes a value for chosen when a classic quorum shows fast votes for it: 2 of 3, 3 of 5.</summary>
internal sealed class TwoFastVotes : StateWorlds
{
    private readonly Dictionary<(string Node, ProposalId Id), HashSet<string>> _voters = [];
    private int _classic;

    public override void Prepare(WorldPlan plan)
    {
        base.Prepare(plan);
        _classic = QuorumSystem.Of(plan.Acceptors).Classic;
    }

    public override AcceptorReply OnReceive(string node, string acceptor, RegisterMessage message, AcceptorReply reply)
    {
        if (reply is not LastSlot { State.Accepted: { Ballot.IsFast: true, Inherited: false, Proposal: var held } } last)
            return reply;
        if (!_voters.TryGetValue((node, held.Id), out var voters))
            _voters[(node, held.Id)] = voters = [];
        voters.Add(acceptor);
        return voters.Count < _classic ? reply : last with { State = AcceptorState.Initial with { Chosen = held } };
    }
}

/// <summary>A read of the last slot takes a node that it skips for one that holds no later slot.</summary>
internal sealed class LastSlotOfMinority : StateWorlds
{
    public override AcceptorReply? OnSuspect(RegisterMessage message) => message.Message is ReadLast ? LastSlot.None : null;
}

/// <summary>A node that has forgotten all that it held of a log says that it has never held anything.</summary>
internal sealed class LastSlotWithoutFloor : StateWorlds
{
    public override void Prepare(WorldPlan plan)
    {
        base.Prepare(plan);
        plan.SetAcceptors(plan.Acceptors, more: 2);
    }

    public override AcceptorReply OnReceive(string node, string acceptor, RegisterMessage message, AcceptorReply reply) =>
        reply is LastSlot last && last.State == TrimmedSlot.State ? LastSlot.None : reply;
}

/// <summary>A node that has yet to inherit slots says that it holds none.</summary>
internal sealed class LastSlotBeforeInheriting : StateWorlds
{
    public override void Prepare(WorldPlan plan)
    {
        base.Prepare(plan);
        (plan.Replacements, plan.Moves) = (0, 8);
    }

    public override AcceptorReply OnReceive(string node, string acceptor, RegisterMessage message, AcceptorReply reply) =>
        message.Message is ReadLast && reply is NotReady ? LastSlot.None : reply;
}

/// <summary>Mistakes that can only show where activations read the state of a grain.</summary>
internal abstract class StateWorlds : Boundary
{
    public override void Prepare(WorldPlan plan) => (plan.Activations, plan.Keys) = (60, 1);
}
