using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Sabotages;

/// <summary>Mistakes that can only show where slots have owners.</summary>
internal abstract class OwnerWorlds : Boundary
{
    public override void Prepare(WorldPlan plan)
    {
        plan.SetAcceptors(3);
        plan.HaveWriters();
    }
}

/// <summary>A writer acts as the owner of a slot although it has not won the one before, or has sent a value already.</summary>
/// <param name="when">How it has come there.</param>
internal sealed class Usurp(Arrival when) : OwnerWorlds
{
    public override bool Usurps(Arrival arrival) => arrival == when;
}

/// <summary>An acceptor lets the owner's value replace a fast vote, as those of earlier formats would.</summary>
internal sealed class OwnerOverFast : OwnerWorlds
{
    public override AcceptorStep Handle(AcceptorState state, AcceptorMessage message) =>
        base.Handle(
            message is Accept accept && accept.Ballot == Ballot.Owner && state.Promised.IsFast ? state with { Accepted = null } : state,
            message
        );
}

/// <summary>The ballots of round 1 sort below the owner's, so their promises do not stop it.</summary>
internal sealed class BallotBelowOwner : OwnerWorlds
{
    public override AcceptorStep Handle(AcceptorState state, AcceptorMessage message) =>
        message is Accept accept && accept.Ballot == Ballot.Owner && state is { Chosen: null, Accepted: null, Promised.Round: 1 }
            ? new(state with { Accepted = new(Ballot.Owner, accept.Proposal) }, new Accepted(Ballot.Owner), MustBeDurable: true)
            : base.Handle(state, message);
}

/// <summary>An owner does not wait for a promise among five acceptors either, where four can choose another value without it.</summary>
internal sealed class OwnerAmongFive : OwnerWorlds
{
    public override void Prepare(WorldPlan plan)
    {
        base.Prepare(plan);
        plan.SetAcceptors(5);
    }

    public override QuorumSystem Quorums(int acceptors) => QuorumSystem.Of(acceptors) with { AllowsOwners = true };
}

/// <summary>A vote for the owner is taken for one of the fast round, so it may lose a tie.</summary>
/// <param name="where">Which merge of votes does so.</param>
internal sealed class OwnerLosesTie(OwnerLosesTie.In where) : OwnerWorlds
{
    public enum In
    {
        Recovery,
        Inheritance,
        Backup,
    }

    public override void Prepare(WorldPlan plan)
    {
        base.Prepare(plan);
        if (where == In.Inheritance)
            plan.Replacements = 3;
    }

    public override AcceptorReply OnReceive(string node, string acceptor, RegisterMessage message, AcceptorReply reply) =>
        where == In.Recovery && reply is Promise promise ? promise with { Accepted = AsFast(promise.Accepted) } : reply;

    public override InheritanceSweep Sweep(Succession succession, string node, InheritanceRecord? noted) =>
        where == In.Inheritance ? new(succession, node, noted, Merge) : base.Sweep(succession, node, noted);

    public override StorePage BackUp(ClusterLayout layout, IReadOnlyDictionary<string, StorePage> pages) =>
        base.BackUp(layout, where == In.Backup ? pages.ToDictionary(page => page.Key, page => AsFast(page.Value)) : pages);

    private static AcceptorState Merge(QuorumSystem quorums, IReadOnlyCollection<AcceptorState> sources) =>
        Inheritance.Merge(quorums, [.. sources.Select(AsFast)]);

    private static StorePage AsFast(StorePage page) =>
        page with
        {
            Registers = [.. page.Registers.Select(register => KeyValuePair.Create(register.Key, AsFast(register.Value)))],
        };

    private static AcceptorState AsFast(AcceptorState state) => state with { Accepted = AsFast(state.Accepted) };

    private static AcceptedPair? AsFast(AcceptedPair? pair) => pair?.Ballot == Ballot.Owner ? pair with { Ballot = Ballot.Fast } : pair;
}
