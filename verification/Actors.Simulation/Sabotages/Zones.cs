using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Simulation.Worlds;
using Actors.Simulation.Zones;

namespace Actors.Simulation.Sabotages;

/// <summary>A node gets another zone, and no node takes itself for an heir: the nodes and their stores are the same.</summary>
internal sealed class LabelWithoutHeirs() : ZoneWorlds(new("abcabca") { AreDecided = false })
{
    public override ClusterConfiguration Proposes(ClusterConfiguration next) =>
        next.Before?.PlannedZones is null ? next : next with { Before = null };
}

/// <summary>All nodes get their zones in one epoch. That is safe, but a register of three may have two heirs, and so no quorum.</summary>
internal sealed class LabelAllAtOnce() : ZoneWorlds(new("abcabcabc") { AreDecided = false }, acceptors: 3)
{
    public override ClusterConfiguration Proposes(ClusterConfiguration next) =>
        next is { Before.PlannedZones: { } planned, Members: { } members }
            ? next with
            {
                Members = members with { Zones = planned, PlannedZones = null },
            }
            : next;
}

/// <summary>The acceptors are spread as evenly as the zones allow. So a node in a fifth zone makes old nodes acceptors, too.</summary>
internal sealed class CapFollowsZones() : ZoneWorlds(new("aabbccde"), acceptors: 5)
{
    public override ClusterLayout Places(ClusterLayout decided)
    {
        var zones = decided.Nodes.Select(node => decided.ZoneOf(node) ?? node).Distinct().Count();
        return new ClusterLayout(decided.Nodes, decided.Quorums, decided.Epoch, zones: decided.Zones)
        {
            ZoneMax = Math.Min(decided.ZoneMax, (decided.Quorums.Acceptors + zones - 1) / zones),
        };
    }
}

/// <summary>A proposer places registers by the zones in the settings, before the cluster has moved to them.</summary>
internal sealed class ZonesFromSettings() : ZoneWorlds(new("abcabcabc") { AreDecided = false })
{
    public override ClusterLayout ProposesIn(ClusterLayout decided) =>
        Zones.Of(decided.Nodes) is var zones && ZoneRules.Refusal(decided.Nodes, zones, decided.Quorums.Acceptors) is null
            ? new ClusterLayout(decided.Nodes, decided.Quorums, decided.Epoch, zones: zones)
            : decided;
}

/// <summary>A node that another one has displaced, and that becomes an acceptor again, goes on with its vote from before.</summary>
internal sealed class KeepDisplacedVote() : ZoneWorlds(new("abcabca"))
{
    public override InheritanceStep OnInherit(SimulatedNode node, InheritanceStep step) =>
        node.Present.Layout.Regroups(node.Present.Before!.Layout) ? KeepStaleRegisters.Without(node, step) : step;
}

/// <summary>A node deletes what it no longer accepts as soon as it has moved, while heirs still read it.</summary>
internal sealed class CleanUpUnsettled() : ZoneWorlds(new("abcabca"))
{
    public override IReadOnlyList<RegisterKey> BeforeCleanup(IReadOnlyList<RegisterKey> proofs) => [];
}

/// <summary>A node of a lost zone is removed, although only another lost node can take its registers.</summary>
internal sealed class RemoveIntoLostZone() : ZoneWorlds(new("abcabca"))
{
    public override bool RefusesRemoval(IReadOnlyList<string> silentHeirs) => false;
}

/// <summary>An heir reads another node of its zone, whose disk was lost too, as one that has never voted.</summary>
internal sealed class InheritFromEmptyStore() : ZoneWorlds(new("abcabca"), acceptors: 5)
{
    public override bool IsSource(SimulatedNode node, bool votes) => votes || node.Disk.Sequence == 0;
}

/// <summary>Mistakes that can only show in a cluster with zones that changes.</summary>
/// <param name="zones">The zones.</param>
/// <param name="acceptors">The number with which the mistake shows; null for any.</param>
internal abstract class ZoneWorlds(ZonePlan zones, int? acceptors = null) : Boundary
{
    protected ZonePlan Zones => zones;

    public override void Prepare(WorldPlan plan)
    {
        plan.SetAcceptors(acceptors ?? plan.Acceptors);
        plan.Keys = 40;
        plan.HaveZones(zones);
        // What is decided meanwhile lies on as few stores as possible.
        plan.SetProbability(Fault.ZoneDown, 2 * plan.Probability(Fault.ZoneDown));
    }
}
