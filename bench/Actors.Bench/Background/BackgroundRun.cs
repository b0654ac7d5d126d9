using System.Diagnostics;
using Actors.Bench.Results;
using Actors.Bench.Storage;
using Actors.Bench.Systems;
using static Actors.Bench.Background.BackgroundComparison;

namespace Actors.Bench.Background;

/// <summary>Measures callers beside each kind of background work. States come and go, and then a node does.</summary>
/// <param name="states">How many states come and go. A fifth as many <see cref="LargeStates"/> stay.</param>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class BackgroundRun(int states, BenchSettings settings, Progress progress)
    : SiloRun(BackgroundComparison.Comparison, settings, progress)
{
    /// <summary>A sweep that begins by itself would do the work before its window.</summary>
    private static readonly SiloCluster s_silos = Silos with { HasWork = true, Sweeps = false, RepairsOnOrder = true };

    private int _callers = SaturatingCallers;

    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        var directory = Settings.EmptyPlace("silos");
        await s_silos.FillAsync(directory, new LargeStates(states / 5), cancellationToken);
        await using (var running = await s_silos.StartAsync(directory, cancellationToken))
        {
            await WriteAsync(running, Settings.FirstWarmUp);
            await FindHalfLoadAsync(running);
            await EachRoundAsync(async () =>
            {
                await PassStatesAsync(running);
                await CheckStoresAsync(running);
            });
            await EachRoundAsync(() => PassNodeAsync(running, cancellationToken));
            await EachRoundAsync(() => CatchUpAsync(running));
        }
        Settings.EmptyPlace("silos");
        Settings.EmptyPlace("joiner");
    }

    private async Task MissWritesAsync(RunningSystem running)
    {
        await running.StopAsync(SiloCluster.Faulty);
        await SiloCluster.AwaitAsync(running, 0, SiloSettings.Count - 1);
        await SiloCluster.OrderAsync(running, new SiloOrder.Change(Round, (states + 9) / 10, states / 5));
        running.StartAgain(SiloCluster.Faulty);
        await SiloCluster.AwaitAsync(running, SiloCluster.Faulty, SiloSettings.Count);
    }

    private async Task FindHalfLoadAsync(RunningSystem running)
    {
        var capacity = (await UsualAsync(running)).OpsS;
        for (_callers = 16; _callers < SaturatingCallers / 2 && (await UsualAsync(running)).OpsS < capacity / 2; )
            _callers += _callers / 2;
        Progress.Say(FormattableString.Invariant($"{_callers} callers use half of {capacity:N0} writes/s"));
    }

    /// <summary>The restarted node still compiles its code, so the usual load follows the catch-up.</summary>
    private async Task CatchUpAsync(RunningSystem running)
    {
        await SiloCluster.OrderAsync(running, new SiloOrder.Sync());
        await MissWritesAsync(running);
        await WriteAsync(running, Settings.FirstWarmUp / 6);
        Add(await BesideAsync(running, CatchUp, () => SiloCluster.OrderAsync(running, new SiloOrder.Sync())), CatchUp);
        Add(await UsualAsync(running), CatchUp);
    }

    private async Task CheckStoresAsync(RunningSystem running)
    {
        var usual = await UsualAsync(running);
        await MeasureAsync(running, Scrub, usual, () => WorkAsync(running, WorkStep.Scrub));
        await MeasureAsync(running, Scan, usual, () => WorkAsync(running, WorkStep.Compare));
        await MeasureAsync(running, Together, usual, () => WorkAsync(running, WorkStep.Together));
        // This time is compared with no other, and is the longest of the run.
        if (Round == 1)
            Add(await BesideAsync(running, Together, () => WorkAsync(running, WorkStep.Together), SaturatingCallers), Together);
    }

    private async Task PassStatesAsync(RunningSystem running)
    {
        await WorkAsync(running, WorkStep.Create);
        await MeasureAsync(running, Expiry, await UsualAsync(running), () => WorkAsync(running, WorkStep.Expire));
        await WorkAsync(running, WorkStep.Clear);
        await MeasureAsync(running, Purge, await UsualAsync(running), () => WorkAsync(running, WorkStep.Purge));
        await MeasureAsync(running, Compaction, await UsualAsync(running), () => WorkOnAllAsync(running, WorkStep.Compact));
    }

    /// <summary>Four nodes share the cores from the start of the new one on, so its jobs are compared with the time after them.</summary>
    private async Task PassNodeAsync(RunningSystem running, CancellationToken cancellationToken)
    {
        await using var joiner = await s_silos.StartJoinerAsync(Settings.EmptyPlace("joiner"), cancellationToken);
        await WriteAsync(running, Settings.FirstWarmUp / 6);
        await MeasureAsync(running, Start, await UsualAsync(running), () => WorkAsync(running, WorkStep.Add));
        Add(await BesideAsync(running, Addition, () => WorkAsync(running, WorkStep.Inherit)), Addition);
        Add(await BesideAsync(running, Cleanup, () => WorkOnAllAsync(running, WorkStep.Clean)), Cleanup);
        var usual = await UsualAsync(running);
        Add(usual, Addition);
        Add(usual, Cleanup);
        await MeasureAsync(running, Removal, usual, () => WorkAsync(running, WorkStep.Remove));
        await joiner.StopAsync(0);
    }

    private async Task MeasureAsync(RunningSystem running, string name, Measurement usual, Func<Task> work)
    {
        Add(usual, name);
        Add(await BesideAsync(running, name, work), name);
    }

    private async Task<Measurement> BesideAsync(RunningSystem running, string name, Func<Task> work, int? callers = null)
    {
        await SiloCluster.OrderAsync(running, new SiloOrder.Begin(callers ?? _callers));
        var started = Stopwatch.GetTimestamp();
        await work();
        var seconds = Stopwatch.GetElapsedTime(started).TotalSeconds;
        Progress.Say(FormattableString.Invariant($"{name} took {seconds:0.0} s"));
        return await SiloCluster.OrderAsync(running, new SiloOrder.End()) with
        {
            System = Beside,
            Callers = callers ?? HalfLoad,
            ReadyS = seconds,
        };
    }

    private async Task<Measurement> UsualAsync(RunningSystem running) =>
        await SiloCluster.OrderAsync(running, new SiloOrder.Write(StoringGrains.WriteOnce, _callers, Settings.Times)) with
        {
            System = Usual,
            Callers = HalfLoad,
        };

    private Task WriteAsync(RunningSystem running, TimeSpan time) =>
        SiloCluster.OrderAsync(running, new SiloOrder.Write(StoringGrains.WriteOnce, _callers, new(TimeSpan.Zero, time)));

    private Task WorkOnAllAsync(RunningSystem running, WorkStep step) =>
        Task.WhenAll(Enumerable.Range(0, SiloSettings.Count).Select(node => WorkAsync(running, step, node)));

    private Task WorkAsync(RunningSystem running, WorkStep step, int node = 0) =>
        SiloCluster.OrderAsync(running, new SiloOrder.Work(step, states, 2 * Settings.Times.Window), node);
}
