using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Proposing;
using Actors.Simulation.Zones;

namespace Actors.Simulation.Worlds;

/// <summary>One node: a disk that outlives it, and between a start and a crash an acceptor and one or more proposers.</summary>
internal sealed class SimulatedNode : Machine
{
    private readonly World _world;
    private readonly SeededRandom _random;
    private TimeSpan _downUntil;

    public SimulatedNode(World world, int index)
        : base(world, index, $"n{index + 1}")
    {
        _world = world;
        _random = world.Plan.Stream($"node {Name}");
        Disk = new SimulatedDisk(Name, world.Plan, world.Gate, note => world.Trace?.Add(world.Now, index, note));
        Store = world.Boundary.Open(Disk);
    }

    public SimulatedDisk Disk { get; }

    /// <summary>The id of a store that was added to it at a later start; null before. What is not about identity is in it, on the same
    /// disk.</summary>
    public Guid? AddedStore { get; set; }

    /// <summary>The stores that it binds.</summary>
    public StoreIds Stores
    {
        get
        {
            var ids = new Dictionary<string, Guid> { [StoreIds.Clustering] = Disk.StoreId };
            if (AddedStore is { } added)
                ids["registers"] = added;
            return new StoreIds(ids);
        }
    }

    public IRegisterStore Store { get; }

    /// <summary>The nodes and acceptors of the callers' registers, in the epoch that it is in.</summary>
    public ClusterLayout Layout => _world.Changes.Any ? Present.Layout : Layouts.In(Layouts.Registers, Present.Epoch);

    public ClusterIdentity Identity => _world.IdentityOf(Bound.Clustering);

    /// <summary>What the node itself uses on registers of identity, and its silos on the membership table: shared with no callers, as in
    /// the product. Null where it has none.</summary>
    public ProposerHost? ForIdentity { get; private set; }

    /// <inheritdoc cref="ForIdentity"/>
    public ProposerHost? ForMembership { get; private set; }

    /// <summary>All proposers of this life.</summary>
    public IEnumerable<ProposerHost> Hosts => new[] { ForIdentity, ForMembership }.OfType<ProposerHost>().Concat(Proposers);

    /// <summary>The acceptors of this life of the node, null while it is down.</summary>
    public AcceptorHost? Acceptors { get; private set; }

    /// <summary>What its new store inherits from those of the others; null if there is nothing to inherit, or while it is down.</summary>
    public InheritanceHost? Inheriting { get; private set; }

    /// <summary>The epoch of the latest configuration that it has noted beside its stores.</summary>
    public long Told { get; set; }

    /// <summary>How far its start has come, null while it is down.</summary>
    public StartHost? Starting { get; private set; }

    public override bool Up => Acceptors is not null;

    /// <summary>Its silo starts when the cluster has left the epoch in which it was set up.</summary>
    public override bool Serves => Up && (!_world.Plan.Clustered || Present.Epoch > 0 || _world.Boundary.StaysInSetup);

    /// <summary>The rules that it follows in this life; null while it is down.</summary>
    public NodeRules? Rules { get; private set; }

    /// <summary>Open while its store is known to be the one that it voted with.</summary>
    public VotingGate Gate { get; private set; } = new();

    /// <summary>Why it does not vote, whatever its disk does; null if it votes.</summary>
    public string? NotVotingReason => Rules?.NotVotingReason(store: null);

    /// <summary>Whether all is well with it: it runs in the latest configuration, and votes on all that it shall.</summary>
    public bool Votes => Up && NotVotingReason is null && _world.Changes.IsSettled(this) && !_world.Forgetting.Forgot(this);

    /// <summary>What it must remember of the stores in this life.</summary>
    public Knowledge Known { get; private set; } = new(0);

    /// <summary>Reads the disk back and begins a new life; tries again later if the disk fails or the node list is refused.</summary>
    public override void Start()
    {
        if (Up || _world.Now < _downUntil)
            return;
        try
        {
            (Layouts, Bound) = _world.Forgetting.OnStart(this, Life > 0, _random);
            if (Life > 0)
                _world.Boundary.OnRestart(Disk, _random);
            Store.Reopen();
            Present = _world.Changes.OnStart(this);
            if (_world.Plan.Clustered && !Claim())
                return;
            Guid? boot = _world.Plan.Clustered ? _world.Boundary.Boot(this, _world.Plan.Stream($"boot {Name}/{Life}").NextGuid()) : null;
            var sequence = Store.Sequence;
            var incarnation = Store.RaiseIncarnation();
            var ids = NewIds(incarnation);
            (Gate, Known) = (new VotingGate(), new Knowledge(_world.Plan.Nodes));
            Rules = new NodeRules(Name, _world.Changes.LayoutOf(this), Present.Before?.Layout, Gate, []);
            if (_world.Plan.Clustered || _world.Changes.Any)
                ForIdentity = NewProposer(ids, incarnation, "identity", layouts => layouts.Clustering);
            if (_world.Plan.Silos > 0)
                ForMembership = NewProposer(ids, incarnation, "membership", layouts => layouts.Clustering);
            Proposers.Add(NewProposer(ids, incarnation, "callers", layouts => layouts.Registers));
            Acceptors = new AcceptorHost(_world, this, new StoreMark(incarnation, sequence));
            Starting = new StartHost(_world, this, boot);
            _world.Trace?.Add(_world.Now, Index, "starts");
            _world.Statistics.Starts++;
            Starting.Begin();
            Inherit();
            if (Up && _world.Changes.Any)
                _world.Changes.Configurations.Watch(this, Present.Epoch);
        }
        catch (Exception exception) when (exception is CrashException or StoreException)
        {
            Crash("cannot start");
        }
    }

