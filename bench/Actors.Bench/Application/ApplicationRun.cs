using Actors.Bench.Load;
using Actors.Bench.Results;
using Actors.Bench.Storage;
using static Actors.Bench.Storage.StoringGrains;

namespace Actors.Bench.Application;

/// <summary>Compares <see cref="SiloVisits"/> on our nodes and on two databases that sync each write to two of three disks.</summary>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class ApplicationRun(BenchSettings settings, Progress progress) : SiloRun(Storages, settings, progress)
{
    private const string Capacity = "capacity",
        Half = "half of the capacity",
        Tenth = "a tenth of the capacity",
        Light = "200 writes/s";

    private static readonly string[] s_ways = [WriteOnce, Replicated, Valkey];

    public static Comparison Storages { get; } =
        new(
            "application",
            WriteOnce,
            [Replicated, Valkey],
            [
                new("capacity, writes/s", Capacity, 0, one => one.OpsS, 0, Target.AtLeast(new Bound(4, Replicated), new Bound(1, Valkey))),
                .. Latencies(Tenth),
                .. Latencies(Half),
                new("CPU ms of a write at the capacity", Capacity, 0, one => one.CpuSPer1000, 2),
                new($"CPU ms of a write at {Light}", Light, 0, one => one.CpuSPer1000, 2, Target.AtMost(new Bound(0.6, Replicated))),
            ]
        );

    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        using var network = await OwnNetwork.OpenAsync(cancellationToken);
        var (nodes, plain) = (Silos with { Apart = network }, Silos with { IsPlain = true, Postgres = [Replicated] });
        await using (var valkey = await ValkeyServers.StartAsync(Settings.EmptyPlace("valkey"), Progress, cancellationToken))
        await using (var postgres = await PostgresServers.StartAsync(Settings.EmptyPlace("postgres"), true, Progress, cancellationToken))
        await using (var own = await nodes.StartAsync(Settings.EmptyPlace("silos"), cancellationToken))
        await using (var others = await plain.StartAsync(Settings.EmptyPlace("plain"), cancellationToken))
        {
            foreach (var way in s_ways)
            {
                await OrderAsync(way, new SiloOrder.Large(way, 256, default, LargeLoad.Fill, SiloVisits.KiB, SiloVisits.Grains));
                await OrderAsync(way, new SiloOrder.Visit(way, null, new LoadTimes(TimeSpan.Zero, Settings.FirstWarmUp)));
            }
            await EachRoundAsync(async () =>
            {
                // Our nodes trim some time after a write. So the light load comes long after their heavy one.
                foreach (var way in s_ways)
                    await MeasureAsync(way, Light, 200);
                foreach (var way in s_ways)
                {
                    var capacity = await MeasureAsync(way, Capacity, null);
                    await MeasureAsync(way, Half, capacity / 2);
                    await MeasureAsync(way, Tenth, capacity / 10);
                }
            });

            async Task<double?> MeasureAsync(string way, string load, double? rate)
            {
                var one = await OrderAsync(way, new SiloOrder.Visit(way, rate, Settings.Times));
                Add(one, load);
                return one.OpsS;
            }

            Task<Measurement> OrderAsync(string way, SiloOrder order) =>
                way == WriteOnce
                    ? SiloCluster.OrderAsync(own, order with { Processes = own.ProcessIds })
                    : SiloCluster.OrderAsync(others, order with { Processes = [.. others.ProcessIds, .. DatabaseOf(way)] });

            IEnumerable<int> DatabaseOf(string way) => way == Valkey ? valkey.ProcessIds : postgres.ProcessIds;
        }
        foreach (var place in (string[])["valkey", "postgres", "silos", "plain"])
            Settings.EmptyPlace(place);
    }

    private static Metric[] Latencies(string load) =>
        [new($"p50 ms at {load}", load, 0, one => one.P50Ms, 1), new($"p99 ms at {load}", load, 0, one => one.P99Ms, 1)];
}
