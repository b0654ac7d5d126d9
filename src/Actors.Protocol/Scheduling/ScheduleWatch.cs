namespace Actors.Protocol.Scheduling;

/// <summary>Tells whether a schedule needs a person, by the calendar and the clock of one process.</summary>
/// <param name="calendar">The calendar of the process.</param>
/// <param name="mayOverlap">Whether an occurrence may begin while another one is open.</param>
/// <param name="overdueAfter">How long after its time an occurrence may be open; null for until the next one is due.</param>
/// <param name="startedAt">When the process got the schedule.</param>
internal sealed class ScheduleWatch(ICalendar calendar, bool mayOverlap, TimeSpan? overdueAfter, TimeSpan startedAt)
{
    /// <summary>With the default options, the nodes make up for the death of one of them within this time.</summary>
    public static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(30);

    /// <summary>The first occurrence that is overdue; null if none is.</summary>
    public Overdue? FindOverdue(Schedule seen, TimeSpan now)
    {
        foreach (var occurrence in seen.Occurrences.Where(each => each.IsOpen()))
            if (DeadlineOf(occurrence, seen) is { } deadline && deadline < now)
                return new(occurrence.Planned, deadline);
        // Another calendar is watched by the processes that have it.
        if (seen.IsPaused || (seen.Calendar ?? calendar.Id) != calendar.Id || (overdueAfter is not null && seen.IsBusy(mayOverlap)))
            return null;
        var floor = seen.Calendar is null && startedAt > seen.Floor() ? startedAt : seen.Floor();
        return calendar.Next(floor) is { } due && due + GracePeriod < now ? new(due, due + GracePeriod) : null;
    }

    /// <summary>An open occurrence whose attempts fail, or else the latest result if that is a failure; null if there is neither. One
    /// failure that is soon followed by the next attempt is what the death of a node looks like.</summary>
    public static Occurrence? FindFailing(Schedule seen, TimeSpan now) =>
        seen.Occurrences.Find(each =>
            each is { State: OccurrenceState.Running, Attempt: > 2 } or { State: OccurrenceState.Waiting, Attempt: > 1 }
            || (each is { State: OccurrenceState.Waiting, Error: not null } && each.EndedAt + GracePeriod < now)
        )
        ?? (
            seen.Occurrences.FindLast(each => each.State is OccurrenceState.Done or OccurrenceState.Failed)
                is { State: OccurrenceState.Failed } failed
            && !failed.IsCancelled()
            && !seen.IsPaused
                ? failed
                : null
        );

    private TimeSpan? DeadlineOf(Occurrence open, Schedule seen) =>
        overdueAfter is not null ? open.Planned + overdueAfter
        : open.StartedAt is null ? open.Planned + GracePeriod
        : calendar.Next(open.Planned) + GracePeriod + (mayOverlap ? 2 * LongestOf(seen) : TimeSpan.Zero);

    /// <summary>Occurrences that may overlap are expected to outlast the next one. Those that are done show by how much.</summary>
    private static TimeSpan LongestOf(Schedule seen) =>
        seen.Occurrences.Where(each => each.State == OccurrenceState.Done).Select(each => each.EndedAt - each.StartedAt).Max() ?? default;
}

/// <summary>An occurrence that is overdue. It may not have opened.</summary>
/// <param name="Planned">The time for which it was planned.</param>
/// <param name="Since">When it became overdue.</param>
internal sealed record Overdue(TimeSpan Planned, TimeSpan Since);
