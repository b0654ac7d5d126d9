using Actors.Bench.Load;
using Actors.Bench.Results;
using Actors.Bench.Systems;

namespace Actors.Bench;

/// <summary>Starts all systems, and measures them in turns, load by load. The servers stay for all rounds: new ones compile their code for
/// minutes, and would differ from round to round by how far they have come.</summary>
/// <param name="settings">What and how.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class BenchRun(BenchSettings settings, Progress progress) : ComparedRun(SystemComparison.Comparison)
{
    private const int WarmUpCallers = 64;

    private readonly List<Contender> _contenders = [];

    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        var systems = settings.Systems.Where(system => settings.Cases.Any(load => system.Workloads.Contains(load.Workload))).ToList();
        foreach (var system in systems)
            progress.Say($"{system.Name}: {await system.VersionAsync(cancellationToken)}");
        try
        {
            foreach (var system in systems)
                await StartAsync(system, cancellationToken);
            // A kill comes after all other rounds, because it brings a new server.
            foreach (var loads in settings.Cases.GroupBy(load => load.Workload == Workload.Failover))
                for (var round = 0; round < settings.Rounds; round++)
                    foreach (var load in loads)
                    foreach (var contender in TurnsOf(load, round))
                        await MeasureAsync(contender, load, round);
        }
        finally
        {
            await Task.WhenAll(_contenders.Select(contender => contender.EndAsync()));
        }
        foreach (var system in systems)
            settings.EmptyPlace(system.Name);
    }

    private static Workload WarmUp(LoadCase load) =>
        load.Workload switch
        {
            Workload.Put or Workload.PutOne => Workload.Put,
            Workload.Append or Workload.Append64 or Workload.Execute => Workload.Append,
            Workload.Race => Workload.Race,
            _ => Workload.Decide,
        };

    /// <summary>Every other round goes backwards, because a system's flushes and snapshots may reach into the next one's turn.</summary>
    private IEnumerable<Contender> TurnsOf(LoadCase load, int round) =>
        Rounds.InTurn(round + 1, _contenders).Where(each => each.System.Workloads.Contains(load.Workload));

    private async Task StartAsync(IMeasuredSystem system, CancellationToken cancellationToken)
    {
        var contender = new Contender(system, await RunningSystem.StartAsync(system, settings.EmptyPlace(system.Name), cancellationToken));
        _contenders.Add(contender);
        await contender.ConnectAsync();
        progress.Say($"{system.Name}: processes {string.Join(", ", contender.Running.ProcessIds)} answer");
    }

    private async Task MeasureAsync(Contender contender, LoadCase load, int round)
    {
        var (system, running) = (contender.System, contender.Running);
        if (contender.Warm.Add(WarmUp(load)))
            await WarmUpAsync(contender, load, system.Compiles ? settings.FirstWarmUp : settings.Times.WarmUp);
        var kills = load.Workload == Workload.Failover;
        var victim = kills ? await running.GuardAsync(token => system.PickVictimAsync(round, token)) : default;
        var result = await contender.RunAsync(load, kills ? settings.FailoverTimes : settings.Times, victim);
        Add(
            Measurement.Of(round, system.Name, load.Workload.ToString().ToLowerInvariant(), load.Callers, result) with
            {
                GapMs = kills ? result.LongestGap?.TotalMilliseconds : null,
            }
        );
        progress.Say($"round {round + 1}/{settings.Rounds}, {system.Name}, {load}: {Progress.Describe(result)}");
        if (!kills || round + 1 == settings.Rounds)
            return;
        await running.RestartAsync(victim);
        await contender.ConnectAsync();
        await WarmUpAsync(contender, load, system.Compiles ? settings.FirstWarmUp / 6 : settings.Times.WarmUp);
    }

    private static Task WarmUpAsync(Contender contender, LoadCase load, TimeSpan time) =>
        contender.RunAsync(new(WarmUp(load), WarmUpCallers), new(TimeSpan.Zero, time), victim: default);

    /// <summary>The running servers of a system, and their client.</summary>
    private sealed class Contender(IMeasuredSystem system, RunningSystem running)
    {
        private readonly Driver _driver = new(running);
        private IMeasuredClient? _client;

        public IMeasuredSystem System => system;

        public RunningSystem Running => running;

        /// <summary>The loads with which it has warmed up.</summary>
        public HashSet<Workload> Warm { get; } = [];

        /// <summary>Takes a new client, which all servers have answered.</summary>
        public async Task ConnectAsync()
        {
            await DisconnectAsync();
            _client = await running.ConnectAsync<IMeasuredClient>();
        }

        public Task<LoadResult> RunAsync(LoadCase load, LoadTimes times, int victim) => _driver.RunAsync(_client!, load, times, victim);

        public async Task EndAsync()
        {
            await using (running)
                await DisconnectAsync();
        }

        private ValueTask DisconnectAsync() => Interlocked.Exchange(ref _client, null)?.DisposeAsync() ?? default;
    }
}
