using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using Actors.Simulation.Checkers;

namespace Actors.Simulation.Worlds;

/// <summary>The configurations that the nodes of a world decide, each in a register of the one before it, by the product's rules.</summary>
internal sealed class Configurations
{
    /// <summary>Where all nodes are. Nothing uses it.</summary>
    public const string Address = "there:1";

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);

    private readonly World _world;
    private readonly SeededRandom _random;
    private readonly ClusterMembers _members;
    private readonly List<Configuration> _decided;
    private long _proposed;

    /// <param name="world">Its world.</param>
    /// <param name="first">What the cluster is set up with.</param>
    public Configurations(World world, ClusterLayout first)
    {
        (_world, _random) = (world, world.Plan.Stream("configurations"));
        _members = new ClusterMembers(
            first.Nodes.ToDictionary(node => node, _ => Address),
            new Dictionary<string, int> { [StoreIds.Clustering] = first.Quorums.Acceptors, [StoreIds.Registers] = first.Quorums.Acceptors }
        );
        var decided = ClusterConfiguration.First with { Colocates = world.Plan.Colocates };
        if (world.Plan.Zones is { AreDecided: true, AreFixed: false } zones)
            decided = decided with { Members = _members with { Zones = zones.Of(first.Nodes) } };
        _decided = [new Configuration(decided, LayoutOf(decided, first), null, Before: null)];
        if (world.Plan.Clustered)
            Add(ClusterConfiguration.Serving);
    }

    /// <summary>All that a node has learned, by their epochs.</summary>
    public IReadOnlyList<Configuration> All => _decided;

    public Configuration First => _decided[0];

    /// <summary>The latest one. Where nodes bind anything, it is the one in which they begin to serve.</summary>
    public Configuration Latest => _decided[^1];

    /// <summary>The configuration of an epoch.</summary>
    public Configuration Of(long epoch) => _decided[(int)epoch];

    /// <summary>Whether a configuration was proposed that may be decided, although no node has learned it yet.</summary>
    public bool IsDeciding => _proposed > Latest.Epoch;

    /// <summary>The nodes of a configuration.</summary>
    public ClusterMembers MembersOf(Configuration configuration) => configuration.Decided.Members ?? _members;

    /// <summary>A node waits for the register that decides what comes after a configuration: the node that had it decided may have crashed
    /// before it told any other.</summary>
    public void Watch(SimulatedNode node, long epoch)
    {
        var key = NodeKeys.Configuration(epoch + 1);
        node.ForIdentity!.Wait(
            new Asked(outcome =>
            {
                if (outcome.Proposal is not { } holds)
                    return;
                var next = Learn(key, holds);
                node.After(TimeSpan.Zero, () => node.Hear(next));
                node.After(TimeSpan.Zero, () => Watch(node, Math.Max(next.Epoch, node.Present.Epoch)));
            }),
            key
        );
    }

    /// <summary>Has a node read the registers that show that its present configuration is settled, and goes on if all do.</summary>
    /// <param name="driver">The node.</param>
    /// <param name="replaced">See <see cref="ClusterConfiguration.ProofsOf"/>.</param>
    /// <param name="then">What it does then.</param>
    public void WhenSettled(SimulatedNode driver, IEnumerable<string> replaced, Action then)
    {
        var decided = driver.Present.Decided;
        var proofs = _world.Boundary.IsSettled(true, false) ? [] : decided.ProofsOf(decided.HeirsOf(First.Layout), replaced);
        WhenDecided(driver, proofs.Select(proof => proof.Key), then);
    }

    /// <summary>Has a node read some registers, and goes on if all are decided while it stays in its configuration.</summary>
    public void WhenDecided(SimulatedNode driver, IEnumerable<RegisterKey> keys, Action then)
    {
        var (present, proofs) = (driver.Present, new Queue<RegisterKey>(keys));
        driver.After(Step(), Next);

        void Next()
        {
            if (driver.Present != present)
                return;
            if (proofs.TryDequeue(out var proof))
                driver.ForIdentity!.Read(
                    new Asked(outcome =>
                    {
                        if (outcome.Proposal is not { } shown)
                            return;
                        _world.Monitor.OnLearned(proof, shown);
                        driver.After(TimeSpan.Zero, Next);
                    }),
                    proof,
                    Patience
                );
            else
                then();
        }
    }

    /// <summary>A node has the acceptors of its configuration decide the next one, and tells the others.</summary>
    public void Decide(SimulatedNode driver, ClusterConfiguration next)
    {
        var own = _world.Boundary.Proposes(next).Proposal;
        var key = NodeKeys.Configuration(next.Epoch);
        _proposed = Math.Max(_proposed, next.Epoch);
        _world.Monitor.OnProposed(key, own);
        driver.ForIdentity!.Propose(
            new Asked(outcome =>
            {
                if (outcome.Proposal is not { } winner)
                    return;
                var decided = Learn(key, _world.Boundary.Follows(own, winner));
                driver.After(Step(), () =>
                {
                    foreach (var other in _world.Nodes)
                        _world.Send(driver, other, () => other.WhenAwake(() => other.Hear(decided)));
                });
            }),
            key,
            own,
            Patience
        );
    }

    /// <summary>A node has learned which configuration an epoch has.</summary>
    private Configuration Learn(RegisterKey key, Proposal holds)
    {
        _world.Monitor.OnLearned(key, holds);
        var decided = ClusterConfiguration.Decode(holds.Value);
        if (decided.Epoch == _decided.Count)
            Add(decided);
        else if (Of(decided.Epoch).Decided.Proposal != holds)
            _world.Report("Configuration", $"epoch {decided.Epoch} has two configurations");
        return Of(decided.Epoch);
    }

    private void Add(ClusterConfiguration decided)
    {
        var change = decided.SuccessionOf(_world.Plan.Store, First.Layout)!;
        var succession = new Succession(
            _world.Boundary.Places(change.Before),
            _world.Boundary.Places(change.Present),
            [.. decided.Replaced]
        );
        _decided.Add(new Configuration(decided, LayoutOf(decided, First.Layout), succession, Latest));
        if (_world.Plan.Zones is not { AreFixed: false })
            return;
        if (Latest.Kind is { } kind)
            _world.Count(kind);
        if (PlacementChecker.Check(Latest) is { } problem)
            _world.Report("Placement", problem);
    }

    private ClusterLayout LayoutOf(ClusterConfiguration decided, ClusterLayout first)
    {
        var layout = decided.LayoutOf(_world.Plan.Store, first);
        // A sabotage has nodes believe in other ones.
        var quorums = layout.Quorums.Remaining is null ? _world.Boundary.Quorums(layout.Quorums.Acceptors) : layout.Quorums;
        return _world.Boundary.Places(
            new ClusterLayout(layout.Nodes, quorums, layout.Epoch, zones: layout.Zones, colocates: layout.Colocates)
        );
    }

    private TimeSpan Step() => _world.Plan.Latency * (2 * _random.NextDouble());
}

/// <summary>A node that has asked about a register by itself, for no caller.</summary>
/// <param name="then">What it does with the outcome.</param>
internal sealed class Asked(Action<Outcome> then) : Caller
{
    public override void Complete(Outcome outcome) => then(outcome);
}
