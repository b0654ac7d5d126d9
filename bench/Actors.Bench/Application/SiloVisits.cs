using System.Diagnostics.Metrics;
using Actors.Bench.Load;
using Actors.Bench.Results;
using Actors.Bench.Storage;
using Actors.Server.Hosting;

namespace Actors.Bench.Application;

/// <summary>An application's load: each call writes the state of a random grain. A tenth of the grains gets a third of the calls, and a
/// tenth of the calls activates a grain.</summary>
internal sealed class SiloVisits(IGrainFactory grains, SiloOrder.Visit order)
{
    public const int Grains = 20_000,
        KiB = 1;

    private const int SaturatingCallers = 256;

    private static readonly TimeSpan SweepMax = TimeSpan.FromMinutes(10);

    private long _calls;

    public async Task<Measurement> RunAsync(CancellationToken cancellationToken)
    {
        var result = await (
            order.PerSecond is { } rate ? PoissonLoop.RunAsync(rate, CallAsync, order.Times, order.Processes!, cancellationToken)
            : order.AwaitsSweep ? SaturateUntilSweptAsync(cancellationToken)
            : SaturateAsync(order.Times, until: null, cancellationToken)
        );
        // The callers are in one of the servers.
        var ofServers = result with { Cpu = result.Cpu with { Client = TimeSpan.Zero } };
        return Measurement.Of(0, order.Way, "", 0, ofServers) with { Calls = _calls };
    }

    private Task<LoadResult> SaturateAsync(LoadTimes times, Task? until, CancellationToken cancellationToken) =>
        ClosedLoop.RunAsync(SaturatingCallers, (_, _) => CallAsync(), times, order.Processes!, null, cancellationToken, until);

    /// <summary>The callers are on the first node, which also runs the sweep.</summary>
    private async Task<LoadResult> SaturateUntilSweptAsync(CancellationToken cancellationToken)
    {
        var swept = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.Name == "write_once.sweep.duration")
                listener.EnableMeasurementEvents(instrument);
        };
        listener.SetMeasurementEventCallback<double>((_, _, _, _) => swept.TrySetResult());
        listener.Start();
        TimeSpan[] atLeast = [order.Times.Window, new WriteOnceOptions().SweepInterval];
        var until = Task.WhenAll(swept.Task, Task.Delay(order.Times.WarmUp + atLeast.Max(), cancellationToken));
        var result = await SaturateAsync(order.Times with { Window = order.Times.Window + SweepMax }, until, cancellationToken);
        return swept.Task.IsCompleted ? result : throw new BenchException($"No pass of the sweep has ended within {result.Window}.");
    }

    private async Task CallAsync()
    {
        Interlocked.Increment(ref _calls);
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
