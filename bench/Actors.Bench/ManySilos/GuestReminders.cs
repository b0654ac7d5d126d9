using System.Diagnostics;
using Actors.Bench.Load;
using Actors.Bench.Results;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Bench.ManySilos;

/// <summary>What <see cref="RemindersRun"/> orders the silos of this process to do.</summary>
internal sealed class GuestReminders(IServiceProvider[] silos)
{
    public const int CallersOfSilo = 20;

    private const int Fillers = 256,
        PerSecondBesideLists = 10;

    /// <summary>A backlog that has had no tick for so long is lost.</summary>
    private static readonly TimeSpan SilenceMax = TimeSpan.FromSeconds(45);

    private static long s_last;

    /// <summary>Samples the live heap from before a guest's start until so many reminders have ticked, or no more ticks come.</summary>
    public static async Task<Measurement> DrainAsync(int reminders, Func<Task> start, CancellationToken token)
    {
        var (clock, started) = (Stopwatch.StartNew(), start());
        var (heap, ticked, tickedAt) = (0L, 0L, TimeSpan.Zero);
        while (ticked < reminders && clock.Elapsed - tickedAt < SilenceMax)
        {
            var began = clock.Elapsed;
            heap = Math.Max(heap, LiveHeap());
            // The collections take at most a tenth of the time.
            await Task.Delay(TimeSpan.FromMilliseconds(100) + (9 * (clock.Elapsed - began)), token);
            if (TickedUser.Ticked > ticked)
                (ticked, tickedAt) = (TickedUser.Ticked, clock.Elapsed);
        }
        await (started.IsFaulted ? started : Task.CompletedTask);
        return Measurement.None with
        {
            HeapBytes = Math.Max(heap, LiveHeap()),
            ReadyS = tickedAt.TotalSeconds,
            FailedPercent = 100.0 * (reminders - ticked) / reminders,
        };
    }

    /// <summary>The live heap with so many active users.</summary>
    public async Task<Measurement> ActivateAsync(int users, CancellationToken token)
    {
        await ForEachAsync(0, users, user => UserOf(user).CountAsync(), token);
        return Measurement.None with { HeapBytes = LiveHeap() };
    }

    /// <returns>The decisions for one registration, which show that <see cref="Costs.DecisionsAsync"/> counts reminders.</returns>
    public async Task<Measurement> SetAsync(GuestOrder.Set order, CancellationToken token)
    {
        var before = await Costs.DecisionsAsync(token);
        await ForEachAsync(0, order.Reminders, number => RetryAsync(() => CallAsync(number)), token);
        return Measurement.None with { Decisions = (await Costs.DecisionsAsync(token) - before) / order.Reminders };

        Task CallAsync(int number) =>
            UserOf(number % order.Users).RemindAsync(number, order.Due + (order.Spread * Random.Shared.NextDouble()), order.Period);
    }

    public Task ForgetAsync(int from, int to, CancellationToken token) =>
        ForEachAsync(from, to, number => UserOf(0).ForgetAsync(number), token);

    /// <summary>Other users register meanwhile, because an idle cluster has no sync that a slow disk could delay.</summary>
    public async Task<Measurement> ListAsync(int expected, LoadTimes times, CancellationToken token)
    {
        var lists = ClosedLoop.RunAsync(1, (_, _) => CallAsync(), times, [], null, token);
        await Task.WhenAll(lists, PoissonLoop.RunAsync(PerSecondBesideLists, () => RegisterAsync(0), times, [], token));
        return MeasurementOf(await lists);

        async Task CallAsync()
        {
            if (await UserOf(0).CountAsync() is var count && count != expected)
                throw new BenchException($"GetReminders has returned {count} reminders instead of {expected}.");
        }
    }

    public async Task<Measurement> RegisterAsync(LoadTimes times, CancellationToken token)
    {
        var result = await ClosedLoop.RunAsync(CallersOfSilo * silos.Length, (caller, _) => RegisterAsync(caller), times, [], null, token);
        await RemindedUser.DeactivateAllAsync();
        return MeasurementOf(result);
    }

    /// <summary>Counts the ticks of a window, and the decisions and syncs of the whole cluster for one of them.</summary>
    public static async Task<Measurement> WatchAsync(TimeSpan window, CancellationToken token)
    {
        var (decisions, costs) = (await Costs.DecisionsAsync(token), await Costs.BeginAsync(token));
        var (before, clock) = (TickedUser.Ticks, Stopwatch.StartNew());
        await Task.Delay(window, token);
        var ticks = TickedUser.Ticks - before;
        if (ticks == 0)
            throw new BenchException($"No reminder has ticked in {window.TotalSeconds} s.");
        return Measurement.None with
        {
            Calls = ticks,
            OpsS = ticks / clock.Elapsed.TotalSeconds,
            Syncs = (await costs.EndAsync(token)).Syncs / ticks,
            Decisions = (await Costs.DecisionsAsync(token) - decisions) / ticks,
        };
    }

    /// <summary>Hundreds of callers overload the servers. A failed call then costs its time, and counts as no registration.</summary>
    private static async Task RetryAsync(Func<Task> call)
    {
        for (var attempt = 1; ; attempt++)
            try
            {
                await call();
                return;
            }
            catch (Exception exception) when (attempt < 10 && exception is RegisterException or OrleansException or TimeoutException)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(100));
            }
    }

    private static long LiveHeap()
    {
        GC.Collect();
        return GC.GetGCMemoryInfo(GCKind.FullBlocking).PromotedBytes;
    }

    private static Measurement MeasurementOf(LoadResult result) => new(0, "", "", 0, result.OpsPerSecond, result.P50Ms, result.P99Ms);

    private static Task ForEachAsync(int from, int to, Func<int, Task> call, CancellationToken token) =>
        Parallel.ForAsync(from, to, new ParallelOptions { MaxDegreeOfParallelism = Fillers, CancellationToken = token }, (number, _) =>
            new(call(number))
        );

    private Task RegisterAsync(int caller) =>
        RetryAsync(GrainsOf(caller).GetGrain<IRemindedUser>(Interlocked.Increment(ref s_last)).RemindAsync);

    private IGrainFactory GrainsOf(int number) => silos[number % silos.Length].GetRequiredService<IGrainFactory>();

    private ITickedUser UserOf(int user) => GrainsOf(user).GetGrain<ITickedUser>(user);
}

/// <summary>Makes reminders overdue without waiting: a guest with this clock registers them for a time that has passed.</summary>
internal sealed class ClockOfYesterday : TimeProvider
{
    public override DateTimeOffset GetUtcNow() => base.GetUtcNow().AddDays(-1);
}
