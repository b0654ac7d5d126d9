using Actors.Server.Scheduling;
using Microsoft.Extensions.Logging;

namespace Actors.Scheduling;

/// <summary>The jobs of one schedule that still run in this process, although their attempts are over. Each holds a lock of its own, which
/// keeps nothing out: it shows the job to all processes, and ends with this one.</summary>
internal sealed class AbandonedJobs(ScheduleStore store, TimeSpan lease, ILogger logger)
{
    /// <summary>Each may keep a thread.</summary>
    public const int CountMax = 100;

    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromSeconds(1);

    private int _count;

    /// <exception cref="InvalidOperationException">This process has too many.</exception>
    public void RequireRoom()
    {
        if (Volatile.Read(ref _count) >= CountMax)
            throw new InvalidOperationException($"{CountMax} abandoned jobs of the schedule still run here. Restart this process.");
    }

    /// <summary>Completes when the other processes can see the job, or that has failed once.</summary>
    public Task AddAsync(ScheduledAttempt attempt, string why, Task job)
    {
        var shown = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        logger.Abandoned(attempt.Schedule, attempt.Planned, attempt.Number, why, attempt.Token);
        return Task.WhenAny(shown.Task, ShowAsync(attempt, job, shown));
    }

    private async Task ShowAsync(ScheduledAttempt attempt, Task job, TaskCompletionSource shown)
    {
        Interlocked.Increment(ref _count);
        var name = Occurrences.LockOfAbandoned(attempt.Schedule, attempt.Planned, attempt.Token);
        while (!job.IsCompleted && !store.Closing.IsCancellationRequested)
            try
            {
                await using var held = await store.Locks.HoldAsync(name, Timeout.InfiniteTimeSpan, lease, store.Closing);
                shown.TrySetResult();
                await job.WaitAsync(held!.Lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
            catch (Exception)
            {
                // The schedule must go on, also if the lock is refused.
                shown.TrySetResult();
                await Task.Delay(PauseAfterFailure, store.Time, store.Closing).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        Interlocked.Decrement(ref _count);
        if (job.IsCompleted)
            logger.AbandonedEnds(attempt.Schedule, attempt.Planned, attempt.Number);
    }
}
