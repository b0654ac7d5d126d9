using Actors.Bench.Load;
using Actors.Bench.Results;
using static Actors.Bench.ManySilos.SilosComparison;

namespace Actors.Bench.ManySilos;

/// <summary>When a producer sends its next event.</summary>
internal enum Pace
{
    /// <summary>When the subscriber has the last one.</summary>
    Delivered,

    /// <summary>When the last one is stored.</summary>
    Stored,

    /// <summary>At random times, <see cref="GuestLoads.PerSecond"/> times a second.</summary>
    Random,
}

/// <summary>Events from one silo.</summary>
internal sealed record EventLoad(int Producers, int Bytes, Pace Pace)
{
    public override string ToString() =>
        $"{Bytes} B, "
        + Pace switch
        {
            Pace.Delivered => Producers == 1 ? "a lone event" : $"{Producers} producers",
            Pace.Stored => "a producer that awaits no delivery",
            _ => $"{GuestLoads.PerSecond} events/s",
        };
}

/// <summary>The parts of <see cref="SilosRun"/> that measure the time and the CPU time from a producer to its subscriber.</summary>
/// <param name="add">Takes the round, the system, the workload and their measurement.</param>
internal sealed class DeliveriesRun(SilosPart part, BenchSettings settings, Action<int, string, string, Measurement> add)
{
    private const int Silos = 3;

    private static readonly EventLoad Lone = new(1, 200, Pace.Delivered),
        Many = Lone with { Producers = 256 };

    private static readonly EventLoad[] Loads =
    [
        Lone,
        Lone with
        {
            Bytes = 2_000,
        },
        Lone with
        {
            Pace = Pace.Stored,
        },
        Lone with
        {
            Pace = Pace.Random,
        },
        Many,
    ];

    public static IEnumerable<Metric> Metrics(SilosPart part)
    {
        foreach (var load in Loads)
        {
            var workload = WorkloadOf(load, part);
            var median = new Metric($"p50 ms, {workload}", workload, 0, one => one.P50Ms, 1);
            yield return load switch
            {
                { Producers: 1, Pace: Pace.Delivered } => median with
                {
                    Target = Target.AtMost(new Bound(0.6, SilosPlan.Earlier)),
                    Aim = Target.AtMost(new Bound(2)),
                },
                { Pace: Pace.Random } => median,
                _ => new($"events/s, {workload}", workload, 0, one => one.OpsS, 0),
            };
            yield return new($"CPU µs an event, {workload}", workload, 0, one => one.CpuSPer1000 * 1000, 0);
        }
    }

    public async Task MeasureAsync(GuestCluster[] clusters)
    {
        foreach (var cluster in clusters)
            await cluster.GrowAsync(Silos);
        foreach (var load in (EventLoad[])[Many, Lone])
            await Task.WhenAll(
                clusters.Select(cluster => cluster.OrderAsync(new GuestOrder.Deliver(load, new(TimeSpan.Zero, settings.FirstWarmUp / 2))))
            );
        // Memory streams refuse a backlog.
        var loads = Array.FindAll(Loads, load => clusters[0].Name != SilosPlan.Memory || load.Pace != Pace.Stored);
        for (var round = 1; round <= settings.Rounds; round++)
            foreach (var load in loads)
            foreach (var cluster in Rounds.InTurn(round, clusters))
            {
                var cpu = new CpuMeter(cluster.ProcessIds);
                var one = await cluster.OrderAsync(new GuestOrder.Deliver(load, settings.Times));
                var used = cpu.Read().Servers.TotalSeconds;
                add(round, cluster.Name, WorkloadOf(load, part), one with { CpuSPer1000 = used * 1000 / one.Calls });
            }
    }

    private static string WorkloadOf(EventLoad load, SilosPart part) => $"{NameOf(Own, Silos, part)}, {load}";
}
