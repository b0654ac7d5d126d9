using System.Diagnostics;
using Actors.Bench.Against;
using Actors.Bench.Load;
using Actors.Bench.Results;
using Actors.Bench.Storage;
using Actors.Bench.Systems;
using static Actors.Bench.Cold.CloudComparison;
using static Actors.Bench.Storage.StoringGrains;

namespace Actors.Bench.Cold;

/// <summary>Measures grains whose states are on a <see cref="CloudDisk"/>. The silos of both builds run throughout, and take
/// turns.</summary>
/// <param name="states">How many states are stored.</param>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class CloudRun(int states, BenchSettings settings, Progress progress)
    : SiloRun(CloudComparison.Comparison, settings, progress)
{
    /// <summary>This allows for the scrub, which takes a fifth of a core for many minutes.</summary>
    private const double IdleCoresMax = 0.3;

    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        var earlier = new SiloCluster(await EarlierBench.BuildAsync(Earlier, Settings.Directory, Progress, cancellationToken));
        var (disk, filler) = (await CloudDisk.BuildAsync(Settings.EmptyPlace("disk"), cancellationToken), new ColdStates(states));
        var (own, other) = (Settings.EmptyPlace("silos"), Settings.EmptyPlace("earlier"));
        await earlier.FillAsync(other, filler, cancellationToken);
        await Silos.FillAsync(own, filler, cancellationToken);
        using var network = await OwnNetwork.OpenAsync(cancellationToken);
        await using (
            await PostgresServers.StartAsync(Settings.EmptyPlace("postgres"), replicates: true, Progress, cancellationToken, disk.Under)
        )
        await using (var old = await StartAsync(earlier with { Apart = network }, other))
        await using (var now = await StartAsync(Silos with { Postgres = [Replicated] }, own))
        {
            await PostgresServers.FillAsync(filler, states, cancellationToken, isReplicated: true);
            await CompareAsync([(WriteOnce, now), (Replicated, now), (Earlier, old)], disk, cancellationToken);
        }
        foreach (var place in (string[])["postgres", "earlier", "silos"])
            Settings.EmptyPlace(place);

        Task<RunningSystem> StartAsync(SiloCluster silos, string directory) =>
            (silos with { Cloud = disk, Sweeps = false }).StartAsync(directory, cancellationToken);
    }

    private async Task CompareAsync((string Name, RunningSystem Silos)[] systems, CloudDisk disk, CancellationToken cancellationToken)
    {
        foreach (var (name, silos) in systems)
            await disk.SlowWhileAsync(() => SiloCluster.OrderAsync(silos, Order(name) with { Times = new(default, Settings.FirstWarmUp) }));
        foreach (var silos in systems.Select(system => system.Silos).Distinct())
            await AwaitIdleAsync(silos, cancellationToken);
        await EachRoundAsync(async () =>
        {
            foreach (var (name, silos) in systems)
                await (name == Replicated ? ActivateAsync(silos, disk, name, Activate) : MeasureNodesAsync(silos, disk, name));
        });
    }

    /// <summary>After a start, nodes compare, sweep and compact their stores. That would take the cores of both builds.</summary>
    private async Task AwaitIdleAsync(RunningSystem silos, CancellationToken cancellationToken)
    {
        var window = TimeSpan.FromSeconds(10);
        var started = Stopwatch.GetTimestamp();
        for (var cores = 1.0; cores > IdleCoresMax; )
        {
            if (Stopwatch.GetElapsedTime(started) > TimeSpan.FromHours(1))
                throw new BenchException("The silos are still busy an hour after their start, without callers.");
            var cpu = new CpuMeter(silos.ProcessIds);
            await Task.Delay(window, cancellationToken);
            cores = cpu.Read().Servers / window;
            Progress.Say(FormattableString.Invariant($"without callers, the silos use {cores:0.00} cores"));
        }
    }

    private async Task MeasureNodesAsync(RunningSystem running, CloudDisk disk, string system)
    {
        var (alone, _, _, _) = await disk.SlowWhileAsync(() =>
            SiloCluster.OrderAsync(running, new SiloOrder.Write(WriteOnce, 1, Settings.Times))
        );
        Add(alone with { System = system }, Alone);
        await ActivateAsync(running, disk, system, Activate);
        await disk.SlowWhileAsync(async () =>
        {
            // In another silo, and within the activations: a moment without them would have more writes than all the rest.
            var margin = TimeSpan.FromSeconds(2);
            var load = SiloCluster.OrderAsync(running, Order(system) with { Times = new(2 * margin, Settings.Times.Window) });
            var write = new SiloOrder.Write(WriteOnce, 1, new(margin / 2, Settings.Times.Window));
            Add((await SiloCluster.OrderAsync(running, write, node: 1)) with { System = system }, Beside);
            return await load;
        });
        // The callers of 0.6 know no such order.
        if (system != Earlier)
            await ActivateAsync(running, disk, system, Absent);
    }

    private async Task ActivateAsync(RunningSystem running, CloudDisk disk, string system, string load)
    {
        var order = Order(system) with { AreAbsent = load == Absent };
        var (one, reads, requestReads, waiting) = await disk.SlowWhileAsync(() => SiloCluster.OrderAsync(running, order));
        if (reads == 0 && load == Activate)
            throw new BenchException($"The disk has delayed no read of {system}. Store more states than its cache holds.");
        Add((system == Replicated ? one : WithReads(one, requestReads, waiting)) with { System = system }, load);
    }

    /// <summary>Each caller ends one more call after the window.</summary>
    private Measurement WithReads(Measurement one, long reads, double waiting) =>
        one with
        {
            Blocks = reads / ((one.OpsS * Settings.Times.Window.TotalSeconds) + Callers) / SiloSettings.Count,
            WaitPercent = 100 * waiting / SiloSettings.Count,
        };

    private SiloOrder.Scatter Order(string system) =>
        new(system == Replicated ? Replicated : WriteOnce, Callers, new(TimeSpan.Zero, Settings.Times.Window), states, Writes: false);
}
