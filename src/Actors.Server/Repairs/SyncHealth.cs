using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Repairing;
using Actors.Runtime.Metrics;
using Actors.Server.Background;
using Actors.Server.Transport;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Repairs;

/// <summary>Keeps the last reports of the coordinator, for the status, the gauges and the list of problems.</summary>
internal sealed partial class SyncHealth(IOptions<SiloOptions> silo, [OwnClock] TimeProvider time, ILogger<SyncHealth> logger)
    : IProblemSource,
        IDisposable
{
    /// <summary>Nodes are down for some minutes in each deployment.</summary>
    public static readonly TimeSpan LagMax = TimeSpan.FromMinutes(15);

    private static readonly Meter Instruments = new(WriteOnceMeter.Name);
    private static readonly ConcurrentDictionary<SyncHealth, IReadOnlyList<string>> Running = new();

    private static readonly Counter<long> Rows = Instruments.CreateCounter<long>(
        "write_once.repair.rows",
        "{row}",
        "Rows that repairs have compared or copied, by outcome."
    );

    private readonly ConcurrentDictionary<string, SyncReport> _reports = new();
    private readonly Failures _lags = new(time);
    private readonly Lock _lock = new();

    static SyncHealth() =>
        Instruments.CreateObservableGauge(
            "write_once.repair.behind",
            () => Running.SelectMany(each => each.Key.Observe(each.Value)),
            "{write}",
            "About how many writes a node may lack: 0 if the node is in sync, otherwise at least 1."
        );

    public static NodeSync NotCompared { get; } = new() { Detail = "The replicas have not been compared yet." };

    public Failures Failures { get; } = new(time, failure => LogFailed(logger, failure.Subject, failure.Reason), logger);

    public string? Conflict => _reports.Values.Select(report => report.Conflict).FirstOrDefault(conflict => conflict is not null);

    private KeyValuePair<string, object?> Node => new(WriteOnceMeter.NodeTag, silo.Value.SiloName);

    public SyncReport? ReportOf(string store) => _reports.GetValueOrDefault(store);

    /// <inheritdoc cref="NodeDetails.Behind"/>
    public IReadOnlyDictionary<string, NodeSync>? FindBehind() =>
        ReportOf(StoreIds.Registers)?.Behind is { } registers && ReportOf(StoreIds.Clustering)?.Behind is { } clustering
            ? registers.UnionBy(clustering, node => node.Key).ToDictionary()
            : null;

    public void Take(string store, SyncReport report, IReadOnlyList<string> nodes)
    {
        using var alone = _lock.EnterScope();
        if (report.Conflict is { } conflict && conflict != ReportOf(store)?.Conflict)
            LogConflict(logger, conflict);
        (_reports[store], Running[this]) = (report, nodes);
        var behind = FindBehind();
        foreach (var node in nodes.Union(_lags.Subjects))
            _lags.Note(node, behind?.GetValueOrDefault(node)?.Detail);
    }

    public void Count(RepairRound round)
    {
        Rows.Add(round.Rows, Node, new(WriteOnceMeter.OutcomeTag, round.Scanned > 0 ? "scanned" : "compared"));
        Rows.Add(round.Copied.Values.Sum(), Node, new(WriteOnceMeter.OutcomeTag, "copied"));
    }

    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken) =>
        Task.FromResult(Conflict is { } conflict ? [Differing(conflict)] : _lags.Lasting(LagMax, Lagging));

    public void Dispose() => Running.TryRemove(this, out _);

    private static Finding Lagging(Failure lag) =>
        new(
            ProblemNames.UnderReplicated,
            lag.Subject,
            $"Node {lag.Subject} may lack confirmed writes, which then have one copy fewer. {lag.Reason}",
            "Fix that cause, and run 'actors sync'. Stop no other node until the command has ended."
        );

    private static Finding Differing(string conflict) =>
        new(
            ProblemNames.ReplicasDiffer,
            "stores",
            $"{conflict} Repair changes neither value.",
            "Copy the data directories, compare the values with 'actors register acceptors', and replace the node with the wrong value."
        );

    private IEnumerable<Measurement<long>> Observe(IReadOnlyList<string> nodes) =>
        FindBehind() is { } behind
            ? from node in nodes
            let writes = behind.TryGetValue(node, out var sync) ? Math.Max(1, sync.WritesBehind ?? 1) : 0
            select new Measurement<long>(writes, Node, new("write_once.peer", node))
            : [];

    [LoggerMessage(Level = LogLevel.Debug, Message = "The {Work} has failed and will be retried: {Reason}")]
    private static partial void LogFailed(ILogger logger, string work, string reason);

    [LoggerMessage(Level = LogLevel.Error, Message = "{Conflict} Repair changes neither value. 'actors status' says what to do.")]
    private static partial void LogConflict(ILogger logger, string conflict);
}
