using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using Actors.Testing.Histories;

namespace Actors.Simulation.Worlds;

/// <summary>
/// A malicious sender outside the cluster that can reach the nodes' ports. It sends what nodes must survive: far higher rounds under any
/// name, also on the registers of identity; values that no caller has asked for; and marks of stores that it has overheard or that no store
/// can reach. It waits for no answer.
/// </summary>
/// <remarks>Attacks that only a login can prevent are left out: see docs/security.md.</remarks>
internal sealed class Stranger : Machine
{
    private readonly Workload _workload;
    private readonly SeededRandom _random;
    private readonly ProposerHost _deaf;

    public Stranger(World world, Workload workload)
        : base(world, world.Plan.Machines - 1, "stranger")
    {
        (_workload, _random) = (workload, world.Plan.Stream("stranger"));
        var ids = new ProposerIds(Name, 1, world.Plan.Stream("ids of the stranger"));
        _deaf = new ProposerHost(world, this, Layouts.Registers, Bound.Registers, ids, Name) { Alive = false };
        Start();
    }

    public override bool Up => true;

    public override void Start() => World.Events.After(Weather.Tick, Pass);

    /// <summary>Ignored: it overhears the latest configuration.</summary>
    public override void Hear(Configuration told) { }

    private void Pass()
    {
        if (World.Healed)
            return;
        if (World.Gate.Happens(Fault.Forgery))
            Forge();
        Start();
    }

    private void Forge()
    {
        var isOfIdentity = World.Plan.Clustered && _random.Chance(0.3);
        var layout = isOfIdentity ? Layouts.Clustering : Layouts.Registers;
        var key = isOfIdentity ? OfIdentity() : _random.Pick(_workload.Keys);
        var message = new RegisterMessage(key, isOfIdentity || _random.Chance(0.6) ? new Prepare(AnyBallot()) : Proposes(key));
        foreach (var acceptor in layout.AcceptorsOf(key))
            if (_random.Chance(0.8))
                Send(World.Nodes[acceptor], layout, message);
    }

    private void Send(SimulatedNode to, ClusterLayout layout, RegisterMessage message)
    {
        var overheard = _random.Pick(World.Nodes);
        if (World.Changes.Any)
            layout = overheard.Present.Layout;
        else
            layout = Layouts.In(layout, overheard.Present.Epoch);
        var request = _random.Next(4) switch
        {
            0 => new AcceptorRequest(Name, Impossible(), [message]),
            1 => new AcceptorRequest(to.Name, default, [.. layout.Nodes.Select(_ => Impossible())], [message]),
            2 when overheard.Rules is { Marks: var marks } => new AcceptorRequest(overheard.Name, marks.Of(to.Name), marks.All, [message]),
            _ => new AcceptorRequest(Name, default, [message]),
        };
        World.Trace?.Add(World.Now, -1, $"a stranger → {to.Name} {message.Key} {Checkers.Name.Of(message.Message)}");
        var batch = new Batch(new Peer(to.Name, to.Index, World.Plan.Options), [], World.Now);
        World.Send(this, to, () =>
        {
            if (World.Boundary.OnPort(request with { Epoch = layout.Epoch }, layout) is { } read)
                to.Receive(new Rpc(_deaf, batch, read, new Knowledge(World.Plan.Nodes), World.FingerprintOf(this)));
        });
    }

    private Accept Proposes(RegisterKey key)
    {
        var proposal = _workload.NewProposal(key, _random);
        World.Monitor.OnCall(new HistoryEntry(key, proposal, World.Events.Count * 2, HistoryEntry.Never, null), won: false);
        return new Accept(Ballot.Fast, proposal);
    }

    private Ballot AnyBallot() =>
        new(
            1L << _random.Next(48),
            new ProposerId(_random.Chance(0.5) ? Name : _random.Pick(World.Nodes).Name, _random.Next(1, 9), _random.Next(1, 99))
        );

    private RegisterKey OfIdentity()
    {
        var node = _random.Pick(World.Nodes).Name;
        var number = 1 + _random.Next(5);
        return _random.Next(4) switch
        {
            0 => NodeKeys.Layout(World.IdentityOf(Layouts.Clustering).ClusterId),
            1 => NodeKeys.Stores(node),
            2 => NodeKeys.Start(node, number),
            _ => NodeKeys.Open(node, number),
        };
    }

    private StoreMark Impossible() =>
        _random.Chance(0.5)
            ? new StoreMark(ProposerId.IncarnationMax + 1 + _random.Next(9), 0)
            : new StoreMark(1, StoreMark.SequenceMax + 1 + _random.Next(9));
}
