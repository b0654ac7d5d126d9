using System.Diagnostics;
using System.Diagnostics.Metrics;
using Actors.Bench.Results;
using Actors.Server.Repairs;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Bench.Storage;

/// <summary>Counts the rows that the repairs of this process read. The first node coordinates them all.</summary>
internal static class SiloRepairs
{
    private static readonly MeterListener s_listener = new();
    private static long s_rows;

    static SiloRepairs()
    {
        s_listener.InstrumentPublished = (instrument, listener) =>
        {
            if (instrument.Name == "write_once.repair.rows")
                listener.EnableMeasurementEvents(instrument);
        };
        s_listener.SetMeasurementEventCallback<long>(
            (_, rows, tags, _) => Interlocked.Add(ref s_rows, tags[^1].Value is "copied" ? 0 : rows)
        );
        s_listener.Start();
    }

    /// <inheritdoc cref="SiloOrder.Sync"/>
    public static async Task<Measurement> SyncAsync(IServiceProvider services, CancellationToken cancellationToken)
    {
        var began = Stopwatch.GetTimestamp();
        var status = await services.GetRequiredService<ClusterRepair>().SyncAsync(scans: false, _ => Task.CompletedTask, cancellationToken);
        if (status.Refusal is { } refusal)
            throw new BenchException(refusal);
        return Measurement.None with { ReadyS = Stopwatch.GetElapsedTime(began).TotalSeconds, Rows = Interlocked.Exchange(ref s_rows, 0) };
    }
}
