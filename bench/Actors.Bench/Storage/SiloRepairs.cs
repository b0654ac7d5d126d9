using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Net.NetworkInformation;
using Actors.Bench.Results;
using Actors.Server.Node;
using Actors.Server.Repairs;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Bench.Storage;

/// <summary>Runs the product's repair on orders, and counts the rows that it reads.</summary>
internal sealed class SiloRepairs : IDisposable
{
    private readonly MeterListener _listener = new();
    private readonly ClusterRepair _repair;
    private readonly RegisterHost _registers;
    private (CancellationTokenSource Stop, Task Running)? _background;
    private long _rows;

    public SiloRepairs(ClusterRepair repair, RegisterHost registers)
    {
        (_repair, _registers) = (repair, registers);
        _listener.InstrumentPublished = (instrument, listener) =>
        {
            if (instrument.Name == "write_once.repair.rows")
                listener.EnableMeasurementEvents(instrument);
        };
        _listener.SetMeasurementEventCallback<long>(
            (_, rows, tags, _) => Interlocked.Add(ref _rows, tags[^1].Value is "copied" ? 0 : rows)
        );
        _listener.Start();
    }

    /// <summary>Takes the place of the service that repairs all the time.</summary>
    public static void Add(IServiceCollection services) =>
        services.AddSingleton<SiloRepairs>().Remove(services.Single(service => service.ImplementationType == typeof(RepairService)));

    /// <inheritdoc cref="SiloOrder.Sync"/>
    public async Task<Measurement> SyncAsync(bool scans, CancellationToken cancellationToken)
    {
        var (began, sent, rows) = (Stopwatch.GetTimestamp(), SentBytes(), _rows);
        if (await _repair.SyncAsync(scans, _ => Task.CompletedTask, cancellationToken) is { Refusal: { } refusal })
            throw new BenchException(refusal);
        return Measurement.None with
        {
            ReadyS = Stopwatch.GetElapsedTime(began).TotalSeconds,
            Rows = _rows - rows,
            Bytes = SentBytes() - sent,
        };
    }

    /// <inheritdoc cref="SiloOrder.Repair"/>
    public async Task<Measurement> SwitchAsync(SiloOrder.Repair order)
    {
        if (_background is var (stop, running))
        {
            await stop.CancelAsync();
            await running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        var next = new CancellationTokenSource();
        _background = order.IsOn ? (next, _repair.RunAsync(next.Token)) : null;
        if (!order.KeepsJournal)
            await _registers.Node.DoAsync(acceptors => acceptors.Repairs.Journal.End());
        return Measurement.None;
    }

    public void Dispose() => _listener.Dispose();

    private static long SentBytes() =>
        NetworkInterface
            .GetAllNetworkInterfaces()
            .First(link => link.NetworkInterfaceType == NetworkInterfaceType.Loopback)
            .GetIPStatistics()
            .BytesSent;
}
