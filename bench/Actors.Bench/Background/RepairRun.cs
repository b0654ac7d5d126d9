using Actors.Bench.Results;
using Actors.Bench.Storage;
using Actors.Bench.Systems;

namespace Actors.Bench.Background;

/// <summary>Measures the catch-up of a node that has missed writes, beside callers that use half the capacity.</summary>
/// <param name="states">The states of the larger store. The smaller store has a tenth of them.</param>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class RepairRun(int states, BenchSettings settings, Progress progress) : SiloRun(Sizes, settings, progress)
{
    private const string Large = "large store",
        Small = "a tenth",
        Usual = "usual",
        CatchUp = "catch-up";

    private const int MissedMax = 10_000,
        CallersMax = 64;

    private static readonly SiloCluster s_silos = Silos with { Sweeps = false };

    public static Comparison Sizes { get; } =
        new(
            "repair",
            Large,
            [Small],
            [
                new("rows read by the catch-up", CatchUp, CallersMax, one => one.Rows, 0, Target.AtMost(new Bound(2, Small))),
                new("s from ready to in sync", CatchUp, CallersMax, one => one.ReadyS, 1),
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
            ],
        };

    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        foreach (var (system, stored) in new[] { (Small, (states + 9) / 10), (Large, states) })
        {
            var directory = Settings.EmptyPlace("silos");
            await s_silos.FillAsync(directory, new LargeStates(stored), cancellationToken);
            await using var running = await s_silos.StartAsync(directory, cancellationToken);
            await SyncAsync(running);
            var callers = await FindHalfLoadAsync(running);
            await EachRoundAsync(() => MeasureAsync(running, system, stored, callers));
        }
        Settings.EmptyPlace("silos");
    }

    /// <summary>The fewest callers that reach half the throughput of <see cref="CallersMax"/>.</summary>
    private async Task<int> FindHalfLoadAsync(RunningSystem running)
    {
        var full = new SiloOrder.Write(StoringGrains.WriteOnce, CallersMax, Settings.Times with { WarmUp = Settings.FirstWarmUp });
        var (capacity, callers) = ((await SiloCluster.OrderAsync(running, full)).OpsS, 4);
        while (callers < CallersMax && (await WriteAsync(running, callers)).OpsS < capacity / 2)
            callers *= 2;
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
        await SiloCluster.OrderAsync(running, new SiloOrder.Begin(callers));
        var sync = await SyncAsync(running);
        var beside = await SiloCluster.OrderAsync(running, new SiloOrder.End());
        Add(beside with { System = system, Callers = CallersMax, Rows = sync.Rows, ReadyS = sync.ReadyS }, CatchUp);
        if (system == Large)
            Add(await WriteAsync(running, callers) with { System = Usual, Callers = CallersMax }, CatchUp);
    }

    private Task<Measurement> WriteAsync(RunningSystem running, int callers) =>
        SiloCluster.OrderAsync(running, new SiloOrder.Write(StoringGrains.WriteOnce, callers, Settings.Times));

    private static Task<Measurement> SyncAsync(RunningSystem running) => SiloCluster.OrderAsync(running, new SiloOrder.Sync());
}
