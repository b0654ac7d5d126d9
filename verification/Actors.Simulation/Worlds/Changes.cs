using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Simulation.Checkers;

namespace Actors.Simulation.Worlds;

/// <summary>Keeps the books of what people change while the cluster goes on (<see cref="Losses"/>, <see cref="Moves"/>): which stores vote,
/// and which have inherited.</summary>
/// <remarks>
/// People are made up here, and all else is the product's: registers decide the configurations, show that one is settled and bind new
/// stores; requests are refused by their epoch, stores are sealed, operations begin again, and new stores inherit.
/// </remarks>
internal sealed class Changes
{
    private static readonly TimeSpan Heartbeat = TimeSpan.FromMilliseconds(100);

    private readonly World _world;
    private readonly SeededRandom _random;
    private readonly Dictionary<(int Node, long Generation), Guid> _bound = [];
    private readonly List<(Guid Store, long Epoch, DiskImage Image)> _left = [];
    private readonly HashSet<(int Node, long Epoch)> _heirs = [],
        _proven = [];
    private readonly VoteCounter _votes = new();

    public Changes(World world)
    {
        (_world, _random) = (world, world.Plan.Stream("changes"));
        (Losses, Moves) = (new Losses(world, _random), new Moves(world, _random));
        var all = world.Layouts.Registers;
        Configurations = new Configurations(world, world.Plan.Moves == 0 ? all : new ClusterLayout(all.Nodes.SkipLast(1), all.Quorums));
    }

    /// <summary>The cluster is set up with the disks that the nodes have.</summary>
    public void Begin()
    {
        if (!Any)
            return;
        foreach (var node in _world.Nodes.Where(node => Configurations.First.Has(node.Index)))
            _bound[(node.Index, 0)] = node.Disk.StoreId;
        Losses.Begin();
        Moves.Begin();
        _world.Events.After(Heartbeat, Beat);
    }

    /// <summary>Whether there are any in this world.</summary>
    public bool Any => _world.Plan.Replacements + _world.Plan.Moves > 0;

    public Losses Losses { get; }
    public Moves Moves { get; }

    /// <summary>Those that are decided.</summary>
    public Configurations Configurations { get; }

    /// <inheritdoc cref="Configurations.Latest"/>
    public Configuration Latest => Configurations.Latest;

    /// <inheritdoc cref="Configurations.Of"/>
    public Configuration Of(long epoch) => Configurations.Of(epoch);

    /// <summary>The nodes that a machine uses, in the epoch that it is in.</summary>
    public ClusterLayout LayoutOf(Machine machine) =>
        Any ? machine.Present.Layout : Layouts.In(machine.Layouts.Clustering, machine.Present.Epoch);

    /// <summary>A node is about to start: people may have exchanged its disk.</summary>
    /// <returns>The configuration that it begins with: the latest that it was told or its store has noted.</returns>
    public Configuration OnStart(SimulatedNode node)
    {
        if (!Any)
            return Of(StoreOwner.Of(node.Store.Read)?.Epoch ?? 0);
        Losses.OnStart(node);
        var epoch = node.Told;
        while (StoreOwner.Claim(node.Store, node.Name, Of(epoch).Layout) is not null)
            epoch++;
        if (epoch > node.Present.Epoch)
            OnLeave(node);
        return Of(epoch);
    }

    /// <summary>The store of a node will not vote any more in the epoch that the node is in.</summary>
    public void OnLeave(SimulatedNode node) => _left.Add((node.Disk.StoreId, node.Present.Epoch, node.Disk.Backup()));

    /// <summary>Whether a node's acceptors may answer in the configuration that the node is in: their store was there from the beginning,
    /// or has inherited everything.</summary>
    public bool MayVote(SimulatedNode node) => !Any || _world.Boundary.MayVote(this, node, IsBound(node, node.Present));

    /// <summary>Whether the store of a node has to inherit: it is new and no other one has taken the place that it is for, or it has become
    /// an acceptor of more registers.</summary>
    public bool MustInherit(SimulatedNode node) =>
        Any
        && !IsOld(node)
        && node.Present.Succession?.Inherits(node.Name) == true
        && (!IsTaken(node) || !IsWhole(node, node.Present) || MustProve(node));

    /// <summary>Whether no register says yet that a node has inherited everything. That of a new store binds it.</summary>
    public bool MustProve(SimulatedNode node) =>
        node.Present.Succession?.IsNew(node.Name) != true && !_proven.Contains((node.Index, node.Present.Epoch));

