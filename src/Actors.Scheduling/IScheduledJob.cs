namespace Actors;

/// <summary>Work for which a schedule plans times: see
/// <see cref="Microsoft.Extensions.DependencyInjection.ScheduleServiceCollectionExtensions"/>.</summary>
public interface IScheduledJob
{
    /// <summary>
    /// Makes an attempt at one occurrence. If it returns, the work is done, and the occurrence never runs again. If it throws, another
    /// attempt follows after a pause.
    /// </summary>
    /// <remarks>If a process dies during its attempt, another one follows too, even if the work was done a moment before. So make the
    /// changes idempotent by <see cref="ScheduledAttempt.Planned"/>, or send <see cref="ScheduledAttempt.Token"/> with them.</remarks>
    /// <param name="attempt">The attempt.</param>
    /// <param name="lost">
    /// Cancelled before another node can make the next attempt, at <see cref="ScheduleOptions.TimeLimit"/>, when an operator cancels the
    /// occurrence, and when this node stops. Then throw, as <see cref="CancellationToken.ThrowIfCancellationRequested"/> does: to return
    /// means that the work is done.
    /// </param>
    Task ExecuteAsync(ScheduledAttempt attempt, CancellationToken lost);
}

/// <summary>An attempt at one occurrence of a schedule.</summary>
/// <param name="Schedule">The name of the schedule.</param>
/// <param name="Planned">
/// The time for which the occurrence was planned, UTC. All its attempts have the same, and no other occurrence has it.
/// </param>
/// <param name="Number">1 for the first attempt.</param>
/// <param name="Token">
/// The fencing token: greater than that of every earlier attempt at this schedule. A process that is paused does not notice that another
/// one makes the next attempt. So send the token with everything that the job changes elsewhere, and refuse there any token that is smaller
/// than the greatest one seen.
/// </param>
public sealed record ScheduledAttempt(string Schedule, DateTimeOffset Planned, int Number, long Token);
