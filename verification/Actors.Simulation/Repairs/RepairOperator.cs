using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Repairs;

/// <summary>Changes the nodes of a cluster or restores a backup, in steps between which repairs and faults go on.</summary>
internal sealed class RepairOperator(RepairCluster cluster, SeededRandom random)
{
    private const int NodesMax = 7,
        PageBytes = 2000;

    private IEnumerator<string>? _steps;

    public void BeginChange() => _steps ??= Change().GetEnumerator();

    public void BeginRestore() => _steps ??= Restore().GetEnumerator();

    /// <returns>False if no step was left.</returns>
    public bool Step()
    {
        if (_steps?.MoveNext() == true)
            cluster.Count(_steps.Current);
        else
            _steps = null;
        return _steps is not null;
    }

    private IEnumerable<string> Change()
    {
        var (name, succession) = DrawChange();
        var sources = Array.FindAll(cluster.Nodes, node => succession.Sources.Contains(node.Name));
        cluster.Move(succession);
        yield return name;
        for (var heirs = cluster.Nodes.Where(node => succession.Inherits(node.Name)).ToList(); heirs.Count > 0; )
        {
            heirs.RemoveAll(heir => random.Chance(0.7) && Inherit(heir, sources));
            yield return "steps of heirs";
        }
        // The other nodes keep their stale rows into later epochs.
        foreach (var (index, node) in cluster.Nodes.Index().Where(_ => random.Chance(0.6)))
        {
            RegisterKey[] stale = [.. node.Rows().Keys.Where(key => !cluster.Layout.Keeps(index, key))];
            var record = new CleanupRecord(cluster.Layout.Epoch, null, IsWhole: true, stale.Length, AwaitsCompaction: false);
            node.Acceptors.Cleanup.Take(new(stale, record, CleanupRecord.Of(node.Store.Read)));
            cluster.Count("rows cleaned up", stale.Length);
        }
    }

    private (string Name, Succession) DrawChange()
    {
        var now = cluster.Layout;
        var (nodes, acceptors, any, added) = (now.Nodes, now.Quorums.Acceptors, random.Pick(now.Nodes), $"n{now.Nodes.Count + 1}");
        var (zones, colocates) = (now.Zones.ToDictionary(), now.Colocates || now.AcceptorsOfAll is not null);
        return random.Next(7) switch
        {
            0 when nodes.Count < NodesMax => To("nodes added", [.. nodes, added], acceptors, zones, added),
            1 => To("nodes removed", [.. nodes.SkipLast(1)], acceptors, zones.Where(zone => zone.Key != nodes[^1]).ToDictionary()),
            2 or 3 => To("zones changed", nodes, acceptors, new(zones) { [any] = $"z{random.Next(3)}" }),
            4 when acceptors == 3 => To("acceptors added", nodes, 5, zones),
            _ => To("disks replaced", nodes, acceptors, zones, any),
        };

        (string, Succession) To(
            string name,
            IReadOnlyList<string> next,
            int count,
            Dictionary<string, string> labels,
            params string[] renewed
        ) =>
            next.Count >= count && ZoneRules.Refusal(next, labels, count) is null
                ? (name, new(now, new(next, count, now.Epoch + 1, zones: labels, colocates: colocates), renewed))
                : DrawChange();
    }

    /// <returns>Whether the heir has everything.</returns>
    private bool Inherit(RepairNode heir, RepairNode[] sources)
    {
        var sweep = new InheritanceSweep(heir.Succession!, heir.Name, heir.Inherited);
        var pages = sources
            .Where(source => cluster.Layout.IndexOf(source.Name) != cluster.Down)
            .ToDictionary(source => source.Name, source => StoreGeneration.ReadPage(source.Store, sweep.After, PageBytes));
        if (sweep.Take(pages) is { } step)
            heir.Acceptors.Inheritance.Take(step);
        return sweep.IsOver;
    }

    private IEnumerable<string> Restore()
    {
        const string Name = "steps of restores";
        var (backup, id) = (cluster.Live.ToDictionary(), random.NextGuid());
        for (var age = random.Next(20); age > 0; age--)
            yield return Name;
        cluster.StartAnew();
        yield return Name;
        foreach (var (index, node) in cluster.Nodes.Index())
        {
            node.Acceptors.Restore.Begin(id, attempt: id);
            node.Acceptors.Restore.Take(id, [.. RowsOf(backup).Where(row => cluster.Layout.Keeps(index, row.Key))]);
            node.Acceptors.Restore.End(id);
            yield return Name;
        }
        foreach (var (key, value) in backup)
            (cluster.Live[key], cluster.Decided[value]) = (value, 0);
        foreach (var node in cluster.Nodes)
            node.Acceptors.Restore.Open(id);
        cluster.IsRestoring = false;
        yield return "restores";
    }

    private static Dictionary<RegisterKey, AcceptorState> RowsOf(Dictionary<RegisterKey, Proposal> backup)
    {
        var rows = backup.ToDictionary(row => row.Key, row => AcceptorState.Initial with { Chosen = row.Value });
        foreach (var key in backup.Keys.Order())
            if (SlotKey.TryParse(key, out var first))
                rows.TryAdd(first.FloorKey, TrimmedSlot.FloorState(first));
        return rows;
    }
}