    /// <summary>One says so.</summary>
    public void OnProven(SimulatedNode node) => _proven.Add((node.Index, node.Present.Epoch));

    /// <summary>The registers about which a node that has voted before says nothing yet in a configuration; null if there are
    /// none.</summary>
    public Predicate<RegisterKey>? AwaitedBy(SimulatedNode node, Configuration configuration) =>
        _world.Boundary.Awaited(configuration.Succession?.AwaitedBy(node.Name, InheritanceRecord.Of(node.Store.Read)));

    /// <summary>Whether a node runs on a store whose place another one takes.</summary>
    public bool IsOld(SimulatedNode node) => WasBound(node) && !IsBound(node, node.Present);

    /// <summary>Whether a node's acceptor of a register has all that it must know before it replies so.</summary>
    public bool MayAnswer(SimulatedNode node, long epoch, RegisterKey key, AcceptorReply reply)
    {
        if (!Any || reply is NotReady)
            return true;
        // A decision is true in every epoch.
        if (reply is Chosen or Learned && node.Present.Succession?.IsNew(node.Name) != true)
            return IsBound(node, node.Present);
        return Of(epoch).SinceOf(node.Index, key) is > 0 and var since
            ? InheritanceRecord.Of(node.Disk.Durable) is { } record && (record.Epoch > since || (record.Epoch == since && record.IsWhole))
            : IsBound(node, node.Present);
    }

    /// <summary>Whether all is well again with a node: it votes if it shall, and has heard of the latest change.</summary>
    public bool IsSettled(SimulatedNode node) =>
        !Any || (node.Present == Latest && (!Latest.Has(node.Index) || (IsBound(node, Latest) && IsWhole(node, Latest))));

    /// <summary>A number for a node's acceptor of a register: one on another store, or after a time without the register, is another
    /// one.</summary>
    public int AcceptorsOf(SimulatedNode node, long epoch, RegisterKey key) =>
        node.Index + _world.Plan.Nodes * (int)(Any ? Of(epoch).SinceOf(node.Index, key) ?? -1 - epoch : 0);

    /// <summary>An acceptor has shown what it holds: a vote, unless it has only inherited it.</summary>
    /// <param name="node">The acceptor's node.</param>
    /// <param name="epoch">The epoch in which it was asked. The node may have moved since.</param>
    /// <param name="key">The register.</param>
    /// <param name="pair">What it holds.</param>
    /// <returns>Whether that is chosen.</returns>
    public bool OnShown(SimulatedNode node, long epoch, RegisterKey key, AcceptedPair? pair) =>
        pair is { Inherited: false }
        && !PurgeList.Covers(key)
        && Of(epoch).SinceOf(node.Index, key) is { } since
        && _votes.OnVote(key, pair, new(node.Index, since, epoch), Configurations.All);

    /// <summary>A caller was told that a register holds this.</summary>
    /// <returns>What is wrong with that, null if nothing is.</returns>
    public string? OnLearned(RegisterKey key, Proposal proposal) => Any ? _votes.OnLearned(key, proposal) : null;

    /// <summary>Whether it is known which store takes the place that a node's store is for.</summary>
    public bool IsTaken(SimulatedNode node) => _bound.ContainsKey(PlaceOf(node, node.Present));

    /// <summary>The register of a node's place names the stores that take it.</summary>
    public void OnBound(SimulatedNode node, StoreIds bound)
    {
        if (_bound.TryAdd(PlaceOf(node, node.Present), bound.Ids[StoreIds.Clustering]))
            _world.Statistics.Replaced++;
        if ((node.Stores.DifferenceTo(bound) is null) != IsBound(node, node.Present))
            _world.Report("Binding", $"{node.Name}: two stores are bound to one place");
        OnInherited(node);
    }

    /// <summary>The store of a node has inherited everything. It votes on that if it is the bound one.</summary>
    public void OnInherited(SimulatedNode node)
    {
        if (!IsBound(node, node.Present) || !_heirs.Add((node.Index, node.Present.Epoch)))
            return;
        Check(node);
        _world.Trace?.Add(_world.Now, node.Index, $"has inherited everything in epoch {node.Present.Epoch}");
    }

