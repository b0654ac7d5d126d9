using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Repairing;
using Actors.Protocol.Register;

namespace Actors.Simulation.Repairs;

/// <summary>The guarantees of repair. Each method yields the violations.</summary>
internal sealed class RepairOracle(RepairCluster cluster)
{
    /// <summary>The decisions from before the rounds that have reported the cluster in sync.</summary>
    public HashSet<Proposal> Promised { get; } = [];

    /// <summary>Each acceptor alone has each promised value that is still needed, also after a power loss.</summary>
    public IEnumerable<string> CheckCopies() =>
        from decision in cluster.Live
        where Promised.Contains(decision.Value)
        from node in cluster.Layout.AcceptorsOf(decision.Key)
        where cluster.Nodes[node].Disk.Durable.GetValueOrDefault(decision.Key)?.Held != decision.Value
        select $"the cluster was in sync, and {cluster.Layout.Nodes[node]} lacks '{decision.Key}'";

    /// <summary>Runs a repair, which may only store decisions of the present life and epoch on their acceptors.</summary>
    public IEnumerable<string> CheckRepair(int index, long epoch, Action repair)
    {
        var node = cluster.Nodes[index];
        var (before, sequence) = (RowsOf(node), node.Store.Sequence);
        repair();
        if (node.Store.Sequence != sequence)
            yield return "a repair has raised the mark of a store";
        var changed = RowsOf(node).Where(row => row.Value != before.GetValueOrDefault(row.Key)).ToLookup(row => NodeKeys.IsOwn(row.Key));
        if (changed[true].Any() && !changed[false].Any(row => SlotKey.IsFloor(row.Key)))
            yield return "a repair has filled the change log";
        foreach (var (key, row) in changed[false])
            if ((epoch == node.Acceptors.Epoch ? ProblemOf(index, key, row) : "in another epoch") is { } problem)
                yield return $"a repair has stored '{key}' {problem}";
    }

    private string? ProblemOf(int index, RegisterKey key, AcceptorState row)
    {
        var node = cluster.Nodes[index];
        if (ReplicaPages.IsState(key) && new SlotKey(PurgeList.LogOf(key)!, TrimmedSlot.FloorOf(row)).Key is var version)
            return cluster.Layout.Keeps(index, version) && node.Store.Read(version).Held is null ? "before its version" : null;
        return SlotKey.IsFloor(key) ? null
            : row.Chosen is null || !cluster.Decided.TryGetValue(row.Chosen, out var life) ? "without a decision"
            : life != cluster.LifeOf(key, node.Acceptors.Purges.Generation) ? "of another life"
            : SlotKey.TryParse(key, out var slot) && slot.Slot < node.FloorOf(slot.Log) ? "below its floor"
            : !cluster.Layout.Keeps(index, key) ? "on a node that is no acceptor"
            : null;
    }

    private static Dictionary<RegisterKey, AcceptorState> RowsOf(RepairNode node) =>
        node.Store.ReadPage(null, int.MaxValue).Registers.ToDictionary();
}
