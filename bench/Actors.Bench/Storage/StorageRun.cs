using System.Globalization;
using Actors.Bench.Against;
using Actors.Bench.Load;
using Actors.Bench.Places;
using Actors.Bench.Results;
using Actors.Bench.Systems;
using Actors.Bench.Systems.Actors;
using static Actors.Bench.Storage.StorageComparison;

namespace Actors.Bench.Storage;

/// <summary>Measures grain state in three silos, a process each. Each round has new silos, and in it all ways take turns, because the
/// machine changes.</summary>
/// <param name="stored">The grains that are activated cold.</param>
/// <param name="layouts">Nodes are compared with databases and under faults, and guests with nodes.</param>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class StorageRun(StoredGrains stored, Layout[] layouts, BenchSettings settings, Progress progress)
    : ComparedRun(StorageComparison.Comparison with { Further = [.. StorageComparison.Comparison.Further, GuestComparison.Comparison] })
{
    private const string Own = StoringGrains.WriteOnce;

    private static readonly string[] s_activated = [Own, StoringGrains.Postgres];
    private static readonly SiloCluster s_silos = new(typeof(StorageRun).Assembly.Location);

    private int _round;

    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        var filled = await stored.FillAsync(s_silos, ActorsHosts.Release, cancellationToken);
        if (layouts.Contains(Layout.Nodes))
            await MeasureNodesAsync(filled, cancellationToken);
        if (layouts.Contains(Layout.Guests))
            await MeasureGuestsAsync(filled, cancellationToken);
        settings.EmptyPlace("silos");
    }

    private async Task MeasureNodesAsync(string filled, CancellationToken cancellationToken)
    {
        var earlier = await EarlierSilosAsync(cancellationToken);
        var filledEarlier = await stored.FillAsync(earlier, Earlier, cancellationToken);
        var disk = await SlowDisk.BuildAsync(settings.EmptyPlace("slow-disk"), cancellationToken);
        var network = Environment.IsPrivilegedProcess ? await DelayedNetwork.OpenAsync(PlaceComparison.Uneven, cancellationToken) : null;
        if (network is null)
            progress.Say("Only root may make networks, so the three places are not measured.");
        await using (await RedisServer.StartAsync(settings.EmptyPlace("redis"), cancellationToken))
        await using (await PostgresServers.StartAsync(settings.EmptyPlace("postgres"), replicates: true, progress, cancellationToken))
            for (_round = 1; _round <= settings.Rounds; _round++)
            {
                await using (var running = await stored.StartAsync(earlier, filledEarlier, cancellationToken))
                {
                    await stored.WarmUpAsync(running, Own, settings.FirstWarmUp / 2);
                    Add(await SiloCluster.OrderAsync(running, stored.Activation(Own)) with { System = Earlier }, Activate);
                }
                var silos = s_silos with { HasRedis = true, HasPostgres = true, Disk = disk };
                await using (var running = await stored.StartAsync(silos, filled, cancellationToken))
                {
                    await CompareAsync(running, cancellationToken);
                    await MeasureFaultsAsync(running, disk);
                }
                if (network is not null)
                    await MeasurePlacesAsync(network, cancellationToken);
            }
        settings.EmptyPlace("redis");
        settings.EmptyPlace("postgres");
    }

    /// <summary>Both layouts begin with the same stores, and get the same orders.</summary>
    private async Task MeasureGuestsAsync(string filled, CancellationToken cancellationToken)
    {
        for (_round = 1; _round <= settings.Rounds; _round++)
            foreach (var layout in Enum.GetValues<Layout>())
            {
                var system = layout == Layout.Guests ? GuestComparison.OnGuests : GuestComparison.OnNodes;
                await using var running = await stored.StartAsync(s_silos with { Layout = layout }, filled, cancellationToken);
                await stored.WarmUpAsync(running, Own, settings.FirstWarmUp / 2);
                await WarmUpAsync(running, Own, GrainCounts[^1], settings.FirstWarmUp / 2);
                foreach (var grains in GrainCounts)
                    await MeasureAsync(Writing(Own, grains), Write);
                await MeasureAsync(stored.Activation(Own), Activate);

                async Task MeasureAsync(SiloOrder order, string workload)
                {
                    var one = await SiloCluster.OrderAsync(running, order with { Processes = running.ProcessIds });
                    Add(one with { System = system }, workload);
                }
            }
    }

    /// <summary>A program runs with the assemblies of an earlier release too, so its silos have the same grains and callers.</summary>
    private async Task<SiloCluster> EarlierSilosAsync(CancellationToken cancellationToken)
    {
        var built = await EarlierBench.BuildAsync(Earlier, settings.Directory, progress, cancellationToken);
        var copy = settings.EmptyPlace("earlier-silo");
        await Tool.RunAsync("cp", ["--recursive", AppContext.BaseDirectory, copy], "cp", "apt-get install coreutils", cancellationToken);
        foreach (var assembly in new FileInfo(built).Directory!.GetFiles("Actors.*.dll").Where(file => file.FullName != built))
            assembly.CopyTo(Path.Combine(copy, assembly.Name), overwrite: true);
        return new SiloCluster(Path.Combine(copy, Path.GetFileName(s_silos.Program)));
    }

    private async Task CompareAsync(RunningSystem running, CancellationToken cancellationToken)
    {
        if (_round == 1)
            await stored.FillPostgresAsync(running, cancellationToken);
        string[] ways = [.. Comparison.Others, Own];
        foreach (var way in ways)
            await WarmUpAsync(running, way, GrainCounts[^1], settings.FirstWarmUp / ways.Length);
        foreach (var way in s_activated)
            await stored.WarmUpAsync(running, way, settings.FirstWarmUp / 4);
        foreach (var grains in GrainCounts)
        foreach (var way in ways)
            Add(await WriteAsync(running, way, grains), Write);
        foreach (var way in s_activated)
            Add(await SiloCluster.OrderAsync(running, stored.Activation(way)), Activate);
    }

    /// <summary>The measurement without a fault lies between the two with one.</summary>
    private async Task MeasureFaultsAsync(RunningSystem running, SlowDisk disk)
    {
        progress.Say($"{await disk.SlowWhileAsync(() => MeasureAsync(Faulty, Slow)):N0} syncs were slow");
        await MeasureAsync(Well, Write);
        running.Kill(SiloCluster.Faulty);
        for (var node = 0; node < SiloCluster.Faulty; node++)
            await SiloCluster.AwaitAsync(running, node, SiloSettings.Count - 1);
        await MeasureAsync(Faulty, Killed);
        await running.RestartAsync(SiloCluster.Faulty);
        await SiloCluster.AwaitAsync(running, SiloCluster.Faulty, SiloSettings.Count);

        async Task MeasureAsync(string system, string workload)
        {
            foreach (var grains in GrainCounts)
                Add(await WriteAsync(running, Own, grains) with { System = system }, workload);
        }
    }

    /// <summary>Each place has one grain and its caller.</summary>
    private async Task MeasurePlacesAsync(DelayedNetwork network, CancellationToken cancellationToken)
    {
        await using var running = await (s_silos with { Network = network }).StartAsync(settings.EmptyPlace("silos"), cancellationToken);
        var places = Enumerable.Range(0, Distances.Places).ToList();
        await Task.WhenAll(places.Select(place => WarmUpAsync(running, Own, GrainCounts[1], settings.FirstWarmUp / 3, place)));
        foreach (var (place, one) in (await Task.WhenAll(places.Select(place => WriteAsync(running, Own, 1, place)))).Index())
            Add(one, PlaceComparison.From(PlaceComparison.Uneven, place));
    }

    private static Task WarmUpAsync(RunningSystem running, string way, int grains, TimeSpan time, int node = 0) =>
        SiloCluster.OrderAsync(running, new SiloOrder.Write(way, grains, new LoadTimes(TimeSpan.Zero, time)), node);

    private Task<Measurement> WriteAsync(RunningSystem running, string way, int grains, int node = 0) =>
        SiloCluster.OrderAsync(running, Writing(way, grains), node);

    /// <summary>The grains are active before the load begins, so half of the usual warm-up is enough.</summary>
    private SiloOrder.Write Writing(string way, int grains) => new(way, grains, settings.Times with { WarmUp = settings.Times.WarmUp / 2 });

    private void Add(Measurement one, string workload)
    {
        Add(one with { Round = _round, Workload = workload });
        var latency = one.P50Ms is null ? "" : FormattableString.Invariant($", p50 {one.P50Ms:0.00} ms, p99 {one.P99Ms:0.00} ms");
        var cpu = one.CpuSPer1000 is null ? "" : FormattableString.Invariant($", CPU {one.CpuSPer1000:0.000} s per 1000");
        progress.Say(
            string.Create(
                CultureInfo.InvariantCulture,
                $"round {_round}/{settings.Rounds}, {one.System}, {workload}, {one.Callers} at a time: {one.OpsS:N0}/s{latency}{cpu}"
            )
        );
    }
}