    /// <summary>Compares what a store has inherited with those that voted in the epoch before.</summary>
    private void Check(SimulatedNode node)
    {
        var before = node.Present.Before!;
        var checker = new InheritanceChecker(before.Layout.Quorums);
        for (var number = 1; number <= _world.Plan.Keys; number++)
        {
            var key = Trimming.KeyOf(_world.Plan, number);
            var acceptors = before.AcceptorsOf(key);
            if (!node.Present.Succession!.Inherits(node.Name, key))
                continue;
            AcceptorState[] old = [.. acceptors.Select(acceptor => SimulatedDisk.StateOf(LastIn(before, _world.Nodes[acceptor]), key))];
            if (checker.Check(key, old, node.Disk.Durable(key)) is { } problem)
                _world.Report("Inheritance", $"{node.Name}: {problem}");
        }
    }

    /// <summary>What the store of a node held when it voted for the last time in an epoch, or holds if it still may.</summary>
    private IReadOnlyDictionary<RegisterKey, AcceptorState> LastIn(Configuration configuration, SimulatedNode node)
    {
        var store = _bound.GetValueOrDefault(PlaceOf(node, configuration));
        return node.Disk.StoreId == store && node.Present.Epoch <= configuration.Epoch
            ? node.Disk.Backup().States
            : _left.LastOrDefault(left => left.Store == store && left.Epoch <= configuration.Epoch).Image?.States
                ?? new Dictionary<RegisterKey, AcceptorState>();
    }

    /// <summary>Whether the store of a node is the one that votes in a configuration.</summary>
    public bool IsBound(SimulatedNode node, Configuration configuration) =>
        _bound.TryGetValue(PlaceOf(node, configuration), out var store) && store == node.Disk.StoreId;

    /// <summary>Whether the store of a node has ever been the one that votes.</summary>
    public bool WasBound(SimulatedNode node) => _bound.ContainsValue(node.Disk.StoreId);

    /// <summary>Whether no store has taken a node's place in the latest configuration yet.</summary>
    public bool IsBeingReplaced(SimulatedNode node) => !_bound.ContainsKey(PlaceOf(node, Latest));

    /// <summary>Whether no node has lost the store that votes, but some that are named.</summary>
    public bool IsComplete(params IReadOnlyList<SimulatedNode> except) =>
        _world.Nodes.All(node => except.Contains(node) || !Latest.Has(node.Index) || IsBound(node, Latest) || IsBeingReplaced(node));

    /// <summary>Whether the next change may come, which gives some nodes other stores.</summary>
    public bool IsSettled(Configuration configuration, params IReadOnlyList<SimulatedNode> replaced) =>
        _world
            .Nodes.Where(node => configuration.Has(node.Index))
            .All(node =>
                _bound.ContainsKey(PlaceOf(node, configuration))
                && (
                    replaced.Contains(node)
                    || IsWhole(node, configuration)
                    // Its new store was lost as soon as it was bound.
                    || (replaced.Count > 0 && configuration.Succession!.IsNew(node.Name) && !IsBound(node, configuration))
                )
            );

    /// <summary>Operators look at the nodes first: a register may say that one is bound before it has heard so itself. Until then it does
    /// not vote, and the next change could wait for it.</summary>
    public bool Shows(Configuration configuration, params IReadOnlyList<SimulatedNode> replaced) =>
        _world.Boundary.IsSettled(true, IsSettled(configuration, replaced));

    /// <summary>Whether a node is an heir in a configuration, and no register says that it has finished.</summary>
    public bool IsUnproven(SimulatedNode node, Configuration configuration) =>
        configuration.Succession?.Inherits(node.Name) == true && !_proven.Contains((node.Index, configuration.Epoch));

    private static (int Node, long Generation) PlaceOf(SimulatedNode node, Configuration configuration) =>
        (node.Index, configuration.GenerationOf(node.Index));

    /// <summary>Whether a node has inherited all that it must in a configuration.</summary>
    private bool IsWhole(SimulatedNode node, Configuration configuration) =>
        configuration.Succession?.Inherits(node.Name) != true || _heirs.Contains((node.Index, configuration.Epoch));

    /// <summary>Each node looks now and then whether another one has moved on.</summary>
    private void Beat()
    {
        foreach (var node in _world.Nodes)
            if (_random.Pick(_world.Nodes) is var other && node.Up && node != other)
                _world.Ask(node, other.Name, asked => asked.Present is var present ? () => node.Hear(present) : null);
        _world.Events.After(Heartbeat, Beat);
    }
}
