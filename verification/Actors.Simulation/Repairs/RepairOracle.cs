using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Repairing;
using Actors.Protocol.Register;

namespace Actors.Simulation.Repairs;

/// <summary>The guarantees of repair. Each method yields the violations.</summary>
internal sealed class RepairOracle(RepairCluster cluster)
{
    private readonly Dictionary<RegisterKey, Proposal> _promised = [],
        _versions = [];
    private ClusterLayout? _layout;

    /// <summary>A round has reported the cluster in sync. The promise holds until the next epoch or restore.</summary>
    /// <param name="decided">The decisions from before that round.</param>
    /// <param name="isScan">A scan leaves the states that change meanwhile to the next catch-up.</param>
    public void Promise(Dictionary<RegisterKey, Proposal> decided, bool isScan)
    {
        if (_layout != cluster.Layout)
        {
            _layout = cluster.Layout;
            _promised.Clear();
            _versions.Clear();
        }
        foreach (var (key, value) in decided)
        {
            _promised[key] = value;
            if (!isScan && PurgeList.Covers(key) && _layout.AcceptorsOfAll is not null)
                _versions[key] = value;
        }
    }

    /// <summary>Each acceptor alone has each promised value, or a later version of that state, also after a power loss.</summary>
    public IEnumerable<string> CheckCopies() => _layout == cluster.Layout ? FindMissing().Concat(FindOutdated()) : [];

    /// <summary>Runs a repair, which may only store decisions of the present life and epoch on their acceptors.</summary>
    public IEnumerable<string> CheckRepair(int index, long epoch, Action repair)
    {
        var node = cluster.Nodes[index];
        var (before, sequence) = (node.Rows(), node.Store.Sequence);
        repair();
        if (node.Store.Sequence != sequence)
            yield return "a repair has raised the mark of a store";
        var changed = node.Rows().Where(row => row.Value != before.GetValueOrDefault(row.Key)).ToLookup(row => NodeKeys.IsOwn(row.Key));
        if (changed[true].Any() && !changed[false].Any(row => SlotKey.IsFloor(row.Key)))
            yield return "a repair has filled the change log";
        foreach (var (key, row) in changed[false])
            if ((ProblemOf(index, key, row) ?? (epoch == node.Acceptors.Epoch ? null : "in another epoch")) is { } problem)
                yield return $"a repair has stored '{key}' {problem}";
    }

    private IEnumerable<string> FindMissing() =>
        from decision in cluster.Live
        where _promised.GetValueOrDefault(decision.Key) == decision.Value
        from node in cluster.Layout.AcceptorsOf(decision.Key)
        where cluster.Nodes[node].Disk.Durable.GetValueOrDefault(decision.Key)?.Held != decision.Value
        select $"the cluster was in sync, and {cluster.Layout.Nodes[node]} lacks '{decision.Key}'";

    private IEnumerable<string> FindOutdated() =>
        from version in _versions
        where !cluster.Live.ContainsKey(version.Key) && cluster.Decided[version.Value] == cluster.LifeOf(version.Key, cluster.Generation)
        from node in cluster.Nodes
        where SlotKey.TryParse(version.Key, out var slot) && !HasReached(node, slot)
        select $"the cluster was in sync, and {node.Name} has neither '{version.Key}' nor a later version";

    private static bool HasReached(RepairNode node, SlotKey version) =>
        node.FloorOf(version.Log) > version.Slot
        || node.Disk.Durable.Any(row =>
            row.Value.Held is not null && SlotKey.TryParse(row.Key, out var slot) && slot.Log == version.Log && slot.Slot >= version.Slot
        );

    private string? ProblemOf(int index, RegisterKey key, AcceptorState row)
    {
        var node = cluster.Nodes[index];
        if (ReplicaPages.IsState(key) && new SlotKey(PurgeList.LogOf(key)!, TrimmedSlot.FloorOf(row)).Key is var version)
            return !cluster.Layout.Keeps(index, key) ? "on a node that is no acceptor"
                : cluster.Layout.Keeps(index, version) && node.Store.Read(version).Held is null ? "before its version"
                : null;
        return SlotKey.IsFloor(key) ? null
            : row.Chosen is null || !cluster.Decided.TryGetValue(row.Chosen, out var life) ? "without a decision"
            : life != cluster.LifeOf(key, node.Acceptors.Purges.Generation) ? "of another life"
            : SlotKey.TryParse(key, out var slot) && slot.Slot < node.FloorOf(slot.Log) ? "below its floor"
            : !cluster.Layout.Keeps(index, key) ? "on a node that is no acceptor"
            : null;
    }
}
