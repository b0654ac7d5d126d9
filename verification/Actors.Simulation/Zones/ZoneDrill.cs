using Actors.Protocol.Register;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Zones;

/// <summary>
/// After the healing, no node may keep what it does not accept. Then the settled cluster loses two zones, one after the other: each is
/// killed, cut off or wiped. Without it, the other nodes must start, answer every call at the first attempt, and have a whole backup. Lost
/// disks must be replaced.
/// </summary>
internal sealed class ZoneDrill(World world, Workload workload)
{
    private static readonly TimeSpan Within = TimeSpan.FromSeconds(30),
        UntilHealed = TimeSpan.FromDays(1);

    private readonly SeededRandom _random = world.Plan.Stream("drill");
    private readonly Backups _backups = new(world);
    private readonly List<RegisterKey> _keys = [.. workload.Keys];

    private IEnumerable<SimulatedNode> Members => world.Layout.Nodes.Select(name => world.Find(name)!);

    public void Run()
    {
        Await("a node keeps a register that it does not accept", () => !Members.Any(HasStaleCopy));
        for (var round = 0; round < 2 && !world.Ended && Members.All(node => node.Votes); round++)
        {
            var zones = Members.GroupBy(node => world.Layout.ZoneOf(node.Name)).Select(zone => zone.ToArray()).ToList();
            // A start needs a majority of the nodes. Without zones, all are in one group.
            if (zones.All(zone => 2 * zone.Length < world.Layout.Nodes.Count))
                Lose(_random.Pick(zones), _random.Pick(ZoneFaults.Kinds));
        }
    }

    private void Lose(SimulatedNode[] zone, Fault how)
    {
        world.Count($"drills of {how}");
        SimulatedNode[] others = [.. Members.Except(zone)];
        if (how is Fault.ZoneCutOff)
            ZoneFaults.CutOff(world, zone, UntilHealed);
        if (how is Fault.ZoneWiped)
            Array.ForEach(zone, world.Changes.Any ? world.Changes.Losses.Lose : world.Forgetting.Wipe);
        // Where no operator replaces them, the wiped nodes run, and must not vote.
        if (how is Fault.ZoneDown || (how is Fault.ZoneWiped && world.Changes.Any))
            Array.ForEach(zone, node => node.Kill(UntilHealed));
        GoOn(others);
        if (how is Fault.ZoneDown && world.Changes.Any && _random.Chance(0.5))
            Remove(zone, others);
        world.Network.Heal();
        Array.ForEach(zone, node => node.Heal());
        Await("the lost nodes do not vote again", () => Members.All(node => node.Votes || world.Forgetting.Forgot(node)));
    }

    private void GoOn(SimulatedNode[] others)
    {
        // A node that has started again remembers no decision, so it asks the acceptors.
        var started = _random.Pick(others);
        Array.ForEach(_random.Chance(0.3) ? others : [started], node => node.Crash("is restarted"));
        Await("a node does not start without a zone", () => others.All(node => node.Votes));
        Await("a read does not end", Ask(CallKind.Read, _keys, () => started));
        RegisterKey[] fresh = [.. Enumerable.Range(_keys.Count, 8).Select(number => new RegisterKey($"z{number}"))];
        Await("a proposal does not end", Ask(CallKind.Propose, fresh, () => _random.Pick<Machine>([.. others, .. world.Clients])));
        _keys.AddRange(fresh);
        Append($"z{_keys.Count}", _random.Pick(others));
        if (!world.Ended && world.Purges?.UseAsync(_random.Pick(others)) is { } states)
            Await("a state is not written without a zone", () => states.IsCompleted);
        if (!world.Ended && !_backups.TryTake(others))
            world.Report("Zone", "the other zones are too few for a backup");
    }

    /// <summary>Each slot has acceptors of its own, so a log stops if any slot has lost its quorum.</summary>
    private void Append(string log, SimulatedNode writer)
    {
        SystemKey? slot = null;
        for (var next = 0; next < 12; next++)
        {
            slot = new SystemKey(new SlotKey(log, next), slot);
            Await("an append does not end", Ask(CallKind.Propose, [slot.Key], () => writer, slot));
            _keys.Add(slot.Key);
        }
    }

    /// <summary>An operator takes the zone for lost, and removes one of its nodes. Unless that is refused, it must be settled.</summary>
    private void Remove(SimulatedNode[] zone, SimulatedNode[] others)
    {
        var (latest, removed) = (world.Changes.Latest, _random.Pick(zone).Name);
        var members = world.Changes.Configurations.MembersOf(latest);
        var heirs = members.SilentHeirsOf(removed, zone.Select(node => node.Name));
        if (world.Ended || members.Without(removed).Problem() is not null || world.Boundary.RefusesRemoval(heirs))
            return;
        world.Count("lost nodes removed");
        world.Changes.Configurations.Decide(_random.Pick(others), latest.Decided.Removing(members, removed));
        // Another proposal may take the epoch.
        Await("the removal is not decided", () => world.Changes.Latest != latest);
        if (world.Layout.IndexOf(removed) < 0)
            Await($"the removal of {removed} is never settled", () => Members.All(node => node.Votes));
    }

    /// <returns>Tells whether all calls have ended.</returns>
    private Func<bool> Ask(CallKind kind, IEnumerable<RegisterKey> keys, Func<Machine> at, SystemKey? slot = null)
    {
        foreach (var key in world.Ended ? [] : keys)
        {
            var own = kind is CallKind.Propose ? workload.NewProposal(key, _random) : null;
            var call = new Call(workload, kind, key, own, Within / 2)
            {
                Random = _random,
                Slot = slot,
                Then = outcome => OnOutcome(key, outcome),
            };
            workload.Send(call, at());
        }
        return () => workload.Idle;
    }

    private void OnOutcome(RegisterKey key, Outcome? outcome)
    {
        if (outcome?.Proposal is { } winner)
            _backups.Expect(key, winner);
        else
            world.Report("Zone", $"a call on {key} ends with '{outcome?.Kind}' while one zone is lost");
    }

    private bool HasStaleCopy(SimulatedNode node) =>
        node.Disk.Rows.Any(row =>
            row.Value != AcceptorState.Initial
            && (_keys.Contains(row.Key) || PurgeList.LogOf(row.Key) is not null)
            && !world.Layout.Keeps(world.Layout.IndexOf(node.Name), row.Key)
        );

    private void Await(string problem, Func<bool> isDone)
    {
        var end = world.Now + Within;
        while (!world.Ended && !isDone() && world.Now < end)
            world.RunUntil(world.Now + Weather.Tick);
        if (!world.Ended && !isDone())
            world.Report("Zone", $"{problem}, after {Within.TotalSeconds:F0} s");
    }
}
