using Actors.Operations;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Repairing;
using Actors.Protocol.Register;
using Actors.Server.Background;
using Actors.Server.Hosting;
using Microsoft.Extensions.Options;

namespace Actors.Server.Repairs;

/// <summary>Decides when the replicas are compared: in the background, for the sweep, and for an operator.</summary>
internal sealed class ClusterRepair(
    RepairCalls calls,
    SyncHealth health,
    Scheduler scheduler,
    JobHost host,
    IOptions<WriteOnceOptions> options,
    [OwnClock] TimeProvider time
)
{
    /// <summary>The pause after a scan is so many times as long as the scan, from an hour to a day.</summary>
    private const int PauseFactor = 10;

    /// <summary>A catch-up fails if the coordinator's catch-up overtakes it.</summary>
    private const int AttemptsMax = 5;

    private static readonly TimeSpan SyncPause = TimeSpan.FromMilliseconds(250);

    private readonly StoreRepairer _registers = new(StoreIds.Registers, calls, health, options.Value, scheduler),
        _clustering = new(StoreIds.Clustering, calls, health, options.Value, scheduler);

    private ClusterLayout Layout => calls.StoreOf(StoreIds.Registers).Layout;

    private bool IsOn => Layout.Nodes.Count > 1;

    public Task RunAsync(CancellationToken stopping)
    {
        Routine[] routines = [CatchUps(_registers), CatchUps(_clustering), Scans(_registers), Scans(_clustering)];
        return Task.WhenAll(routines.Select(routine => scheduler.Until(stopping).RunAsync(routine)));
    }

    /// <summary>Gives the nodes that answer the last versions of some states.</summary>
    public Task RepairAsync(IEnumerable<string> logs, CancellationToken cancellationToken) =>
        IsOn ? _registers.RepairAsync(logs.Select(log => new SlotKey(log, 0).Key), cancellationToken) : Task.CompletedTask;

    /// <summary>Empties the journals of the registers by a catch-up, which needs all nodes.</summary>
    public async Task<bool> TryEmptyJournalsAsync(CancellationToken cancellationToken)
    {
        var attempts = 0;
        await RepeatAsync("erasure of the journals", AttemptAsync, cancellationToken);
        return attempts <= AttemptsMax;

        async Task<bool> AttemptAsync() =>
            ++attempts > AttemptsMax || !IsOn || await _registers.CatchUpAsync(cancellationToken) is null or { HasAllNodes: true };
    }

    /// <summary>Waits until each acceptor has all that was decided before the call, durably.</summary>
    /// <param name="scans">Whether to compare all rows even if the journals suffice.</param>
    /// <param name="show">Gets the progress.</param>
    public async Task<SyncStatus> SyncAsync(bool scans, Func<SyncStatus, Task> show, CancellationToken cancellationToken)
    {
        if (!IsOn)
            return new(InSync: true);
        var syncing = Task.WhenAll(SyncAsync(_registers, scans, cancellationToken), SyncAsync(_clustering, scans, cancellationToken));
        while (!await scheduler.EndsWithinAsync(syncing, SyncPause, CancellationToken.None))
            await show(new(Behind: health.FindBehind()));
        var refusal = Array.Find(await syncing, reason => reason is not null);
        return new(InSync: refusal is null, refusal);
    }

    /// <returns>Why waiting does not help; null if the stores are in sync.</returns>
    private async Task<string?> SyncAsync(StoreRepairer store, bool scans, CancellationToken cancellationToken)
    {
        Task<bool>? earlier = store.LatestScan,
            scan = null;
        RepairRound? round = null;
        await RepeatAsync($"sync of store '{store.Store}'", AttemptAsync, cancellationToken);
        return round is null ? "A node's IRegisterStore does not implement ReadPage, so the replicas cannot be compared." : round.Conflict;

        async Task<bool> AttemptAsync()
        {
            if (scan is { IsCompleted: true } ended)
            {
                scan = null;
                scans &= !await ended || ended == earlier;
            }
            round = await store.CatchUpAsync(cancellationToken);
            if (round is null || (round.HasAllNodes && round.JournalsSuffice && !scans))
                return true;
            // The scan outlasts a caller that gives up. The scan of another node may end first.
            if (round.HasAllNodes)
                await scheduler.EndsWithinAsync(
                    scan ??= store.ScanAsync(isUrgent: true, host.Stopping),
                    StoreRepairer.Interval,
                    cancellationToken
                );
            return false;
        }
    }

    /// <summary>Repeats an attempt for an operator until it returns true.</summary>
    private async Task RepeatAsync(string subject, Func<Task<bool>> attempt, CancellationToken cancellationToken)
    {
        var routine = new Routine(subject, health.Failures, async _ => await attempt() ? new PassResult.Finished() : new PassResult.Done());
        await scheduler.Until(cancellationToken).RunAsync(routine with { Check = SyncPause });
        cancellationToken.ThrowIfCancellationRequested();
    }

    /// <summary>Each catch-up reads the rows of the writes in flight, so a busy cluster waits for up to 100,000 votes.</summary>
    internal static TimeSpan PauseAt(double votesPerSecond) =>
        StoreRepairer.Interval * (votesPerSecond < 500 ? 1 : Math.Clamp(50_000 / votesPerSecond, 1, 5));

    private Routine CatchUps(StoreRepairer store)
    {
        var began = time.GetTimestamp();
        return new(store.CatchUpName, health.Failures, async token =>
        {
            (var seconds, began) = (time.GetElapsedTime(began).TotalSeconds, time.GetTimestamp());
            var round = await store.CatchUpAsync(token);
            return new PassResult.Done(PauseAt(round is { HasAllNodes: true } ? round.Backlog / Math.Max(1, seconds) : 0));
        })
        {
            First = StoreRepairer.Interval,
            Interval = StoreRepairer.Interval,
            Check = StoreRepairer.Interval,
            Retry = failures => Math.Min(failures, 4) * StoreRepairer.Interval,
            IsDue = (waited, pause) => waited >= pause && IsOn && calls.Coordinates,
        };
    }

    private Routine Scans(StoreRepairer store) =>
        new(store.ScanName, health.Failures, async token =>
        {
            var began = time.GetTimestamp();
            await store.ScanAsync(isUrgent: false, token);
            return new PassResult.Done(TimeSpan.FromHours(Math.Clamp(PauseFactor * time.GetElapsedTime(began).TotalHours, 1, 24)));
        })
        {
            First = TimeSpan.FromHours(1),
            Retry = _ => options.Value.SweepInterval,
            IsDue = (waited, pause) =>
                store.Last switch
                {
                    null => false,
                    { HasAllNodes: true, JournalsSuffice: false } => true,
                    var last when (last.HasAllNodes ? last.WantsScan : store.IsHeldUp) => waited >= options.Value.SweepInterval,
                    _ => waited >= pause,
                } && calls.Coordinates,
        };
}
