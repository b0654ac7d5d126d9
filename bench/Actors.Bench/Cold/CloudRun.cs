using Actors.Bench.Against;
using Actors.Bench.Results;
using Actors.Bench.Storage;
using Actors.Bench.Systems;
using static Actors.Bench.Cold.CloudComparison;
using static Actors.Bench.Storage.StoringGrains;

namespace Actors.Bench.Cold;

/// <summary>Measures grains whose states are on a <see cref="CloudDisk"/>. The two builds need the same ports, so one follows the
/// other.</summary>
/// <param name="states">How many states are stored.</param>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class CloudRun(int states, BenchSettings settings, Progress progress)
    : SiloRun(CloudComparison.Comparison, settings, progress)
{
    private readonly ColdStates _filler = new(states);

    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        var earlier = await EarlierBench.BuildAsync(Earlier, Settings.Directory, Progress, cancellationToken);
        var disk = await CloudDisk.BuildAsync(Settings.EmptyPlace("disk"), cancellationToken);
        await using (
            await PostgresServers.StartAsync(Settings.EmptyPlace("postgres"), replicates: true, Progress, cancellationToken, disk.Under)
        )
        {
            await PostgresServers.FillAsync(_filler, states, cancellationToken, isReplicated: true);
            await MeasureAsync(Silos with { Postgres = [Replicated] }, disk, [WriteOnce, Replicated], cancellationToken);
        }
        Settings.EmptyPlace("postgres");
        await MeasureAsync(new SiloCluster(earlier), disk, [Earlier], cancellationToken);
        Settings.EmptyPlace("silos");
    }

    private async Task MeasureAsync(SiloCluster silos, CloudDisk disk, string[] systems, CancellationToken cancellationToken)
    {
        var directory = Settings.EmptyPlace("silos");
        await silos.FillAsync(directory, _filler, cancellationToken);
        await using var running = await (silos with { Cloud = disk, Sweeps = false }).StartAsync(directory, cancellationToken);
        foreach (var system in systems)
            await SiloCluster.OrderAsync(running, Order(system) with { Times = new(TimeSpan.Zero, Settings.FirstWarmUp) });
        await EachRoundAsync(async () =>
        {
            foreach (var system in systems)
                await (system == Replicated ? ActivateAsync(running, disk, system, Activate) : MeasureNodesAsync(running, disk, system));
        });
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
