using Actors.Bench.Load;
using Actors.Bench.Places;
using Actors.Bench.Results;
using Actors.Bench.Systems;
using static Actors.Bench.Storage.StorageComparison;

namespace Actors.Bench.Storage;

/// <summary>Measures grain state in three silos, a process each. In each round all ways take turns, because the machine changes.</summary>
/// <param name="stored">The grains that are activated cold.</param>
/// <param name="layouts">Nodes are compared with databases and under faults, and guests with nodes.</param>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class StorageRun(StoredGrains stored, Layout[] layouts, BenchSettings settings, Progress progress)
    : SiloRun(
        StorageComparison.Comparison with
        {
            Further = [.. StorageComparison.Comparison.Further, GuestComparison.Comparison],
        },
        settings,
        progress
    )
{
    private const string Own = StoringGrains.WriteOnce;

    private static readonly string[] s_activated = [Own, StoringGrains.Postgres];

    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        var filled = await stored.FillAsync(Silos, cancellationToken);
        if (layouts.Contains(Layout.Nodes))
        {
            await MeasureNodesAsync(filled, cancellationToken);
            await MeasurePlacesAsync(cancellationToken);
        }
        if (layouts.Contains(Layout.Guests))
            await MeasureGuestsAsync(filled, cancellationToken);
        Settings.EmptyPlace("silos");
        Settings.EmptyPlace("silos-apart");
    }

    private async Task MeasureNodesAsync(string filled, CancellationToken cancellationToken)
    {
        var disk = await SlowDisk.BuildAsync(Settings.EmptyPlace("slow-disk"), cancellationToken);
        var silos = Silos with { HasRedis = true, Postgres = [StoringGrains.Replicated, StoringGrains.Postgres], Disk = disk };
        await using (await RedisServer.StartAsync(Settings.EmptyPlace("redis"), cancellationToken))
        await using (await PostgresServers.StartAsync(Settings.EmptyPlace("postgres"), replicates: true, Progress, cancellationToken))
        await using (var running = await stored.StartAsync(silos, filled, cancellationToken))
        {
            await stored.FillPostgresAsync(running, cancellationToken);
            await CompareAsync(running);
            await MeasureFaultsAsync(running, disk);
        }
        Settings.EmptyPlace("redis");
        Settings.EmptyPlace("postgres");
    }

    /// <summary>Both layouts begin with the same stores, run throughout, and take turns at each load. In their first minutes, the
    /// processes compile their code and sweep their stores, which costs a lone caller most of its rate.</summary>
    private async Task MeasureGuestsAsync(string filled, CancellationToken cancellationToken)
    {
        using var network = await OwnNetwork.OpenAsync(cancellationToken);
        await using var nodes = await stored.StartAsync(Silos with { Apart = network }, filled, cancellationToken);
        await using var guests = await stored.StartAsync(Silos with { Layout = Layout.Guests }, filled, cancellationToken);
        RunningSystem[] sides = [nodes, guests];
        foreach (var running in sides)
            await stored.WarmUpAsync(running, Own, Settings.FirstWarmUp / 3);
        foreach (var grains in Enumerable.Reverse(GrainCounts))
        foreach (var running in sides)
            await WarmUpAsync(running, Own, grains, Settings.FirstWarmUp / 4);
        await EachRoundAsync(async () =>
        {
            foreach (var grains in GrainCounts)
                await MeasureAsync(Writing(Own, grains), Write);
        });
        await EachRoundAsync(() => MeasureAsync(stored.Activation(Own, Round), Activate));

        async Task MeasureAsync(SiloOrder order, string workload)
        {
            foreach (var running in InTurn(sides))
            {
                var one = await SiloCluster.OrderAsync(running, order with { Processes = running.ProcessIds });
                Add(one with { System = running == guests ? GuestComparison.OnGuests : GuestComparison.OnNodes }, workload);
            }
        }
    }

    private async Task CompareAsync(RunningSystem running)
    {
        string[] ways = [.. Comparison.Others, Own];
        foreach (var way in s_activated)
            await stored.WarmUpAsync(running, way, Settings.FirstWarmUp / 4);
        foreach (var way in ways)
            await WarmUpAsync(running, way, GrainCounts[^1], Settings.FirstWarmUp / ways.Length);
        await EachRoundAsync(async () =>
        {
            foreach (var grains in GrainCounts)
            foreach (var way in InTurn(ways))
                Add(await WriteAsync(running, way, grains), Write);
        });
        // After the writes, which would otherwise meet more active grains in each round.
        await EachRoundAsync(async () =>
        {
            foreach (var way in InTurn(s_activated))
                Add(await SiloCluster.OrderAsync(running, stored.Activation(way, Round)), Activate);
        });
    }

    /// <summary>The rounds without a fault take turns with those of the slow disk. Those after the kill follow them.</summary>
    private async Task MeasureFaultsAsync(RunningSystem running, SlowDisk disk)
    {
        await EachRoundAsync(async () =>
        {
            foreach (var system in InTurn([Faulty, Well]))
                if (system == Well)
                    await MeasureAsync(Well, Write);
                else
                    Progress.Say($"{await disk.SlowWhileAsync(() => MeasureAsync(Faulty, Slow)):N0} syncs were slow");
        });
        running.Kill(SiloCluster.Faulty);
        for (var node = 0; node < SiloCluster.Faulty; node++)
            await SiloCluster.AwaitAsync(running, node, SiloSettings.Count - 1);
        await EachRoundAsync(() => MeasureAsync(Faulty, Killed));

        async Task MeasureAsync(string system, string workload)
        {
            foreach (var grains in GrainCounts)
                Add(await WriteAsync(running, Own, grains) with { System = system }, workload);
        }
    }

    /// <summary>Each place has one grain and its caller.</summary>
    private async Task MeasurePlacesAsync(CancellationToken cancellationToken)
    {
        if (!Environment.IsPrivilegedProcess)
        {
            Progress.Say("Only root may make networks, so the three places are not measured.");
            return;
        }
        var silos = Silos with { Network = await DelayedNetwork.OpenAsync(PlaceComparison.Uneven, cancellationToken) };
        await using var running = await silos.StartAsync(Settings.EmptyPlace("silos"), cancellationToken);
        var places = Enumerable.Range(0, Distances.Places).ToList();
        await Task.WhenAll(places.Select(place => WarmUpAsync(running, Own, GrainCounts[1], Settings.FirstWarmUp / 3, place)));
        await EachRoundAsync(async () =>
        {
            foreach (var (place, one) in (await Task.WhenAll(places.Select(place => WriteAsync(running, Own, 1, place)))).Index())
                Add(one, PlaceComparison.From(PlaceComparison.Uneven, place));
        });
    }

    private static Task WarmUpAsync(RunningSystem running, string way, int grains, TimeSpan time, int node = 0) =>
        SiloCluster.OrderAsync(running, new SiloOrder.Write(way, grains, new LoadTimes(TimeSpan.Zero, time)), node);

    private Task<Measurement> WriteAsync(RunningSystem running, string way, int grains, int node = 0) =>
        SiloCluster.OrderAsync(running, Writing(way, grains), node);

    /// <summary>The grains are active before the load begins, so half of the usual warm-up is enough.</summary>
    private SiloOrder.Write Writing(string way, int grains) => new(way, grains, Settings.Times with { WarmUp = Settings.Times.WarmUp / 2 });
}
