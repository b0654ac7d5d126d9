using Actors.Bench.Load;
using Actors.Bench.Storage;
using static Actors.Bench.Heavy.HeavyComparison;

namespace Actors.Bench.Heavy;

/// <summary>Measures transactions and large states in three silos. For each load, the two storages take turns.</summary>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class HeavyRun(BenchSettings settings, Progress progress) : SiloRun(HeavyComparison.Comparison, settings, progress)
{
    /// <summary>The states that are activated: many times what acceptors and proposers remember.</summary>
    private const int StoredKiB = 128 * 1024;

    private static readonly string[] s_ways = [StoringGrains.Replicated, StoringGrains.WriteOnce];

    private static readonly SiloCluster s_silos = Silos with { Postgres = [StoringGrains.Replicated], HasTransactions = true };

    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        await using (await PostgresServers.StartAsync(Settings.EmptyPlace("postgres"), replicates: true, Progress, cancellationToken))
        await using (var running = await s_silos.StartAsync(Settings.EmptyPlace("silos"), cancellationToken))
        {
            await CompareAsync(Transfer, Settings.FirstWarmUp, (way, times) => new SiloOrder.Transfer(way, Transferring, times));
            await CompareAsync(Transfer, Settings.FirstWarmUp / 12, (way, times) => new SiloOrder.Transfer(way, 1, times));
            await CompareAsync(HotTransfer, Settings.FirstWarmUp / 12, (way, times) =>
                new SiloOrder.Transfer(way, Transferring, times, IsHot: true)
            );
            foreach (var size in Sizes)
            {
                foreach (var way in s_ways)
                    await SiloCluster.OrderAsync(running, Large(way, default, LargeLoad.Fill));
                await CompareAsync(Activate(size), Settings.FirstWarmUp / 6, (way, times) => Large(way, times, LargeLoad.Activate));
                await CompareAsync(Write(size), Settings.FirstWarmUp / 12, (way, times) => Large(way, times, LargeLoad.Write));

                SiloOrder Large(string way, LoadTimes times, LargeLoad load) =>
                    new SiloOrder.Large(way, Writing, times, load, size, StoredKiB / size);
            }

            async Task CompareAsync(string workload, TimeSpan warmUp, Func<string, LoadTimes, SiloOrder> order)
            {
                foreach (var way in s_ways)
                    await SiloCluster.OrderAsync(running, order(way, new(TimeSpan.Zero, warmUp)));
                await EachRoundAsync(async () =>
                {
                    foreach (var way in InTurn(s_ways))
                        Add(
                            await SiloCluster.OrderAsync(running, order(way, Settings.Times with { WarmUp = Settings.Times.WarmUp / 3 })),
                            workload
                        );
                });
            }
        }
        Settings.EmptyPlace("silos");
        Settings.EmptyPlace("postgres");
    }
}
