using Actors.Bench.Load;
using Actors.Bench.Storage;
using Actors.Bench.Systems;
using Actors.Bench.Systems.Actors;
using static Actors.Bench.Cold.ColdComparison;

namespace Actors.Bench.Cold;

/// <summary>Measures grains whose states are on the disk: each node, and PostgreSQL, has a quarter of our store as its memory.</summary>
/// <param name="states">How many states are stored.</param>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class ColdRun(int states, BenchSettings settings, Progress progress)
    : SiloRun(ColdComparison.Comparison, settings, progress)
{
    private const long MiB = 1024 * 1024;

    /// <summary>A silo needs about half of it, however small its store is.</summary>
    private const long LimitMin = 768 * MiB;

    private static readonly string[] s_ways = [StoringGrains.Postgres, StoringGrains.WriteOnce];

    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        var (directory, filler) = (Settings.EmptyPlace("silos"), new ColdStates(states));
        await Silos.FillAsync(directory, filler, cancellationToken);
        await MemoryLimit.EvictAsync(directory, cancellationToken);
        var store = await Disk.UsedAsync(Path.Combine(directory, ActorsHosts.NameOf(0)));
        var bytes = Math.Max(LimitMin, store / 4);
        Progress.Say($"Each node has {store / MiB:N0} MiB on its disk, and {bytes / MiB:N0} MiB of memory");
        using (var limit = new MemoryLimit(bytes))
        await using (
            await PostgresServers.StartAsync(Settings.EmptyPlace("postgres"), replicates: false, Progress, cancellationToken, limit.Around)
        )
        {
            await PostgresServers.FillAsync(filler, states, cancellationToken);
            var size = await PostgresServers.AskAsync("select pg_size_pretty(pg_total_relation_size('states'))", cancellationToken);
            Progress.Say($"PostgreSQL has {size}");
            await using var running = await (Silos with { Postgres = [StoringGrains.Postgres], Limit = limit }).StartAsync(
                directory,
                cancellationToken
            );
            await CompareAsync(running);
        }
        Settings.EmptyPlace("silos");
        Settings.EmptyPlace("postgres");
    }

    /// <summary>The writes of the warm-up give the stores the newer files that a search must also look at.</summary>
    private async Task CompareAsync(RunningSystem running)
    {
        foreach (var way in s_ways)
            await SiloCluster.OrderAsync(running, Order(way, Write, new(TimeSpan.Zero, Settings.FirstWarmUp)));
        await EachRoundAsync(async () =>
        {
            foreach (var load in (string[])[Activate, Write])
            foreach (var way in InTurn(s_ways))
                Add(await SiloCluster.OrderAsync(running, Order(way, load, Settings.Times)), load);
        });
    }

    private SiloOrder.Scatter Order(string way, string load, LoadTimes times) => new(way, Callers, times, states, load == Write);
}
