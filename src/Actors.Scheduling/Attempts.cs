using Actors.Log.Locks;
using Actors.Protocol.Scheduling;
using Actors.Runtime;
using Actors.Server.Scheduling;
using Microsoft.Extensions.Logging;

namespace Actors.Scheduling;

/// <summary>The attempts of this process at the occurrences of one schedule. An attempt holds the lock of the schedule.</summary>
internal sealed class Attempts(string name, Func<ScheduleOptions> present, JobCalls calls, ScheduleStore store, ILogger logger)
{
    /// <summary>How long a job has to end once its attempt is over.</summary>
    public static readonly TimeSpan Grace = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromSeconds(1);

    private readonly LogThrottle _failed = new(store.Time);
    private readonly AbandonedJobs _abandoned = new(store, present().Lease, logger);

    private ScheduleOptions Options => present();

    /// <summary>Completes when the occurrence has a result, of this process or another one.</summary>
    public async Task SeeThroughAsync(TimeSpan planned, CancellationToken stopping)
    {
        while (!stopping.IsCancellationRequested)
            try
            {
                if ((await store.FindAsync(name, stopping))?.Find(planned) is not { } seen || !seen.IsOpen())
                    return;
                _abandoned.RequireRoom();
                await using var turn = await TakeTurnAsync(seen, stopping);
                if (turn is not null)
                    await AttemptAsync(planned, turn, stopping);
            }
            catch (Exception exception) when (!stopping.IsCancellationRequested)
            {
                if (_failed.IsDue(exception.Message))
                    logger.CannotAsk(exception, name, Times.ToUtc(planned), exception.Message);
                await Task.Delay(PauseAfterFailure, store.Time, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
            catch (Exception)
            {
                // This node stops.
            }
    }

    /// <summary>Waits for the lock, as long as the occurrence stays as it is.</summary>
    /// <returns>The lock; null if the occurrence has changed.</returns>
    private async Task<HeldLock?> TakeTurnAsync(Occurrence seen, CancellationToken stopping)
    {
        using var enough = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        var turn = HoldAsync(seen, enough.Token);
        var change = store.UntilAsync(name, schedule => schedule?.Find(seen.Planned) != seen, enough.Token);
        await Task.WhenAny(turn, change);
        await enough.CancelAsync();
        await change.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await ((Task)turn).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return turn.IsCanceled ? null : await turn;
    }

    private async Task<HeldLock?> HoldAsync(Occurrence seen, CancellationToken cancellationToken)
    {
        await Task.Delay(seen.DelayOf(store.Nodes.Own, Options.RetryDelay, Options.Lease), store.Time, cancellationToken);
        var lockName = Options.MayOverlap ? $"{name}/{Times.ToUtc(seen.Planned):O}" : name;
        // The attempt under way may have the lock of the other kind, because its silo has or had another MayOverlap.
        if (seen.State == OccurrenceState.Running)
            lockName = (await store.Locks.Leases.FindAllAsync(cancellationToken))
                .FirstOrDefault(held => held.Grant.Token == seen.Token)
                .Lock
                ?? lockName;
        // Even a refused request is a write, and all other silos would make one for each attempt that outlasts the lease.
        if (seen.Node is not null && seen.Node != store.Nodes.Own)
            await store.Locks.Leases.WatchAsync(lockName, cancellationToken).AnyAsync(static holder => holder is null, cancellationToken);
        return await store.Locks.HoldAsync(lockName, Timeout.InfiniteTimeSpan, Options.Lease, cancellationToken);
    }

    private async Task AttemptAsync(TimeSpan planned, HeldLock turn, CancellationToken stopping)
    {
        var begin = new AttemptBegin(planned, turn.Token, store.Now, Options.Attempts);
        // Also while this node stops: an attempt that has begun without an end counts as a failure.
        if (!await store.InsistAsync(new(name, store.Nodes.Own) { Begins = begin }, store.Closing))
            return;
        // An operator may have removed the schedule meanwhile, or cancelled the occurrence.
        if ((await store.FindAsync(name, store.Closing))?.Find(planned) is { } begun && begun.IsOpen())
            await WorkAsync(new ScheduledAttempt(name, Times.ToOffset(planned), begun.Attempt, turn.Token), turn, stopping);
    }

    /// <summary>The stop of this node only tells the job to end. Until it does, it keeps the lock, and its attempt has no end: otherwise
    /// the next attempt would begin beside it.</summary>
    private async Task WorkAsync(ScheduledAttempt attempt, HeldLock turn, CancellationToken stopping)
    {
        using var lost = CancellationTokenSource.CreateLinkedTokenSource(turn.Lost, stopping);
        using var watching = CancellationTokenSource.CreateLinkedTokenSource(turn.Lost);
        var late = Task.Delay(Options.TimeLimit ?? Timeout.InfiniteTimeSpan, store.Time, watching.Token);
        var cancelled = store.UntilAsync(name, schedule => schedule?.Ends(Times.Of(attempt.Planned)) == true, watching.Token);
        var work = calls.CallAsync(attempt, lost.Token);
        var isEarly = await Task.WhenAny(work, late, cancelled) == work;
        var why =
            !isEarly && late.IsCompletedSuccessfully ? $"The attempt took longer than its time limit of {Options.TimeLimit}."
            : turn.Lost.IsCancellationRequested ? "The node has lost its lock."
            : !isEarly ? "The occurrence already has a result."
            : null;
        await watching.CancelAsync();
        if (!isEarly)
        {
            await lost.CancelAsync();
            await ((Task)work).WaitAsync(Grace, store.Time, store.Closing).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        if (!work.IsCompleted)
        {
            await _abandoned.AddAsync(attempt, why!, EndLateAsync(attempt, work));
            // Without the lock, the next attempt ends this one. Until then, its job may still return in time.
            if (!turn.Lost.IsCancellationRequested)
                await EndAsync(attempt, $"{why} Its job did not end, and was abandoned.");
        }
        else if (await work is not { } error)
            await EndAsync(attempt, error: null);
        else if (why is null && stopping.IsCancellationRequested)
            await EndAsync(attempt, "The node has stopped.", isInterrupted: true);
        else
        {
            if (why is not null)
                logger.Over(name, attempt.Planned, attempt.Number, why);
            await EndAsync(attempt, why ?? error);
        }
    }

    /// <summary>Work that is done counts, as long as the occurrence has no other result.</summary>
    private async Task EndLateAsync(ScheduledAttempt attempt, Task<string?> work)
    {
        if (await work is null)
            await EndAsync(attempt, error: null);
    }

    private async Task EndAsync(ScheduledAttempt attempt, string? error, bool isInterrupted = false)
    {
        var end = new AttemptEnd(Times.Of(attempt.Planned), attempt.Token, store.Now, Options.Attempts, error, isInterrupted);
        var counts = await store.InsistAsync(new(name, store.Nodes.Own) { Ends = end }, store.Closing);
        if (isInterrupted)
            logger.Interrupted(name, attempt.Planned, attempt.Number);
        else if (error is null && counts)
            logger.IsDone(name, attempt.Planned, attempt.Number);
        else if (error is null)
            logger.TooLate(name, attempt.Planned, attempt.Number);
    }
}
