using Actors.Operations;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Repairing;
using Actors.Protocol.Register;
using Actors.Server.Background;
using Actors.Server.Hosting;
using Actors.Storage.RocksDb.Pacing;

namespace Actors.Server.Repairs;

/// <summary>Runs the rounds for one kind of store, and publishes which nodes are behind.</summary>
internal sealed class StoreRepairer(string store, RepairCalls calls, SyncHealth health, WriteOnceOptions options, Scheduler scheduler)
{
    /// <summary>The shortest pause between two catch-ups, and between two reports of a long one.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    /// <summary>One round fails whenever a node restarts, which says nothing about the other nodes.</summary>
    private const int FailuresMax = 3;

    private static readonly NodeSync Scanning = new()
    {
        Detail = "An anti-entropy pass runs, as after an upgrade, a change of nodes, several crashes or a long absence.",
    };

    private readonly SerialQueue _catchUps = new();
    private readonly SingleFlight<bool> _scans = new();
    private readonly JournalMatch _match = new();
    private Task<bool>? _urgentScan;
    private RepairRound? _scanning;
    private int _failures;

    public string Store => store;

    public string CatchUpName => $"catch-up of store '{store}'";

    public string ScanName => $"anti-entropy pass of store '{store}'";

    /// <summary>The round of the last catch-up; null if a scan has outdated that round.</summary>
    public RepairRound? Last { get; private set; }

    public Task<bool>? LatestScan => _scans.Latest;

    /// <summary>Whether a node that answers is behind, and the catch-up waits for another node.</summary>
    public bool IsHeldUp { get; private set; }

    /// <summary>Repairs what the journals name, if all nodes answer.</summary>
    /// <returns>Null if the stores cannot be compared.</returns>
    public Task<RepairRound?> CatchUpAsync(CancellationToken cancellationToken) =>
        _catchUps.RunAsync(() => RunCatchUpAsync(cancellationToken), cancellationToken);

    private async Task<RepairRound?> RunCatchUpAsync(CancellationToken cancellationToken)
    {
        try
        {
            var (round, absent) = await calls.OpenAsync(store, cancellationToken);
            await (
                round is null ? calls.PublishAsync(store, new(null), cancellationToken)
                : round.HasAllNodes ? CatchUpAsync(round, cancellationToken)
                : ReportAbsenceAsync(round, absent, cancellationToken)
            );
            _failures = 0;
            return Last = round;
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            if (++_failures >= FailuresMax)
                await PublishAsync(
                    _ => new() { Detail = $"The comparison keeps failing. {exception.Message}" },
                    KnownConflict,
                    cancellationToken
                );
            throw;
        }
    }

    /// <summary>Compares all rows of the nodes that answer, or joins the scan that runs.</summary>
    /// <param name="isUrgent">Whether a person waits for the scan.</param>
    /// <returns>Whether all nodes took part.</returns>
    public Task<bool> ScanAsync(bool isUrgent, CancellationToken stopping)
    {
        var scan = _scans.RunAsync(() => RunScanAsync(stopping));
        return isUrgent ? _urgentScan = scan : scan;
    }

    private async Task<bool> RunScanAsync(CancellationToken cancellationToken)
    {
        var (round, absent) = await calls.OpenAsync(store, cancellationToken);
        if (round is null || !round.Layout.Covers(round.Layout.Nodes.Except(absent.Keys)))
            return false;
        using var job = scheduler.Begin(ScanName, JobPriority.Low);
        job.Progress = () => $"{Amounts.OfBytes(round.Scanned)} compared";
        var (steps, paid) = (round.Scan(interrupted: _scanning), 0L);
        _scanning = round;
        // A scan without a node proves nothing, so it gives way when that node is back.
        foreach (var step in steps.TakeWhile(_ => round.HasAllNodes || Last is not { HasAllNodes: true }))
        {
            await job.RetryAsync(
                () => calls.TakeAsync(store, round.Layout, step, cancellationToken),
                IsTransient,
                Interval,
                cancellationToken
            );
            (job.Priority, job.RateLimit) =
                _urgentScan is { IsCompleted: false } ? (JobPriority.CatchUp, options.ListBytesPerSecond)
                : round is { HasAllNodes: true, JournalsSuffice: false } ? (JobPriority.Copy, options.ListBytesPerSecond)
                : (JobPriority.Low, options.ListBytesPerSecond / 8);
            await job.RestAsync(round.Scanned - paid, cancellationToken);
            paid = round.Scanned;
        }
        health.Count(round);
        // After any catch-up that began before the scan ended.
        await _catchUps.RunAsync(() => Task.FromResult(Last = null), cancellationToken);
        return round.HasAllNodes;
    }

