using Actors.GrainState.Purges;
using Actors.GrainState.Versions;
using Actors.Log;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Purges;

/// <summary>
/// States that are written, cleared, purged and written again, by several activations and collectors at once, which are the product's.
/// After the healing, a cleared state must leave no row on any node, and the activation that has cleared it must be able to write.
/// </summary>
internal sealed class PurgeWorkload
{
    private static readonly TimeSpan Within = TimeSpan.FromSeconds(30);

    private readonly World _world;
    private readonly Workload _workload;
    private readonly SeededRandom _random;
    private readonly GrainStateId[] _states;
    private readonly Dictionary<string, byte[]?> _etags = [];
    private readonly List<(ProposerHost Host, Task Work)> _running = [];
    private readonly Dictionary<SimulatedNode, TimeSpan> _lagsUntil = [];
    private int _numbers;

    public PurgeWorkload(World world, Workload workload)
    {
        (_world, _workload, _random, Ledger) = (world, workload, world.Plan.Stream("purges"), new Ledger(world));
        Haste = PurgeList.Interval / _random.Spread(world.Plan.FaultsEnd / 200, world.Plan.FaultsEnd / 30);
        ClearsAbsent = world.Plan.Stream("clears of absent states").Chance(0.4);
        // A long key has a hash for a name, and a second log for the key.
        string[] keys = ["a", "b", new('c', GrainLogNames.LengthMax)];
        _states = [.. keys.Take(_random.Next(1, 4)).Select(key => new GrainStateId(GrainId.Create("g", key), "s", "d"))];
        Logs = [.. _states.Select(GrainLogNames.Of)];
        foreach (var state in _states)
            for (var activations = _random.Next(1, 4); activations > 0; activations--)
                Keep(() => _workload.Anybody(_random), host => NewActivation(host, state, isPatient: _random.Chance(0.5)).RunAsync());
        for (var collectors = _random.Chance(0.6) ? 1 : _random.Next(2, 4); collectors > 0; collectors--)
            Keep(() => _random.Pick(world.Nodes), CollectAsync);
        _ = new StoreAudit(world, this);
    }

    public Ledger Ledger { get; }

    /// <summary>The logs of the states.</summary>
    public IReadOnlyList<string> Logs { get; }

    /// <summary>The rate of the collectors' clocks, at which a world has many generations.</summary>
    public double Haste { get; }

    /// <summary>Whether activations also clear states that they know as absent, and first writes often reach only one node.</summary>
    public bool ClearsAbsent { get; }

    public int NextNumber() => ++_numbers;

    /// <summary>Whether a batch for a node is lost: with a write that is made to fail, or because it has a list. So now and then a
    /// node that votes lags for long.</summary>
    public bool Loses(SimulatedNode node, IReadOnlyList<RegisterMessage> batch)
    {
        if (!_world.Healed && batch.Any(message => Ledger.Misses(node, message.Message)))
            return true;
        if (_world.Healed || !batch.Any(message => message.Message is Learn && PurgeList.GenerationOf(message.Key) is not null))
            return false;
        if (_lagsUntil.GetValueOrDefault(node) <= _world.Now && _random.Chance(0.02))
            _lagsUntil[node] = _world.Now + _random.Between(TimeSpan.Zero, _world.Plan.FaultsEnd / 5);
        return _lagsUntil.GetValueOrDefault(node) > _world.Now;
    }

    /// <summary>A caller is given the ETag of a state.</summary>
    public void OnETag(string? etag, byte[]? state)
    {
        if (etag is not null && !_etags.TryAdd(etag, state) && _etags[etag] != state)
            _world.Report("Winner", "two states have one ETag");
    }

    /// <summary>Everything has healed.</summary>
    public void Finish()
    {
        _world.Counts["purges"] = Ledger.Purges;
        Await("a call on a state does not end", () => _running.All(each => !each.Host.Alive || each.Work.IsCompleted));
        var node = _world.Nodes.First(node => node.Up && node.Layout.IndexOf(node.Name) >= 0 && !_world.Forgetting.Forgot(node));
        var last = Start(() => EraseAsync(node.Proposers[0]));
        Await("a state is not erased and written again", () => last.IsCompleted);
        foreach (var log in Logs)
            Ledger.CheckOrder(log);
    }

    /// <summary>Activates each state on a node, and writes a dozen versions. No call may fail.</summary>
    public Task UseAsync(SimulatedNode node) =>
        Start(async () =>
        {
            foreach (var activation in _states.Select(state => NewActivation(node.Proposers[0], state, isPatient: false)))
            {
                await activation.ReadAsync();
                for (var version = 0; version < 12; version++)
                    await activation.ChangeAsync(clears: false);
            }
        });

