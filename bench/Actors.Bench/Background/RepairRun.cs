using Actors.Bench.Load;
using Actors.Bench.Results;
using Actors.Bench.Storage;
using Actors.Bench.Systems;

namespace Actors.Bench.Background;

/// <summary>Measures the catch-up of a node that has missed writes, beside callers that use half the capacity; and what repair costs a
/// healthy cluster.</summary>
/// <param name="states">The states of the larger store. The smaller store has a tenth of them.</param>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class RepairRun(int states, BenchSettings settings, Progress progress) : SiloRun(Sizes, settings, progress)
{
    private const string Large = "large store",
        Small = "a tenth",
        Usual = "usual",
        On = "with repair",
        Off = "without",
        Healthy = "healthy",
        Pass = "pass",
        CatchUp = "catch-up";

    private const int MissedMax = 10_000,
        CallersMax = 64;

    private static readonly SiloCluster s_silos = Silos with { Sweeps = false, RepairsOnOrder = true };

    /// <summary>The first, small catch-up falls into the warm-up. The window has the next pause, and its catch-up.</summary>
    private static readonly LoadTimes s_cycle = new(TimeSpan.FromSeconds(3), TimeSpan.FromSeconds(14));

    public static Comparison Sizes { get; } =
        new(
            "repair",
            Large,
            [Small],
            [
                new("rows read by the catch-up", CatchUp, CallersMax, one => one.Rows, 0, Target.AtMost(new Bound(2, Small))),
                new("s until in sync", CatchUp, CallersMax, one => one.ReadyS, 1),
                new("s of a full pass", Pass, 0, one => one.ReadyS, 1),
                new("bytes that a pass sends for a state of 1 KiB", Pass, 0, one => one.Bytes, 0),
            ]
        )
        {
            Further =
            [
                new(
                    "repair",
                    Large,
                    [Usual],
                    [
                        new("p99 ms during the catch-up", CatchUp, CallersMax, one => one.P99Ms, 1, Target.AtMost(new Bound(2, Usual))),
                        new("writes/s during the catch-up", CatchUp, CallersMax, one => one.OpsS, 0),
                    ]
                ),
                new(
                    "repair",
                    On,
                    [Off],
                    [new("writes/s of a healthy cluster", Healthy, CallersMax, one => one.OpsS, 0, Target.AtLeast(new Bound(0.95, Off)))]
                ),
            ],
        };

    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        await MeasureHealthyAsync(cancellationToken);
        foreach (var (system, stored) in new[] { (Small, (states + 9) / 10), (Large, states) })
        {
            var directory = Settings.EmptyPlace("silos");
            await s_silos.FillAsync(directory, new LargeStates(stored), cancellationToken);
            await using var running = await s_silos.StartAsync(directory, cancellationToken);
            var pass = await SiloCluster.OrderAsync(running, new SiloOrder.Sync(Scans: true));
            Add(pass with { Round = 1, System = system, Workload = Pass, Bytes = pass.Bytes / stored });
            var callers = await FindHalfLoadAsync(running);
            await EachRoundAsync(() => MeasureAsync(running, system, stored, callers));
        }
        Settings.EmptyPlace("silos");
    }

    /// <summary>On empty stores, because each return of the journals needs a pass.</summary>
    private async Task MeasureHealthyAsync(CancellationToken cancellationToken)
    {
        await using var running = await s_silos.StartAsync(Settings.EmptyPlace("silos"), cancellationToken);
        await SiloCluster.AwaitFormatAsync(cancellationToken);
        await SwitchAsync(On);
        await WriteAsync(running, CallersMax, Settings.FirstWarmUp);
        await EachRoundAsync(async () =>
        {
            // A twentieth is less than two windows differ.
            List<Measurement> windows = [];
            foreach (var system in (string[])[On, Off, Off, On, Off, On, On, Off])
            {
                await SwitchAsync(system);
                windows.Add(
                    await SiloCluster.OrderAsync(running, new SiloOrder.Write(StoringGrains.WriteOnce, CallersMax, s_cycle)) with
                    {
                        System = system,
                    }
                );
            }
            foreach (var system in windows.GroupBy(window => window.System))
                Add(new(Round, system.Key, Healthy, CallersMax, system.Average(window => window.OpsS)), Healthy);
        });

        async Task SwitchAsync(string system)
        {
            if (system == On)
                await SyncAsync(running);
            for (var node = 0; node < (system == On ? 1 : SiloSettings.Count); node++)
                await SiloCluster.OrderAsync(running, new SiloOrder.Repair(system == On, KeepsJournal: system == On), node);
        }
    }

    /// <summary>The fewest callers that reach half the throughput of <see cref="CallersMax"/>.</summary>
    private async Task<int> FindHalfLoadAsync(RunningSystem running)
    {
        await SiloCluster.OrderAsync(running, new SiloOrder.Repair(IsOn: true));
        var (capacity, callers) = ((await WriteAsync(running, CallersMax, Settings.FirstWarmUp)).OpsS, 8);
        while (callers < CallersMax && (await WriteAsync(running, callers)).OpsS < capacity / 2)
            callers *= 2;
        await SiloCluster.OrderAsync(running, new SiloOrder.Repair(IsOn: false));
        Progress.Say(FormattableString.Invariant($"{callers} callers use half of {capacity:N0} writes/s"));
        return callers;
    }

    private async Task MeasureAsync(RunningSystem running, string system, int stored, int callers)
    {
        await SyncAsync(running);
        await running.StopAsync(SiloCluster.Faulty);
        await SiloCluster.AwaitAsync(running, 0, SiloSettings.Count - 1);
        await SiloCluster.OrderAsync(running, new SiloOrder.Change(Round, Math.Min(MissedMax, (states + 9) / 10), stored));
        running.StartAgain(SiloCluster.Faulty);
        await SiloCluster.AwaitAsync(running, SiloCluster.Faulty, SiloSettings.Count);
        // The new process compiles its code first, which is no cost of the catch-up.
        await WriteAsync(running, callers);
        await SiloCluster.OrderAsync(running, new SiloOrder.Begin(callers));
        var sync = await SyncAsync(running);
        var beside = await SiloCluster.OrderAsync(running, new SiloOrder.End());
        Add(beside with { System = system, Callers = CallersMax, Rows = sync.Rows, ReadyS = sync.ReadyS }, CatchUp);
        if (system == Large)
            Add(await WriteAsync(running, callers) with { System = Usual, Callers = CallersMax }, CatchUp);
    }

    private Task<Measurement> WriteAsync(RunningSystem running, int callers, TimeSpan? warmUp = null) =>
        SiloCluster.OrderAsync(
            running,
            new SiloOrder.Write(StoringGrains.WriteOnce, callers, Settings.Times with { WarmUp = warmUp ?? Settings.Times.WarmUp })
        );

    private static Task<Measurement> SyncAsync(RunningSystem running) => SiloCluster.OrderAsync(running, new SiloOrder.Sync());
}
