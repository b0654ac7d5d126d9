using Actors.Operations;

namespace Actors;

/// <summary>
/// Shows and steers the schedules of an application: see <c>AddSchedule</c> in the package <c>Actors.Scheduling</c>, which provides this
/// service.
/// <code>
/// foreach (var schedule in await schedules.ListAsync())
///     Console.WriteLine($"{schedule.Name}: {schedule.Next}");
/// </code>
/// </summary>
/// <remarks>All calls throw a <see cref="RegisterException"/> if no quorum answers.</remarks>
public interface ISchedules
{
    /// <summary>The schedules that this application has, and all others that the cluster remembers, in the order of their
    /// names.</summary>
    Task<IReadOnlyList<ScheduleStatus>> ListAsync(CancellationToken cancellationToken = default);

    /// <summary>Has an occurrence begin now, also while the schedule is paused. If another one is open, it waits for the end of that one,
    /// unless occurrences may overlap. It does not wait for the work.</summary>
    /// <returns>False if the cluster knows no such schedule, or if 100 of its occurrences are open.</returns>
    Task<bool> RunAsync(string name, CancellationToken cancellationToken = default);

    /// <summary>Gives an open occurrence its result: it has failed, and no attempt follows. The token of its job is cancelled. A job that
    /// has not ended 5 s later is abandoned, and the schedule goes on: see <see cref="ScheduleStatus.Abandoned"/>. It does not wait for the
    /// job.</summary>
    /// <param name="name">The schedule.</param>
    /// <param name="planned">The occurrence; null for the oldest that runs, or else the oldest that waits.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <returns>False if there is no such occurrence, or if it has another result.</returns>
    Task<bool> CancelAsync(string name, DateTimeOffset? planned = null, CancellationToken cancellationToken = default);

    /// <summary>Has no further occurrence begin until <see cref="ResumeAsync"/>. Those that are due meanwhile are left out. One that is
    /// open goes on, with all its attempts.</summary>
    /// <returns>False if the cluster knows no such schedule.</returns>
    Task<bool> PauseAsync(string name, CancellationToken cancellationToken = default);

    /// <summary>Ends the pause. The next occurrence that is due begins.</summary>
    /// <returns>False if the cluster knows no such schedule.</returns>
    Task<bool> ResumeAsync(string name, CancellationToken cancellationToken = default);

    /// <summary>Removes a schedule that the application no longer has, with its history. If a silo with the schedule starts later,
    /// the schedule begins anew. What was due before never runs.</summary>
    /// <returns>False if a running silo has the schedule, or if the cluster knows no such schedule.</returns>
    Task<bool> RemoveAsync(string name, CancellationToken cancellationToken = default);
}
