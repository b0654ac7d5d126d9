using System.Diagnostics;
using Actors.Bench.Load;
using Actors.Bench.Results;
using Actors.Bench.Storage;

namespace Actors.Bench.Application;

/// <summary>An application's load: each call writes the state of a random grain. A tenth of the grains gets a third of the calls, and a
/// tenth of the calls activates a grain.</summary>
internal sealed class SiloVisits(IGrainFactory grains, SiloOrder.Visit order)
{
    public const int Grains = 20_000,
        KiB = 1;

    private const int SaturatingCallers = 256;

    public async Task<Measurement> RunAsync(CancellationToken cancellationToken)
    {
        var result = await (
            order.PerSecond is { } rate
                // A thread of its own, so that a busy thread pool does not lower the load.
                ? Task
                    .Factory.StartNew(() => OfferAsync(rate), cancellationToken, TaskCreationOptions.LongRunning, TaskScheduler.Default)
                    .Unwrap()
                : ClosedLoop.RunAsync(SaturatingCallers, (_, _) => CallAsync(), order.Times, order.Processes!, null, cancellationToken)
        );
        // The callers are in one of the servers.
        return Measurement.Of(0, order.Way, "", 0, result with { Cpu = result.Cpu with { Client = TimeSpan.Zero } });
    }

    /// <summary>An open loop with Poisson arrivals. A latency counts from the moment at which its call was due.</summary>
    private async Task<LoadResult> OfferAsync(double rate)
    {
        var (clock, calls, latencies) = (Stopwatch.StartNew(), new List<Task>(), CallerLoop.NewHistogram());
        var (due, (warmUp, window)) = (TimeSpan.Zero, order.Times);
        OfferUntil(warmUp);
        var cpu = new CpuMeter(order.Processes!);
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
            await CallAsync();
            if (dueAt >= warmUp)
                lock (latencies)
                    latencies.RecordValue(Math.Clamp((clock.Elapsed - dueAt).Ticks, 1, TimeSpan.TicksPerMinute));
        }
    }

    private async Task CallAsync()
    {
        var rank = (int)(Grains * Math.Pow(Random.Shared.NextDouble(), 2));
        var grain = SiloLargeStates.GrainOf(grains, order.Way, KiB, rank);
        try
        {
            await grain.StoreRandomAsync(KiB * 1024, deactivates: rank > 0.81 * Grains);
        }
        catch (OrleansMessageRejectionException)
        {
            // Orleans gives up a call that meets several activations while they end.
            await grain.StoreRandomAsync(KiB * 1024, deactivates: false);
        }
    }
}
