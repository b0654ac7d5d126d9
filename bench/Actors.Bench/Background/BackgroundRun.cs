using System.Diagnostics;
using Actors.Bench.Results;
using Actors.Bench.Storage;
using Actors.Bench.Systems;
using static Actors.Bench.Background.BackgroundComparison;

namespace Actors.Bench.Background;

/// <summary>Measures callers beside each kind of background work. In each round, states come and go, and then a node does.</summary>
/// <param name="states">How many states come and go. A fifth as many <see cref="LargeStates"/> stay.</param>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class BackgroundRun(int states, BenchSettings settings, Progress progress)
    : SiloRun(BackgroundComparison.Comparison, settings, progress)
{
    /// <summary>A sweep that begins by itself would do the work before its window.</summary>
    private static readonly SiloCluster s_silos = Silos with { HasWork = true, Sweeps = false };

    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        var directory = Settings.EmptyPlace("silos");
        await s_silos.FillAsync(directory, new LargeStates(states / 5), cancellationToken);
        await using (var running = await s_silos.StartAsync(directory, cancellationToken))
        {
            await WriteAsync(running, Settings.FirstWarmUp);
            await EachRoundAsync(async () =>
            {
                await PassStatesAsync(running);
                await PassNodeAsync(running, cancellationToken);
            });
        }
        Settings.EmptyPlace("silos");
        Settings.EmptyPlace("joiner");
    }

    private async Task PassStatesAsync(RunningSystem running)
    {
        await WorkAsync(running, WorkStep.Create);
        await MeasureAsync(running, Expiry, await UsualAsync(running), () => WorkAsync(running, WorkStep.Expire));
        await WorkAsync(running, WorkStep.Clear);
        await MeasureAsync(running, Purge, await UsualAsync(running), () => WorkAsync(running, WorkStep.Purge));
        await MeasureAsync(running, Compaction, await UsualAsync(running), () => WorkOnAllAsync(running, WorkStep.Compact));
    }

    /// <summary>The cleanup follows the inheritance at once, so it is compared with the time after it.</summary>
    private async Task PassNodeAsync(RunningSystem running, CancellationToken cancellationToken)
    {
        await using var joiner = await s_silos.StartJoinerAsync(Settings.EmptyPlace("joiner"), cancellationToken);
        await WriteAsync(running, Settings.FirstWarmUp / 6);
        await MeasureAsync(running, Addition, await UsualAsync(running), () => WorkAsync(running, WorkStep.Add));
        Add(await BesideAsync(running, Cleanup, () => WorkOnAllAsync(running, WorkStep.Clean)), Cleanup);
        var usual = await UsualAsync(running);
        Add(usual, Cleanup);
        await MeasureAsync(running, Removal, usual, () => WorkAsync(running, WorkStep.Remove));
        await joiner.StopAsync(0);
    }

    private async Task MeasureAsync(RunningSystem running, string name, Measurement usual, Func<Task> work)
    {
        Add(usual, name);
        Add(await BesideAsync(running, name, work), name);
    }

    private async Task<Measurement> BesideAsync(RunningSystem running, string name, Func<Task> work)
    {
        await SiloCluster.OrderAsync(running, new SiloOrder.Begin(Callers));
        var started = Stopwatch.GetTimestamp();
        await work();
        Progress.Say(FormattableString.Invariant($"{name} took {Stopwatch.GetElapsedTime(started).TotalSeconds:0.0} s"));
        return await SiloCluster.OrderAsync(running, new SiloOrder.End()) with { System = Beside };
    }

    private async Task<Measurement> UsualAsync(RunningSystem running) =>
        await SiloCluster.OrderAsync(running, new SiloOrder.Write(StoringGrains.WriteOnce, Callers, Settings.Times)) with
        {
            System = Usual,
        };

    private static Task WriteAsync(RunningSystem running, TimeSpan time) =>
        SiloCluster.OrderAsync(running, new SiloOrder.Write(StoringGrains.WriteOnce, Callers, new(TimeSpan.Zero, time)));

    private Task WorkOnAllAsync(RunningSystem running, WorkStep step) =>
        Task.WhenAll(Enumerable.Range(0, SiloSettings.Count).Select(node => WorkAsync(running, step, node)));

    private Task WorkAsync(RunningSystem running, WorkStep step, int node = 0) =>
        SiloCluster.OrderAsync(running, new SiloOrder.Work(step, states, 2 * Settings.Times.Window), node);
}
