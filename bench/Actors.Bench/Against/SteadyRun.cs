using Actors.Bench.Load;
using Actors.Bench.Results;
using Actors.Bench.Storage;
using Actors.Bench.Systems;
using static Actors.Bench.Storage.StoringGrains;

namespace Actors.Bench.Against;

/// <summary>Compares steady writes of grain state with release 0.7. The silos of both builds run throughout, and take turns each second,
/// because the speed of the machine changes within a window.</summary>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class SteadyRun(BenchSettings settings, Progress progress) : SiloRun(Writes, settings, progress)
{
    private const string Earlier = "0.7",
        Pausing = "64 B in 8,192 grains";

    private static readonly LoadTimes Turn = new(TimeSpan.FromSeconds(0.2), TimeSpan.FromSeconds(1));

    private static readonly (string Name, int Callers, Func<LoadTimes, SiloOrder> Order)[] Loads =
    [
        ("64 B", 256, times => new SiloOrder.Write(WriteOnce, 256, times)),
        (Pausing, 256, times => new SiloOrder.Write(WriteOnce, 256, times, GrainsPerCaller: 32)),
        ("1 KiB", 64, times => new SiloOrder.Large(WriteOnce, 64, times, LargeLoad.Write, KiB: 1, Grains: 0)),
        ("16 KiB", 16, times => new SiloOrder.Large(WriteOnce, 16, times, LargeLoad.Write, KiB: 16, Grains: 0)),
        ("256 KiB", 16, times => new SiloOrder.Large(WriteOnce, 16, times, LargeLoad.Write, KiB: 256, Grains: 0)),
    ];

    public static Comparison Writes { get; } =
        new(
            "steady",
            WriteOnce,
            [Earlier],
            [
                .. Loads.Select(load => new Metric(
                    $"writes/s of {load.Name}, callers: {load.Callers}",
                    load.Name,
                    load.Callers,
                    one => one.OpsS,
                    0,
                    Target.AtLeast(new Bound(0.95, Earlier))
                )),
                new($"CPU ms of a write of {Pausing}", Pausing, 256, one => one.CpuSPer1000, 3, Target.AtMost(new Bound(0.85, Earlier))),
            ]
        );

    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        var program = await EarlierBench.BuildAsync(Earlier, Settings.Directory, Progress, cancellationToken);
        using var network = await OwnNetwork.OpenAsync(cancellationToken);
        var apart = new SiloCluster(program) { Apart = network };
        await using (var earlier = await apart.StartAsync(Settings.EmptyPlace("earlier"), cancellationToken))
        await using (var now = await Silos.StartAsync(Settings.EmptyPlace("silos"), cancellationToken))
        {
            await SiloCluster.AwaitFormatAsync(cancellationToken);
            (string Name, RunningSystem Silos)[] builds = [(WriteOnce, now), (Earlier, earlier)];
            foreach (var (index, load) in Loads.Index())
            {
                foreach (var build in builds)
                    await SiloCluster.OrderAsync(build.Silos, load.Order(new(TimeSpan.Zero, Settings.FirstWarmUp / (index == 0 ? 1 : 10))));
                await EachRoundAsync(() => MeasureAsync(builds, load.Name, load.Order(Turn)));
            }
        }
        Settings.EmptyPlace("earlier");
        Settings.EmptyPlace("silos");
    }

    private async Task MeasureAsync((string Name, RunningSystem Silos)[] builds, string load, SiloOrder order)
    {
        var turns = new List<Measurement>();
        for (var time = TimeSpan.Zero; time < Settings.Times.Window; time += Turn.Window)
        {
            foreach (var (name, silos) in builds)
                turns.Add(await SiloCluster.OrderAsync(silos, order with { Processes = silos.ProcessIds }) with { System = name });
            Array.Reverse(builds);
        }
        foreach (var build in turns.GroupBy(turn => turn.System))
            Add(
                new(0, build.Key, load, turns[0].Callers)
                {
                    OpsS = build.Average(turn => turn.OpsS),
                    CpuSPer1000 = build.Average(turn => turn.CpuSPer1000),
                },
                load
            );
    }
}