    /// <summary>Repairs some keys on the nodes that answer.</summary>
    public async Task RepairAsync(IEnumerable<RegisterKey> keys, CancellationToken cancellationToken)
    {
        if (await calls.OpenAsync(store, cancellationToken) is not ({ } round, var absent) || absent.Count == round.Layout.Nodes.Count)
            return;
        foreach (var step in round.Repair(keys))
            await calls.TakeAsync(store, round.Layout, step, cancellationToken);
        health.Count(round);
    }

    private string? KnownConflict => health.ReportOf(store)?.Conflict;

    private async Task CatchUpAsync(RepairRound round, CancellationToken cancellationToken)
    {
        using var job = scheduler.Begin(CatchUpName, JobPriority.CatchUp);
        job.Progress = () => round.Left is > 0 and var left ? $"{Amounts.Of(left, "write")} left" : null;
        var reportedAt = TimeSpan.Zero;
        foreach (var step in round.CatchUp(_match))
        {
            await calls.TakeAsync(store, round.Layout, step, cancellationToken);
            await job.RestAsync(0, cancellationToken);
            round.IsIdle = !job.AreCallersBusy;
            if (round.Left == 0 || job.Elapsed - reportedAt < Interval)
                continue;
            var progress = new NodeSync { WritesBehind = round.Left, Detail = "The node is catching up." };
            await PublishAsync(node => round.Copied.ContainsKey(node) ? progress : Known(node), KnownConflict, cancellationToken);
            reportedAt = job.Elapsed;
        }
        health.Count(round);
        var lag =
            round.Conflict is not null ? new NodeSync { Detail = round.Conflict }
            : round.JournalsSuffice ? null
            : Scanning;
        await PublishAsync(_ => lag, round.Conflict, cancellationToken);
    }

    private Task ReportAbsenceAsync(RepairRound round, Dictionary<string, string> absent, CancellationToken cancellationToken)
    {
        IsHeldUp = round.Layout.Nodes.Except(absent.Keys).Any(node => Known(node) is not null);
        return PublishAsync(LagOf, KnownConflict, cancellationToken);

        NodeSync? LagOf(string node) =>
            absent.TryGetValue(node, out var reason)
                ? new() { WritesBehind = round.JournalsSuffice ? round.Backlog : null, Detail = reason }
            : Known(node) is { } lag ? lag with { Detail = $"The comparison waits for {string.Join(", ", absent.Keys)}." }
            : null;
    }

    /// <summary>A scan may take hours, so it waits for a node that restarts. A crash ends the node's session, and so the scan.</summary>
    private static bool IsTransient(Exception exception, TimeSpan waited) =>
        exception is StoreException or RegisterException && waited < Failures.GracePeriod;

    private NodeSync? Known(string node) =>
        health.ReportOf(store)?.Behind is { } behind ? behind.GetValueOrDefault(node) : SyncHealth.NotCompared;

    private Task PublishAsync(Func<string, NodeSync?> lagOf, string? conflict, CancellationToken cancellationToken)
    {
        var behind = from node in calls.StoreOf(store).Layout.Nodes let lag = lagOf(node) where lag is not null select (node, lag);
        return calls.PublishAsync(store, new(behind.ToDictionary(), conflict), cancellationToken);
    }
}
