using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Row = System.Collections.Generic.KeyValuePair<Actors.Protocol.Register.RegisterKey, Actors.Protocol.Register.AcceptorState>;

namespace Actors.Protocol.Node.Repairing;

/// <summary>What the nodes lack of some units, by their <see cref="ReplicaPages.Digests"/>. Nodes are indices into the layout.</summary>
internal sealed class RepairPlan
{
    private readonly Dictionary<(int Node, RegisterKey Unit), long> _floors = [];

    /// <param name="pages">The pages of the nodes, all of one generation.</param>
    /// <param name="known">The digests of the decisions that were found earlier in that generation.</param>
    public RepairPlan(ClusterLayout layout, int[] nodes, StorePage[] pages, IReadOnlyDictionary<RegisterKey, Proposal> known)
    {
        var rows = StorePage.ByKey(pages).ToLookup(row => SlotKey.IsFloor(row.Key));
        var floors = rows[true].ToDictionary(row => row.Key.Value[KeySpace.LogFloor.Length..], row => row.States.Max(FloorOf));
        foreach (var (key, states) in rows[false].Where(row => !SlotKey.IsBelow(floors, row.Key)))
            Judge(layout, key, new Replicas(layout, key, nodes, states), known);
        foreach (var (key, states) in rows[true])
        {
            var floor = new SlotKey(key.Value[KeySpace.LogFloor.Length..], states.Max(FloorOf));
            foreach (var (node, state) in nodes.Zip(states))
                _floors[(node, key)] = FloorOf(state);
            foreach (var node in nodes.Where((node, i) => FloorOf(states[i]) < floor.Slot && layout.Keeps(node, key)))
                // The stores are read at different moments. A node keeps its last version until a plan has the next one.
                if (ReplicaPages.IsState(key) && !Decisions.ContainsKey(floor.Key))
                    Miss(node, key, floor.Slot);
                else
                    Rest.Add((node, new(key, TrimmedSlot.FloorState(floor))));
        }
    }

    /// <summary>The digests of the proven decisions.</summary>
    public Dictionary<RegisterKey, Proposal> Decisions { get; } = [];

    /// <summary>The values to copy.</summary>
    public List<Transfer> Transfers { get; } = [];

    /// <summary>The repairs without a value, which follow the transfers: see <see cref="StoreRepairs.Take"/>.</summary>
    public List<(int Node, Row Row)> Rest { get; } = [];

    /// <summary>The registers to read before a plan is carried out.</summary>
    public List<RegisterKey> Doubtful { get; } = [];

    /// <summary>The units that stay in the journals, because they are not repaired.</summary>
    public HashSet<RegisterKey> Open { get; } = [];

    /// <summary>The units with an undecided vote. The deciding vote may come to a journal that is then lost.</summary>
    public HashSet<RegisterKey> Undecided { get; } = [];

    /// <summary>The states that a writer has trimmed during their repair: a node's floor, and the floor that the node needs.</summary>
    public Dictionary<(int Node, RegisterKey Unit), (long Floor, long Needed)> Missed { get; } = [];

    /// <summary>A register with two decisions, which stays as it is; null if there is none.</summary>
    public string? Conflict { get; private set; }

    public static long FloorOf(AcceptorState? row) => TrimmedSlot.FloorOf(row ?? AcceptorState.Initial);

    /// <summary>The source of a transfer has trimmed or purged the value since.</summary>
    public void Cancel(Transfer transfer)
    {
        var unit = ChangeNote.UnitOf(transfer.Key);
        Open.Add(unit);
        Rest.RemoveAll(each => each.Row.Key == unit);
        if (ReplicaPages.IsState(unit) && SlotKey.TryParse(transfer.Key, out var version))
            foreach (var node in transfer.Targets)
                Miss(node, unit, version.Slot + 1);
    }

    private void Miss(int node, RegisterKey state, long needed)
    {
        Open.Add(state);
        Missed[(node, state)] = (
            _floors.GetValueOrDefault((node, state)),
            Math.Max(needed, Missed.GetValueOrDefault((node, state)).Needed)
        );
    }

    private void Judge(ClusterLayout layout, RegisterKey key, Replicas replicas, IReadOnlyDictionary<RegisterKey, Proposal> known)
    {
        var proven = replicas.Proven;
        if (proven is [] && known.GetValueOrDefault(key) is { } winner)
            proven = [winner];
        if (proven is [var decision] && replicas.Holding(decision).ToArray() is [var any, ..] holders)
        {
            Decisions[key] = decision;
            if (replicas.Lacking.Except(holders).ToArray() is [_, ..] targets)
                Transfers.Add(new(key, decision, holders.Except(replicas.Lacking).FirstOrDefault(any), targets));
            foreach (var holder in replicas.Lacking.Intersect(holders))
                Rest.Add((holder, new(key, AcceptorState.Initial with { Accepted = new(Ballot.Fast, decision) })));
            return;
        }
        if (!replicas.AreEqual)
            (proven is [] ? Undecided : Open).Add(ChangeNote.UnitOf(key));
        if (proven is [var one, var other, ..])
            Conflict = $"Register '{key}' has two decided values: {Describe(one)}, and {Describe(other)}.";
        else if (replicas.MayBeDecided)
            Doubtful.Add(key);

        string Describe(Proposal value) =>
            $"proposal {value.Id} on {string.Join(" and ", replicas.Holding(value).Select(node => layout.Nodes[node]))}";
    }
}

/// <summary>A decided value, a node that has it, and the acceptors that lack it.</summary>
internal sealed record Transfer(RegisterKey Key, Proposal Digest, int Source, int[] Targets);
