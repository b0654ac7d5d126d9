using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Scheduling;
using Actors.Server.Scheduling;
using Microsoft.Extensions.Options;

namespace Actors.Scheduling;

/// <summary>The schedules of this process that are overdue or fail, from what it knows of them anyway.</summary>
internal sealed class ScheduleProblems(IEnumerable<AddedJob> jobs, ScheduleStore store, IOptionsMonitor<ScheduleOptions> options)
    : IProblemSource
{
    public async Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken)
    {
        var found = new List<Finding>();
        // Before that, the process has no registers.
        if (store.ServesFor is not { } uptime)
            return found;
        foreach (var job in jobs)
        {
            var (seen, value, now) = (
                await store.FindAsync(job.Name, cancellationToken) ?? new Schedule(),
                options.Get(job.Name),
                store.Now
            );
            var watch = new ScheduleWatch(
                new CronCalendar(value.Expression, value.TimeZone),
                value.MayOverlap,
                value.OverdueAfter,
                now - uptime
            );
            if (watch.FindOverdue(seen, now) is { } overdue)
                found.Add(Describe(job.Name, seen, overdue));
            if (ScheduleWatch.FindFailing(seen, now) is { } failing)
                found.Add(Describe(job.Name, seen, failing));
        }
        return found;
    }

    private Finding Describe(string name, Schedule seen, Overdue overdue)
    {
        var (open, time) = (seen.Occurrences.FindAll(each => each.IsOpen()), Times.ToOffset(overdue.Planned));
        var cancel = $"If its job only needs longer, set OverdueAfter. If it hangs, cancel it: {Command("cancel", name)}";
        var (detail, remedy) = (seen.Find(overdue.Planned), open.Find(each => each.StartedAt is not null)) switch
        {
            ({ State: OccurrenceState.Running } own, _) => ($"has no result: {Occurrences.Show(own).Summary}.", cancel),
            ({ StartedAt: not null } own, _) => (
                $"has no result: {Occurrences.Show(own).Summary}",
                $"Correct the cause, or give the occurrence up: {Command("cancel", name)}"
            ),
            (_, { } other) => (
                $"waits for that of {Times.ToOffset(other.Planned):u}: {Occurrences.Show(other).Summary.TrimEnd('.')}.",
                cancel
            ),
            _ when open.Count > 0 => (
                "has not begun: no silo makes an attempt.",
                "If 'actors schedule list' names jobs that still run, restart their silos."
            ),
            _ => (
                $"is due by the clock of {store.Nodes.Own}, but too few nodes say so.",
                "Give the schedule the same expression and time zone everywhere, start the nodes that are down, and compare the clocks."
            ),
        };
        return new(ProblemNames.ScheduleOverdue, name, $"The occurrence of {time:u} {detail}", remedy, Times.ToOffset(overdue.Since));
    }

    private static Finding Describe(string name, Schedule seen, Occurrence failing)
    {
        var shown = Occurrences.Show(failing);
        var since = seen
            .Occurrences.Skip(seen.Occurrences.FindLastIndex(each => each.State == OccurrenceState.Done || each.IsCancelled()) + 1)
            .FirstOrDefault(each => each.State == OccurrenceState.Failed)
            ?.EndedAt;
        return new(
            ProblemNames.ScheduleFailed,
            name,
            failing.State == OccurrenceState.Running
                ? $"The occurrence of {shown.Planned:u} has failed {shown.Attempts - 1} times, and {shown.Summary}."
                : $"The occurrence of {shown.Planned:u}: {shown.Summary}",
            failing.IsOpen()
                ? $"Correct the cause, which the silos log, or give the occurrence up: {Command("cancel", name)}"
                : $"Correct the cause, which the silos log. Then wait for the next occurrence, or begin one: {Command("run", name)}",
            since is { } first ? Times.ToOffset(first) : null
        );
    }

    private static string Command(string action, string name) => $"actors schedule {action} {ShellText.Quote(name)}";
}
