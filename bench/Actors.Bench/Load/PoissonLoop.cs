using System.Diagnostics;

namespace Actors.Bench.Load;

/// <summary>An open loop with Poisson arrivals. A latency counts from the moment at which its call was due.</summary>
internal static class PoissonLoop
{
    /// <param name="servers">The servers, whose CPU time counts.</param>
    public static Task<LoadResult> RunAsync(
        double perSecond,
        Func<Task> call,
        LoadTimes times,
        IReadOnlyList<int> servers,
        CancellationToken cancellationToken
    ) =>
        // A thread of its own, so that a busy thread pool does not lower the load.
        Task
            .Factory.StartNew(
                () => OfferAsync(perSecond, call, times, servers),
                cancellationToken,
                TaskCreationOptions.LongRunning,
                TaskScheduler.Default
            )
            .Unwrap();

    private static async Task<LoadResult> OfferAsync(double rate, Func<Task> call, LoadTimes times, IReadOnlyList<int> servers)
    {
        var (clock, calls, latencies) = (Stopwatch.StartNew(), new List<Task>(), CallerLoop.NewHistogram());
        var (due, (warmUp, window)) = (TimeSpan.Zero, times);
        OfferUntil(warmUp);
        var cpu = new CpuMeter(servers);
        OfferUntil(warmUp + window);
        await Task.WhenAll(calls);
        return new(latencies, clock.Elapsed - warmUp, cpu.Read(), null);

        void OfferUntil(TimeSpan end)
        {
            for (; due < end; due += TimeSpan.FromSeconds(-Math.Log(1 - Random.Shared.NextDouble()) / rate))
            {
                if (due - clock.Elapsed is { Ticks: > 0 } early)
                    Thread.Sleep((int)Math.Ceiling(early.TotalMilliseconds));
                calls.Add(TimeAsync(due));
            }
        }

        async Task TimeAsync(TimeSpan dueAt)
        {
            await call();
            if (dueAt >= warmUp)
                lock (latencies)
                    latencies.RecordValue(Math.Clamp((clock.Elapsed - dueAt).Ticks, 1, TimeSpan.TicksPerMinute));
        }
    }
}