    private void Await(string problem, Func<bool> isDone)
    {
        _world.RunUntil(_world.Now + Within, isDone);
        if (!isDone() && _world.Violations.Count == 0)
            _world.Report("Convergence", $"{problem} within {Within.TotalSeconds:F0} s after everything had healed");
    }

    private async Task EraseAsync(ProposerHost host)
    {
        Activation[] activations = [.. _states.Select(state => NewActivation(host, state, isPatient: true))];
        foreach (var activation in activations)
        {
            await activation.TakeOverAsync();
            await activation.ChangeAsync(clears: true);
        }
        // Purges wait for a node that has forgotten, until it is replaced.
        if (_world.Nodes.Any(_world.Forgetting.Forgot))
            return;
        await NewCollector(host, TimeSpan.FromDays(1), haste: 1).TakeAsync(Logs, isLast: true, CancellationToken.None);
        foreach (var name in ((SimulatedNode)host.Node).Layout.Nodes)
        foreach (var (key, _) in _world.Find(name)!.Disk.Backup().States.Where(row => PurgeList.LogOf(row.Key) is not null))
            _world.Report("Erasure", $"{name} has {key} after the purge");
        foreach (var activation in activations)
        {
            await activation.ChangeAsync(clears: false);
            await activation.ReadAsync();
        }
    }

    /// <summary>Keeps some work running while there are faults: after a crash, it begins again on any machine.</summary>
    private void Keep(Func<Machine> pick, Func<ProposerHost, Task> work, ProposerHost? host = null) =>
        _world.Events.After(_random.Between(TimeSpan.Zero, _world.Plan.FaultsEnd / 20), () =>
        {
            if (_world.Healed)
                return;
            if (host is not { Alive: true } && pick() is { Serves: true } machine)
            {
                var next = host = _random.Pick(machine.Proposers);
                _running.Add((next, Start(() => work(next))));
            }
            Keep(pick, work, host);
        });

    private async Task Start(Func<Task> work)
    {
        try
        {
            await work();
        }
        catch (Exception exception)
        {
            _world.Report("Invariant", $"{exception.GetType().Name}: {exception.Message}");
        }
    }

    private Activation NewActivation(ProposerHost host, GrainStateId state, bool isPatient) =>
        new(_world, this, host, state, new SeededRandom(_random.NextInt64(), "activation"), isPatient);

    private async Task CollectAsync(ProposerHost host)
    {
        var collector = NewCollector(host, TimeSpan.Zero, Haste);
        while (!_world.Healed)
        {
            try
            {
                if (Logs.Any(Ledger.IsCleared))
                    await collector.TakeAsync(Logs, isLast: true, CancellationToken.None);
            }
            catch (Exception exception) when (exception is PurgeWaitsException or RegisterException)
            {
                _world.Count("purges that wait");
            }
            await Task.Delay(PurgeList.Interval, new MachineTime(host.Node, Haste));
        }
    }

    private PurgeCollector NewCollector(ProposerHost host, TimeSpan timeout, double haste)
    {
        var (registers, time) = (new HostRegisters(_world, Ledger, host, _random), new MachineTime(host.Node, haste));
        return new(new GrainLogs(() => registers, timeout, time), _ => AskGenerationsAsync((SimulatedNode)host.Node), time);
    }

    private Task<IReadOnlyDictionary<string, long?>> AskGenerationsAsync(SimulatedNode node)
    {
        var (layout, answer) = (node.Layout, new TaskCompletionSource<IReadOnlyDictionary<string, long?>>());
        var generations = layout.Nodes.ToDictionary(name => name, _ => (long?)null);
        foreach (var name in layout.Nodes)
            _world.Ask(node, name, other =>
                other.Acceptors!.Ask(layout.Epoch, new(new RegisterKey("any"), new ReadGeneration())) is OtherGeneration reply
                    ? () => OnReply(name, reply.Generation)
                    : null
            );
        node.After(TimeSpan.FromMilliseconds(5) + (8 * _world.Plan.Latency), End);
        return answer.Task;

        void OnReply(string name, long generation)
        {
            generations[name] = generation;
            if (!generations.ContainsValue(null))
                node.After(TimeSpan.Zero, End);
        }

        void End() => answer.TrySetResult(_world.Boundary.OnGenerations(new Dictionary<string, long?>(generations)));
    }
}
