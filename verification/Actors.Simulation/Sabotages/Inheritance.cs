using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Sabotages;

/// <summary>A new acceptor makes something else of what the old ones hold than it must.</summary>
/// <param name="merge">What it makes of it.</param>
internal sealed class MergeWrongly(Func<QuorumSystem, IReadOnlyCollection<AcceptorState>, AcceptorState> merge) : ReplacingWorlds
{
    /// <summary>It takes over what may have been chosen, and no promise that goes beyond.</summary>
    public static AcceptorState WithoutPromise(QuorumSystem quorums, IReadOnlyCollection<AcceptorState> sources) =>
        Inheritance.Merge(quorums, sources) is { Chosen: null } merged
            ? merged with
            {
                Promised = merged.Accepted?.Ballot ?? Ballot.Fast,
            }
            : Inheritance.Merge(quorums, sources);

    /// <summary>Of the fast round it takes over the first value that it finds.</summary>
    public static AcceptorState AnyFastPair(QuorumSystem quorums, IReadOnlyCollection<AcceptorState> sources) =>
        Inheritance.Merge(quorums, sources) is { Accepted.Ballot.IsFast: true } merged
            ? merged with
            {
                Accepted = sources.Select(source => source.Accepted).OfType<AcceptedPair>().First() with { Inherited = true },
            }
            : Inheritance.Merge(quorums, sources);

    /// <summary>All three acceptors of a fast quorum of three hold the same value.</summary>
    public override void Prepare(WorldPlan plan)
    {
        base.Prepare(plan);
        if (merge == AnyFastPair)
            plan.SetAcceptors(5);
    }

    public override InheritanceSweep Sweep(Succession succession, string node, InheritanceRecord? noted) =>
        new(succession, node, noted, merge);
}

/// <summary>A new store inherits from one other, whichever answers first.</summary>
internal sealed class InheritFromMinority : ReplacingWorlds
{
    public override InheritanceSweep Sweep(Succession succession, string node, InheritanceRecord? noted) =>
        new(succession, node, noted, MergeAny, enough: 1);

    private static AcceptorState MergeAny(QuorumSystem quorums, IReadOnlyCollection<AcceptorState> sources) =>
        Inheritance.Merge(quorums, [.. sources, .. Enumerable.Repeat(AcceptorState.Initial, quorums.Classic)]);
}

/// <summary>A new store does not inherit the floors of logs.</summary>
internal sealed class InheritNoFloors : ReplacingWorlds
{
    public override InheritanceStep OnInherit(SimulatedNode node, InheritanceStep step) => step with { Floors = [] };
}

/// <summary>A store goes on inheriting after a failed write, although it has lost what it had inherited and not synced.</summary>
internal sealed class InheritPastGap : MovingWorlds
{
    public override void Prepare(WorldPlan plan)
    {
        base.Prepare(plan);
        plan.SetProbability(Fault.SyncError, 0.1);
    }

    public override InheritanceStep OnInherit(SimulatedNode node, InheritanceStep step) => step with { Last = null };
}

/// <summary>A new store votes at once, like that of a new cluster.</summary>
internal sealed class AnswerBeforeInheriting : ReplacingWorlds
{
    public override bool MayVote(Changes changes, SimulatedNode node, bool isBound) => isBound || changes.MustInherit(node);
}

/// <summary>A node that keeps more registers than before answers about all of them at once.</summary>
internal sealed class AnswerAwaited : MovingWorlds
{
    public override Predicate<RegisterKey>? Awaited(Predicate<RegisterKey>? awaited) => null;
}

/// <summary>A node that becomes an acceptor of a register again goes on with what it held long ago.</summary>
internal sealed class KeepStaleRegisters : MovingWorlds
{
    /// <summary>A step without the registers of which a node holds anything.</summary>
    public static InheritanceStep Without(SimulatedNode node, InheritanceStep step) =>
        step with
        {
            Registers = [.. step.Registers.Where(register => node.Store.Read(register.Key) == AcceptorState.Initial)],
        };

    public override InheritanceStep OnInherit(SimulatedNode node, InheritanceStep step) => Without(node, step);
}

/// <summary>A new store inherits from nodes that still vote in the epoch before.</summary>
internal sealed class ReadUnsealed : ReplacingWorlds
{
    public override bool GivesPages(bool isSealed) => true;
}

/// <summary>An acceptor votes for the fast value that it has inherited, although it has promised a classic ballot.</summary>
internal sealed class RevoteAfterPromise : ReplacingWorlds
{
    public override AcceptorStep Handle(AcceptorState state, AcceptorMessage message) =>
        state is { Chosen: null, Accepted: { Inherited: true, Ballot.IsFast: true } pair }
        && message is Accept { Ballot.IsFast: true } accept
        && accept.Proposal == pair.Proposal
            ? new AcceptorStep(state with { Accepted = pair with { Inherited = false } }, new Accepted(Ballot.Fast), MustBeDurable: true)
            : base.Handle(state, message);
}

/// <summary>A proposer counts an inherited pair as a vote of the acceptor.</summary>
internal sealed class CountInheritedPairs : ReplacingWorlds
{
    public override AcceptorReply OnReceive(string node, string acceptor, RegisterMessage message, AcceptorReply reply) =>
        reply switch
        {
            Report { Accepted: { } pair } report => report with { Accepted = pair with { Inherited = false } },
            Nack { Pair: { } pair } nack => nack with { Pair = pair with { Inherited = false } },
            _ => reply,
        };
}