    /// <summary>Moves to a later configuration: first the acceptors, durably, then the proposers. Where the node's own store is replaced,
    /// it starts again.</summary>
    public override void Hear(Configuration told)
    {
        if (!Up || told.Epoch <= Present.Epoch)
            return;
        var replaced = told.ReplacedSince(Present);
        if (replaced.Contains(Name))
        {
            Told = told.Epoch;
            Crash($"starts again in epoch {told.Epoch}, where its store is another one");
            return;
        }
        var hasMoved = Acceptors!.Move(told);
        if (!Up)
            return;
        if (!hasMoved)
        {
            After(Weather.Tick, () => Hear(told));
            return;
        }
        if (_world.Changes.Any)
            _world.Changes.OnLeave(this);
        Present = told;
        _world.Trace?.Add(_world.Now, Index, $"moves to epoch {told.Epoch}");
        var marks = Rules!.Move(_world.Changes.LayoutOf(this), _world.Boundary.Replaced(replaced));
        foreach (var host in Hosts.ToArray())
            host.Move(told, marks);
        Inherit();
    }

    /// <summary>Takes what it accepts in its present configuration, and deletes what it does not.</summary>
    private void Inherit()
    {
        Inheriting = Up && _world.Changes.MustInherit(this) ? new InheritanceHost(_world, this) : null;
        if (Up && _world.Plan.Zones is { AreFixed: false })
            CleanupHost.Begin(_world, this);
    }

    /// <summary>Adds a proposer to a running node, unless the disk fails: then the acceptor will find it closed.</summary>
    public void Double()
    {
        try
        {
            var incarnation = Store.RaiseIncarnation();
            Proposers.Add(NewProposer(NewIds(incarnation), incarnation, "callers", layouts => layouts.Registers));
            _world.Trace?.Add(_world.Now, Index, "has one more proposer");
        }
        catch (StoreException) { }
        catch (CrashException)
        {
            Crash("while starting another proposer");
        }
    }

    public override void Crash(string why)
    {
        (Rules, Acceptors, Starting, Inheriting) = (null, null, null, null);
        foreach (var host in Hosts)
            host.Alive = false;
        (ForIdentity, ForMembership) = (null, null);
        base.Crash(why);
        Disk.Crash();
        StartAgain(_random);
    }

    /// <summary>Is down for some time, or until it is healed.</summary>
    public void Kill(TimeSpan duration)
    {
        _downUntil = _world.Now + duration;
        Crash("its zone is down");
        _world.Events.After(duration, Start);
    }

    public override void JumpClock(TimeSpan ahead)
    {
        base.JumpClock(ahead);
        foreach (var host in new[] { ForIdentity, ForMembership })
            host?.OnTimer();
    }

    /// <summary>From now on it neither crashes nor pauses, and its disk works.</summary>
    public void Steady()
    {
        (Disk.Spared, Disk.Steady) = (true, true);
        Awake();
    }

    /// <summary>Lets everything go on: the pause is over, the disk works.</summary>
    public void Heal()
    {
        (Disk.Broken, _downUntil) = (false, TimeSpan.Zero);
        Awake();
        Start();
    }

    /// <summary>A batch has arrived.</summary>
    public void Receive(Rpc rpc)
    {
        if (!Up)
            _world.Quorums.OnTrouble(Index, _world.Now);
        // The node does not listen: the sender hears so, or nothing at all.
        if (!Up && _random.Chance(0.5))
            _world.Send(this, rpc.Host.Node, () => rpc.Host.OnFailure(rpc));
        if (Up)
            WhenAwake(() => Acceptors?.Receive(rpc));
    }

    private ProposerIds NewIds(long incarnation) =>
        new(Name, _world.Boundary.Incarnation(incarnation), _world.Plan.Stream($"ids {_world.Boundary.Luck(this, incarnation)}"));

    private ProposerHost NewProposer(ProposerIds ids, long incarnation, string purpose, Func<Layouts, ClusterLayout> uses) =>
        _world.Changes.Any
            ? new(_world, this, Present.Layout, Present.Layout, ids, $"{_world.Boundary.Luck(this, incarnation)} {purpose}")
            : new(
                _world,
                this,
                Layouts.In(uses(Layouts), Present.Epoch),
                Layouts.In(uses(Bound), Present.Epoch),
                ids,
                $"{_world.Boundary.Luck(this, incarnation)} {purpose}"
            );

    private bool Claim()
    {
        if (NodeRecords.Claim(Store, Name, Identity) is not { } conflict)
            return true;
        // An operator who mends the list of a node that never came to vote with the wrong one gives it an empty disk too.
        if (Layouts == _world.Layouts)
            Disk.Restore(Disk.NewImage());
        Crash(conflict);
        return false;
    }
}
