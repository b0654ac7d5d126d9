using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Simulation.Checkers;

namespace Actors.Simulation.Worlds;

/// <summary>
/// What people change while the cluster goes on. Disks are lost for good: an operator puts in an empty one and has the node replaced,
/// through one node or through two at once. Nodes are added and removed, and registers get more or fewer acceptors. No more stores are lost
/// at a time than the others can do without.
/// </summary>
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
    private readonly Dictionary<SimulatedNode, DiskImage> _lost = [],
        _putAside = [];
    private readonly List<(Guid Store, long Epoch, DiskImage Image)> _left = [];
    private readonly HashSet<(int Node, long Epoch)> _heirs = [],
        _proven = [];
    private readonly VoteCounter _votes = new();
    private int _losses,
        _moves;

    public Changes(World world)
    {
        (_world, _random, _losses, _moves) = (world, world.Plan.Stream("changes"), world.Plan.Replacements, world.Plan.Moves);
        var all = world.Layouts.Registers;
        Configurations = new Configurations(world, _moves == 0 ? all : new ClusterLayout(all.Nodes.SkipLast(1), all.Quorums));
    }

    /// <summary>The cluster is set up with the disks that the nodes have.</summary>
    public void Begin()
    {
        if (!Any)
            return;
        foreach (var node in _world.Nodes.Where(node => Configurations.First.Has(node.Index)))
            _bound[(node.Index, 0)] = node.Disk.StoreId;
        PlanLoss();
        PlanMove();
        _world.Events.After(Heartbeat, Beat);
    }

    /// <summary>Whether there are any in this world.</summary>
    public bool Any => _world.Plan.Replacements + _world.Plan.Moves > 0;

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
        ExchangeDisks(node);
        var epoch = node.Told;
        while (StoreOwner.Claim(node.Store, node.Name, Of(epoch).Layout) is not null)
            epoch++;
        if (epoch > node.Present.Epoch)
            OnLeave(node);
        return Of(epoch);
    }

    /// <summary>The store of a node will not vote any more in the epoch that the node is in.</summary>
    public void OnLeave(SimulatedNode node) => _left.Add((node.Disk.StoreId, node.Present.Epoch, node.Disk.Backup()));

    /// <summary>The acceptors of a node have answered. Now and then it is the last thing that their disk has done: what only it could tell
    /// is what matters.</summary>
    public void OnAnswered(SimulatedNode node)
    {
        if (_losses > 0 && !_world.Healed && _random.Chance(0.05) && MayLose(node))
            Lose(node);
    }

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
    public bool IsOld(SimulatedNode node) => _bound.ContainsValue(node.Disk.StoreId) && !IsBound(node, node.Present);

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

    /// <summary>People look at what they have done.</summary>
    public void Heal()
    {
        foreach (var node in _putAside.Keys.ToArray())
            node.Crash("is stopped: it has its old disk");
    }

    private static (int Node, long Generation) PlaceOf(SimulatedNode node, Configuration configuration) =>
        (node.Index, configuration.GenerationOf(node.Index));

    private bool IsBound(SimulatedNode node, Configuration configuration) =>
        _bound.TryGetValue(PlaceOf(node, configuration), out var store) && store == node.Disk.StoreId;

    /// <summary>Whether a node has inherited all that it must in a configuration.</summary>
    private bool IsWhole(SimulatedNode node, Configuration configuration) =>
        configuration.Succession?.Inherits(node.Name) != true || _heirs.Contains((node.Index, configuration.Epoch));

    /// <summary>Whether the next change may come, which gives a node another store or none at all.</summary>
    private bool IsSettled(Configuration configuration, SimulatedNode? replaced) =>
        _world
            .Nodes.Where(node => configuration.Has(node.Index))
            .All(node => _bound.ContainsKey(PlaceOf(node, configuration)) && (node == replaced || IsWhole(node, configuration)));

    /// <summary>Operators look at the nodes first: a register may say that one is bound before it has heard so itself. Until then it does
    /// not vote, and the next change could wait for it.</summary>
    private bool Shows(Configuration configuration, SimulatedNode? replaced) =>
        _world.Boundary.IsSettled(true, IsSettled(configuration, replaced));

    /// <summary>An operator adds the node that does not vote, or removes one that does.</summary>
    private void PlanMove()
    {
        if (_moves == 0 && Latest.Layout.Quorums.Remaining is null && !Configurations.IsDeciding)
            return;
        _world.Events.After(_random.Spread(TimeSpan.FromMilliseconds(5), _world.Plan.FaultsEnd / 2), () =>
        {
            if (_world.Healed)
                return;
            Move();
            PlanMove();
        });
    }

    private void Move()
    {
        var (driver, latest) = (_random.Pick(_world.Nodes), Latest);
        if (driver.Up && driver.Present == latest && latest.Has(driver.Index) && IsComplete() && Shows(latest, null))
            Configurations.WhenSettled(driver, null, () =>
            {
                if (Latest == latest && IsComplete())
                    Move(driver, latest);
            });
    }

    private void Move(SimulatedNode driver, Configuration latest)
    {
        var members = Configurations.MembersOf(latest);
        if (latest.Layout.Quorums.Remaining is null)
            _moves = Math.Max(0, _moves - 1);
        _world.Statistics.Moved++;
        if (DrawAcceptors(latest.Layout) is { } acceptors)
        {
            _world.Trace?.Add(_world.Now, driver.Index, $"has registers get {acceptors} acceptors in epoch {latest.Epoch + 1}");
            Configurations.Decide(driver, latest.Decided.With(members, acceptors));
            return;
        }
        var outside = _world.Nodes.Where(node => !latest.Has(node.Index)).ToList();
        var removes = outside.Count == 0 || (latest.Layout.Nodes.Count > latest.Layout.Quorums.Acceptors && _random.Chance(0.5));
        var node = removes ? _random.Pick([.. _world.Nodes.Where(node => latest.Has(node.Index))]) : outside[0];
        if (!removes && _bound.ContainsValue(node.Disk.StoreId))
        {
            node.Crash("gets an empty disk");
            PutIn(node, node.Disk.NewImage());
        }
        _lost.Remove(node);
        _putAside.Remove(node);
        _world.Trace?.Add(_world.Now, driver.Index, $"has {node.Name} {(removes ? "removed" : "added")} in epoch {latest.Epoch + 1}");
        Configurations.Decide(
            driver,
            removes ? latest.Decided.Removing(members, node.Name) : latest.Decided.Adding(members, node.Name, Configurations.Address)
        );
    }

    /// <summary>Another number of acceptors for each register: now and then, and always if some are about to leave. Null for the present
    /// one.</summary>
    private int? DrawAcceptors(ClusterLayout layout) =>
        layout.Quorums.Remaining is { } remaining ? remaining
        : layout.Nodes.Count < 5 || !_random.Chance(0.4) ? null
        : layout.Quorums.Acceptors == 3 ? 5
        : 3;

    private void PlanLoss()
    {
        if (_losses == 0)
            return;
        _world.Events.After(_random.Spread(TimeSpan.FromMilliseconds(5), _world.Plan.FaultsEnd / 2), () =>
        {
            if (_world.Healed)
                return;
            var node = _random.Pick(_world.Nodes);
            if (_losses > 0 && MayLose(node))
                Lose(node);
            PlanLoss();
        });
    }

    /// <summary>What only lost stores hold is gone, so the others must have a quorum of each register.</summary>
    private bool MayLose(SimulatedNode node) =>
        !Configurations.IsDeciding
        && Latest.Has(node.Index)
        && HasQuorumWithout(node, Latest)
        && (IsSettled(Latest, null) || (HasQuorumWithout(node, Latest.Before!) && IsComplete(except: node)));

    /// <summary>Whether no node has lost the store that votes. Two that do so while a change is not settled could not be replaced: each of
    /// them would have to inherit first.</summary>
    private bool IsComplete(SimulatedNode? except = null) =>
        _world.Nodes.All(node => node == except || !Latest.Has(node.Index) || IsBound(node, Latest) || IsBeingReplaced(node));

    private bool HasQuorumWithout(SimulatedNode node, Configuration configuration) =>
        _world.Nodes.Count(other =>
            other != node
            && configuration.Has(other.Index)
            && _world.Boundary.IsSettled(IsBound(other, configuration) || IsBeingReplaced(other), IsBound(other, configuration))
        )
        >= configuration.Layout.Nodes.Count - configuration.Layout.Quorums.Acceptors + configuration.Layout.Quorums.Classic;

    private bool IsBeingReplaced(SimulatedNode node) => !_bound.ContainsKey(PlaceOf(node, Latest));

    private void Lose(SimulatedNode node)
    {
        _losses--;
        node.Crash("its disk is lost");
        _putAside.Remove(node);
        _lost[node] = node.Disk.Backup();
        PutIn(node, node.Disk.NewImage());
        _world.Events.After(_random.Spread(TimeSpan.FromMilliseconds(1), TimeSpan.FromMilliseconds(500)), () => Replace(node));
    }

    /// <summary>A disk that was thought to be lost turns up, and an operator puts it in again. At some later start people notice.</summary>
    private void ExchangeDisks(SimulatedNode node)
    {
        if (_putAside.ContainsKey(node) && !_world.Healed && _random.Chance(0.5))
            return;
        if (_putAside.Remove(node, out var present))
        {
            // No operator has had the node replaced: it goes on as if nothing had happened.
            if (IsBound(node, Latest))
            {
                _lost.Remove(node);
                return;
            }
            _lost[node] = node.Disk.Backup();
            PutIn(node, present);
        }
        else if (_lost.TryGetValue(node, out var lost) && MayLose(node) && _world.Gate.Happens(Fault.ReturningDisk))
        {
            _putAside[node] = node.Disk.Backup();
            PutIn(node, lost);
            _world.Trace?.Add(_world.Now, node.Index, "gets its old disk back");
        }
    }

    private void PutIn(SimulatedNode node, DiskImage image)
    {
        OnLeave(node);
        node.Disk.Restore(image);
        node.Told = 0;
    }

    /// <summary>An operator looks after a node that has lost its disk: has it replaced, again and again until that is done.</summary>
    private void Replace(SimulatedNode node)
    {
        // It was removed instead.
        if (!Latest.Has(node.Index))
            return;
        // The old disk is in it, and was replaced meanwhile.
        if (!IsBound(node, Latest) && _bound.ContainsValue(node.Disk.StoreId) && !_putAside.ContainsKey(node))
        {
            node.Crash("gets an empty disk");
            PutIn(node, node.Disk.NewImage());
        }
        for (var drivers = _random.Chance(0.3) ? 2 : 1; drivers > 0; drivers--)
            if (!IsBound(node, Latest) && _random.Pick(_world.Nodes) is { Up: true } driver)
                Drive(driver, node);
        _world.Events.After(_random.Spread(TimeSpan.FromMilliseconds(50), TimeSpan.FromSeconds(1)), () => Replace(node));
    }

    /// <summary>What a node does that was asked to have another one replaced. It may crash between any two steps.</summary>
    private void Drive(SimulatedNode driver, SimulatedNode node)
    {
        var present = driver.Present;
        if (present.Has(node.Index) && !IsBound(node, present) && !_putAside.ContainsKey(node) && Shows(present, node))
            Configurations.WhenSettled(driver, node, () =>
            {
                // An operator who has found the old disk meanwhile has said so.
                if (IsBound(node, present))
                    return;
                _world.Trace?.Add(_world.Now, driver.Index, $"has {node.Name} replaced in epoch {present.Epoch + 1}, or another one");
                Configurations.Decide(driver, present.Decided.Replacing(node.Name));
            });
    }

    /// <summary>Each node looks now and then whether another one has moved on.</summary>
    private void Beat()
    {
        foreach (var node in _world.Nodes)
            if (_random.Pick(_world.Nodes) is var other && node.Up && node != other)
                _world.Ask(node, other.Name, asked => asked.Present is var present ? () => node.Hear(present) : null);
        _world.Events.After(Heartbeat, Beat);
    }
}
