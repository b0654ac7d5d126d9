using System.Diagnostics.Tracing;
using System.Globalization;
using Actors.Bench.Storage;

namespace Actors.Bench.ManySilos;

/// <summary>The synced writes of the three servers, and the bytes of all packets in the network of this process.</summary>
internal sealed record Costs(double Syncs, double Bytes)
{
    private static readonly HttpClient Http = new(new SocketsHttpHandler { UseProxy = false });

    /// <summary>The counts so far. The bytes are read last here and first at the end, so that the metrics are not among them.</summary>
    public static async Task<Costs> BeginAsync(CancellationToken token) => new(await SyncsAsync(token), LoopbackBytes());

    /// <summary>What has come to these counts since.</summary>
    public async Task<Costs> EndAsync(CancellationToken token)
    {
        var bytes = LoopbackBytes() - Bytes;
        return new(await SyncsAsync(token) - Syncs, bytes);
    }

    /// <summary>The registers that have been decided so far. Each server is an acceptor of all of them.</summary>
    public static async Task<double> DecisionsAsync(CancellationToken token) =>
        (await MetricsAsync(token)).Max(page => NumberAfter(page, "write_once_registers_decided_total{", "} "));

    private static async Task<double> SyncsAsync(CancellationToken token) =>
        (await MetricsAsync(token)).Sum(page => NumberAfter(page, "write_once_store_write_duration_seconds_count", "} "));

    private static Task<string[]> MetricsAsync(CancellationToken token) =>
        Task.WhenAll(
            Enumerable.Range(0, SiloSettings.Count).Select(node => Http.GetStringAsync($"{SiloCluster.HttpOf(node)}/metrics", token))
        );

    private static double LoopbackBytes() => NumberAfter(File.ReadAllText("/proc/self/net/dev"), " lo:", ":");

    private static double NumberAfter(string text, string name, string separator)
    {
        var line = text.Split('\n').Single(line => line.Contains(name, StringComparison.Ordinal));
        return double.Parse(line.Split(separator)[^1].Trim().Split(' ')[0], CultureInfo.InvariantCulture);
    }
}

/// <summary>Counts the bytes that the sockets of this process receive.</summary>
internal sealed class FetchedBytes : EventListener
{
    private TaskCompletionSource<double>? _next;

    /// <summary>The count at the runtime's next report.</summary>
    public Task<double> ReadAsync() => (_next = new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;

    protected override void OnEventSourceCreated(EventSource eventSource)
    {
        if (eventSource.Name == "System.Net.Sockets")
            EnableEvents(
                eventSource,
                EventLevel.Critical,
                EventKeywords.None,
                new Dictionary<string, string?> { ["EventCounterIntervalSec"] = "1" }
            );
    }

    protected override void OnEventWritten(EventWrittenEventArgs eventData)
    {
        if (eventData.Payload is [IDictionary<string, object> counter] && counter["Name"] is "bytes-received")
            _next?.TrySetResult((double)counter["Mean"]);
    }
}
