using Actors.Protocol.Register;

namespace Actors.Simulation.Worlds;

/// <summary>
/// The calls after everything has healed, and their expected results: every node that has forgotten nothing votes, every register gets a
/// value, every open call is answered, all nodes and clients return the same, and every silo finds the latest table version.
/// </summary>
internal sealed class Healing(World world, Workload workload)
{
    private static readonly TimeSpan Within = TimeSpan.FromSeconds(15);

    // An operation that began before the healing may still end with "no quorum" for all callers that have joined it.
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(3);

    // Nodes may have to be replaced one after the other, and each time takes a dozen round trips. A move to zones has many more epochs.
    private readonly TimeSpan _toVote = (Within + 50 * world.Plan.Latency) * (world.Plan.Zones is null ? 1 : 4);
    private readonly SeededRandom _random = world.Plan.Stream("healing");
    private readonly HashSet<Call> _expected = [];
    private TimeSpan _begin = TimeSpan.MaxValue / 2;
    private Configuration? _beganIn;

    /// <summary>Runs the world until all calls are answered, or until too much time has passed.</summary>
    public void Run()
    {
        world.RunUntil(world.Now + _toVote, () => !Moves && world.Nodes.All(Votes));
        foreach (var node in world.Nodes.Where(node => !Votes(node)))
            world.Report(
                "Convergence",
                $"{node.Name} does not vote {_toVote.TotalSeconds:F0} s after everything had healed: {node.NotVotingReason}"
            );
        if (Moves)
            world.Report("Convergence", $"a change is not over {_toVote.TotalSeconds:F0} s after everything had healed");
        (_begin, _beganIn) = (world.Now, world.Changes.Latest);
        foreach (var key in workload.Keys)
            world.Events.After(_random.Between(TimeSpan.Zero, Grace), () =>
                Expect(NewCall(CallKind.Propose, key, workload.NewProposal(key, _random)), AnyNode())
            );
        world.RunUntil(_begin + Grace);
        world.RunUntil(_begin + Within, () => workload.Idle);
        Missing();
        foreach (var key in workload.Keys)
        foreach (var machine in world.Nodes.Concat<Machine>(world.Clients))
            Expect(NewCall(CallKind.Read, key, null), machine);
        world.RunUntil(world.Now + Within, () => workload.Idle && world.Silos.All(silo => silo.HasLooked));
        Missing();
        if (!world.Silos.All(silo => silo.HasLooked))
            world.Report(
                "Convergence",
                $"a silo does not find the latest table version within {Within.TotalSeconds:F0} s after everything had healed"
            );
    }

    /// <summary>A call ended without an answer. After the healing this must not happen.</summary>
    public void OnUnanswered(Call call, Outcome? outcome)
    {
        if (!_expected.Contains(call) && call.Kind != CallKind.Wait)
            return;
        // A slow cluster may decide a change only now. The node that it adds starts again, and its callers lose their connections.
        if (world.Now < _begin + Grace || (outcome is null && world.Changes.Latest != _beganIn))
            Expect(workload.Again(call), AnyNode());
        else
            world.Monitor.OnConverged($"{call}", outcome, Within);
    }

    /// <summary>A call was answered. Checks that it was quick enough.</summary>
    public void OnAnswered(Call call, Outcome outcome)
    {
        if (_expected.Contains(call))
            world.Monitor.OnConverged($"{call}", outcome, Within);
    }

    private bool Moves => world.Plan.Zones is not null && world.Changes.Moves.AreUnderWay;

    private bool Votes(SimulatedNode node) => node.Votes || world.Forgetting.Forgot(node);

    private Call NewCall(CallKind kind, RegisterKey key, Proposal? own) => new(workload, kind, key, own, Within) { Random = _random };

    private void Expect(Call call, Machine machine)
    {
        _expected.Add(call);
        workload.Send(call, machine);
    }

    private void Missing()
    {
        foreach (var call in workload.Waiting.ToArray())
            world.Monitor.OnConverged($"{call}", null, Within);
    }

    private SimulatedNode AnyNode() => world.Nodes[_random.Next(world.Nodes.Count)];
}
