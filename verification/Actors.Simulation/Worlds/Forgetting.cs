using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Simulation.Worlds;

/// <summary>
/// What operators do to nodes between two starts: they put in another disk, or start a node with another list of nodes. At most one node of
/// a world forgets, and only what others must remember. Nodes can only refuse a store if one of them knows better (see docs/recovery.md).
/// </summary>
internal sealed class Forgetting(World world)
{
    private const int CopiesMax = 4;

    private static readonly Fault[] Kinds = [Fault.WipedDisk, Fault.OlderDisk, Fault.ForeignDisk];
    private static readonly TimeSpan StopTakes = TimeSpan.FromMilliseconds(500);

    // The boot id of a start that was not tried yet.
    private static readonly Guid NoBoot = new(1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

    private readonly Dictionary<SimulatedNode, List<DiskImage>> _copies = [];
    private readonly Dictionary<SimulatedNode, long> _voted = [];
    private readonly HashSet<SimulatedNode> _votedWithAdded = [];
    private readonly SeededRandom _stores = world.Plan.Stream("added stores");
    private readonly HashSet<SimulatedNode> _forgetful = [];
    private SimulatedNode? _misled;
    private bool _keptIdentity;

    private int Majority => world.Layouts.Nodes.Count / 2 + 1;

    /// <summary>Whether a node runs on a disk that lacks something that the node has once told others.</summary>
    public bool Forgot(SimulatedNode node) => _forgetful.Contains(node);

    /// <summary>Whether a node may have forgotten what its answer to these messages rests on. If only an added store was lost, the node
    /// still knows all about identity, which is in another store.</summary>
    public bool MustNotAnswer(SimulatedNode node, IReadOnlyList<RegisterMessage> messages) =>
        Forgot(node) && !(_keptIdentity && messages.All(message => IsOfClustering(message.Key)));

    /// <summary>Now and then an operator copies a node's disk, whether the node votes, waits or is stopped.</summary>
    public void Tick(SeededRandom random)
    {
        if (world.Plan.Probability(Fault.OlderDisk) == 0 || !random.Chance(0.2))
            return;
        var node = random.Pick(world.Nodes);
        if (!_copies.TryGetValue(node, out var copies))
            _copies[node] = copies = [];
        if (copies.Count == CopiesMax)
            copies.RemoveAt(random.Next(CopiesMax));
        copies.Add(node.Disk.Backup());
    }

    /// <summary>A node has voted on a register that is not of identity.</summary>
    /// <param name="node">The node.</param>
    /// <param name="start">The number of the node's start.</param>
    /// <param name="messages">What it has answered. Configurations lie in the store of the clustering, so a vote on them uses no added
    /// store.</param>
    public void OnVoted(SimulatedNode node, long start, IReadOnlyList<RegisterMessage> messages)
    {
        _voted[node] = Math.Max(start, _voted.GetValueOrDefault(node));
        if (node.AddedStore is not null && !messages.All(message => IsOfClustering(message.Key)))
            _votedWithAdded.Add(node);
    }

    /// <summary>All nodes record what they know of all stores, and are stopped. If one node alone remembers something and must not go
    /// down, all stay up.</summary>
    public void StopAll()
    {
        if (!world.Plan.Clustered || world.Nodes.Any(node => node.Disk.Spared))
            return;
        world.Trace?.Add(world.Now, -1, "all nodes are stopped in an orderly way");
        foreach (var node in world.Nodes)
            node.Starting?.RecordStop();
        world.Events.After(StopTakes, () =>
        {
            if (world.Healed || world.Nodes.Any(node => node.Disk.Spared))
                return;
            foreach (var node in world.Nodes.Where(node => node.Up))
                node.Crash("is stopped");
        });
    }

    /// <summary>A node of a healthy cluster gets an empty disk, together with the others of its zone.</summary>
    public void Wipe(SimulatedNode node)
    {
        node.Crash("its disk is lost");
        node.Disk.Restore(node.Disk.NewImage());
        _forgetful.Add(node);
    }

    /// <summary>A node is about to start.</summary>
    /// <returns>The layouts that it is given, and those that it claims to have.</returns>
    public (Layouts Layouts, Layouts Bound) OnStart(SimulatedNode node, bool again, SeededRandom random)
    {
        // In a cluster of one, no other node knows better.
        var hasOthers = world.Plan.Nodes > 1;
        if (again && hasOthers && _forgetful.Count == 0 && !world.Changes.Any)
            Forget(node, random);
        // The added store may hold earlier votes, from a version that did not bind the store.
        if (again && world.Plan is { Clustered: true, AddsStores: true } && node.AddedStore is null && _stores.Chance(0.8))
            node.AddedStore = _stores.NextGuid();
        if (!world.Plan.Clustered || !hasOthers || (_misled is not null && _misled != node) || !world.Gate.Happens(Fault.OtherList))
            return (world.Layouts, world.Layouts);
        _misled = node;
        var layouts = world.LayoutsOf(OtherList(node, random));
        world.Trace?.Add(world.Now, node.Index, $"is given the list {string.Join(", ", layouts.Nodes)}");
        return (layouts, world.Boundary.Bound(layouts, world.Layouts));
    }

    private void Forget(SimulatedNode node, SeededRandom random)
    {
        // A node that has not voted yet needs all other nodes to be admitted. If this one forgot, that node would wait without end.
        if (world.Plan.Clustered && world.Nodes.Any(other => other != node && !new NodeRecords(other.Name, other.Disk.Durable).IsBound))
            return;
        if (LoseAdded(node))
            return;
        foreach (var kind in Kinds)
        {
            if (world.Plan.Probability(kind) == 0 || ImageOf(kind, node, random) is not { } image || Memory(node, image) is not { } spare)
                continue;
            if (!world.Gate.Happens(kind))
                continue;
            node.Disk.Restore(image);
            _forgetful.Add(node);
            spare();
            world.Trace?.Add(world.Now, node.Index, $"{kind}: start {image.Incarnation}, {image.Sequence} writes");
            return;
        }
    }

    /// <summary>Loses an added store, but only once the node has voted with it: before, no node can tell one store from another (see
    /// docs/contributing/design.md).</summary>
    private bool LoseAdded(SimulatedNode node)
    {
        if (!_votedWithAdded.Contains(node) || !world.Gate.Happens(Fault.LostAddedStore))
            return false;
        var present = node.Disk.Backup();
        node.Disk.Restore(present with { States = present.States.Where(state => IsOfClustering(state.Key)).ToDictionary() });
        (node.AddedStore, _keptIdentity) = (_stores.NextGuid(), true);
        _forgetful.Add(node);
        world.Trace?.Add(world.Now, node.Index, $"{Fault.LostAddedStore}: its registers are gone");
        return true;
    }

    /// <summary>Whether a node of the product keeps a register in the store of its clustering.</summary>
    private static bool IsOfClustering(RegisterKey key) => KeySpace.KindOfAny(key) == KeyKind.Identity;

    private DiskImage? ImageOf(Fault kind, SimulatedNode node, SeededRandom random)
    {
        var present = node.Disk.Backup();
        if (kind == Fault.OlderDisk)
            return _copies.GetValueOrDefault(node, []).Where(copy => copy.Sequence < present.Sequence).ToArray() is { Length: > 0 } copies
                ? random.Pick(copies)
                : null;
        // Otherwise there is nothing to forget.
        if (present.Sequence == 0)
            return null;
        var empty = node.Disk.NewImage();
        return kind == Fault.WipedDisk ? empty
            : world.Plan.Clustered ? Foreign(node, empty, random)
            : null;
    }

    /// <summary>A store that claims to belong to this cluster and to be bound to this node, with any number of writes and another
    /// value of a register.</summary>
    private DiskImage Foreign(SimulatedNode node, DiskImage empty, SeededRandom random)
    {
        var stores = new StoreIds(new Dictionary<string, Guid> { [StoreIds.Clustering] = empty.StoreId }).Encode();
        var states = new Dictionary<RegisterKey, AcceptorState>();
        foreach (
            var (key, value) in new[]
            {
                (NodeKeys.OwnCluster(node.Name), world.IdentityOf(world.Layouts.Clustering).Encode()),
                (NodeKeys.Founder(node.Name), stores),
                (NodeKeys.Stores(node.Name), stores),
                (new RegisterKey("k1"), stores),
            }
        )
            states[key] = AcceptorState.Initial with { Chosen = new Proposal(new ProposalId(random.NextGuid()), value) };
        return empty with { States = states, Incarnation = random.Next(6), Sequence = random.Next(1000) };
    }

    /// <summary>Finds the nodes that must detect that a node has forgotten. It counts what they must remember, not what they do remember:
    /// see <see cref="Knowledge"/>.</summary>
    /// <returns>Protects those nodes from further faults; null if no node must detect it.</returns>
    private Action? Memory(SimulatedNode node, DiskImage image)
    {
        var others = world.Nodes.Where(other => other != node).ToArray();
        var witnesses = others.Where(other => other.Up && other.Bound == world.Layouts && other.Known.Of(node) > image.Sequence).ToArray();
        // Nodes that remember only in memory must not crash, because the last one to know could be lost.
        if (IsInEveryMajority(witnesses.Length))
            return () => Array.ForEach(witnesses, witness => witness.Disk.Spared = true);
        if (world.Plan.Clustered && IsInEveryMajority(others.Count(other => KnowsBetter(other.Disk, node.Name, image))))
            return () => { };
        // The node has voted under a start that the copy does not contain. All nodes that must know of it are asked.
        if (
            world.Plan.Clustered
            && others.All(other => other.Up && other.Bound == world.Layouts)
            && LastStart(image, node.Name) < _voted.GetValueOrDefault(node)
        )
            return () => Array.ForEach(others, other =>
                {
                    other.Steady();
                    world.Network.Spare(node.Index, other.Index);
                });
        // One witness that answers is enough: all nodes are asked, and have some time to answer.
        return witnesses.Length == 0
            ? null
            : () =>
            {
                witnesses[0].Steady();
                world.Network.Spare(node.Index, witnesses[0].Index);
            };
    }

    /// <summary>Whether any majority that the node asks contains a node that remembers. This is the same for both kinds
    /// of memory.</summary>
    private bool IsInEveryMajority(int who) => world.Nodes.Count - 1 - who <= Majority - 2;

    private static bool KnowsBetter(SimulatedDisk disk, string node, DiskImage image)
    {
        var records = new NodeRecords("", disk.Durable);
        var last = LastStart(image, node);
        return records.KnowsOpen(node, new StartRecord(last + 1, NoBoot))
            || (records.BindingOf(node) is { } binding && binding.Ids[StoreIds.Clustering] != image.StoreId)
            || records.StopOf(node, last)?.Of(StoreIds.Clustering).ElementAtOrDefault(node[1] - '1').Sequence > image.Sequence;
    }

    // The last start shown with this disk.
    private static long LastStart(DiskImage image, string node) =>
        new NodeRecords(node, key => image.States.GetValueOrDefault(key, AcceptorState.Initial)).LastStart;

    private IEnumerable<string> OtherList(SimulatedNode node, SeededRandom random)
    {
        var names = world.Layouts.Nodes;
        if (names.Count == world.Plan.Acceptors)
            return names.Append("n9");
        var left = random.Pick([.. names.Where(name => name != node.Name)]);
        return names.Where(name => name != left);
    }
}
