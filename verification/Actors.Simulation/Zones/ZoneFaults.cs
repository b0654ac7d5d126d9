using Actors.Simulation.Worlds;

namespace Actors.Simulation.Zones;

/// <summary>Faults that befall all nodes of a zone at once, whatever else goes on: also during changes, and before the cluster has moved to
/// its zones.</summary>
internal sealed class ZoneFaults(World world)
{
    public static readonly Fault[] Kinds = [Fault.ZoneDown, Fault.ZoneCutOff, Fault.ZoneWiped];

    private readonly SeededRandom _random = world.Plan.Stream("faults of zones");

    /// <summary>Has some nodes reach only each other, for a while or until the network heals.</summary>
    public static void CutOff(World world, IReadOnlyList<SimulatedNode> zone, TimeSpan duration)
    {
        world.Trace?.Add(world.Now, -1, $"{string.Join(", ", zone.Select(node => node.Name))} are cut off");
        foreach (var inside in zone)
        foreach (var outside in world.Nodes.Except(zone).Concat<Machine>(world.Clients))
        {
            world.Network.Block(inside.Index, outside.Index, duration);
            world.Network.Block(outside.Index, inside.Index, duration);
        }
    }

    public void Begin() => world.Events.After(Weather.Tick, Pass);

    private void Pass()
    {
        if (world.Healed)
            return;
        // Drawn even if no fault happens, so that leaving out one fault changes as little as possible.
        var (one, duration) = (_random.Pick(world.Nodes), _random.Spread(TimeSpan.FromMilliseconds(10), world.Plan.FaultsEnd / 2));
        SimulatedNode[] zone = [.. world.Nodes.Where(node => PlaceOf(node) == PlaceOf(one))];
        if (world.Gate.Happens(Fault.ZoneDown))
            Array.ForEach(zone, node => node.Kill(duration));
        if (world.Gate.Happens(Fault.ZoneCutOff))
            CutOff(world, zone, duration);
        if (world.Changes.Any)
            Wipe(one);
        Begin();
    }

    /// <summary>Only a decided zone is survived. During a move, that may be a part of a real one.</summary>
    private void Wipe(SimulatedNode one)
    {
        var changes = world.Changes;
        SimulatedNode[] zone =
        [
            .. changes.Configurations.MembersOf(changes.Latest).NodesInZoneOf(one.Name).Select(name => world.Find(name)!),
        ];
        if (!changes.Losses.MayLose(zone) || !world.Gate.Happens(Fault.ZoneWiped))
            return;
        if (zone.Length > 1 && !changes.IsSettled(changes.Latest))
            world.Count("zones wiped in a change");
        Array.ForEach(zone, changes.Losses.Lose);
    }

    /// <summary>Where a node really is.</summary>
    private string PlaceOf(SimulatedNode node) =>
        world.Changes.Latest.Decided.Members is { } members
        && (members.PlannedZones ?? members.Zones)?.GetValueOrDefault(node.Name) is { } zone
            ? zone
            : world.Plan.Zones!.Settings[node.Name];
}
