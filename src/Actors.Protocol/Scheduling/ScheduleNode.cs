namespace Actors.Protocol.Scheduling;

/// <summary>The part of one node in a schedule: what it tells the others, by its own calendar and clock.</summary>
/// <param name="schedule">The name of the schedule.</param>
/// <param name="node">The name of the node.</param>
/// <param name="missed">What becomes of occurrences that could not begin in time.</param>
/// <param name="mayOverlap">Whether an occurrence may begin while another one is open.</param>
internal sealed class ScheduleNode(string schedule, string node, ICalendar calendar, Missed missed, bool mayOverlap)
{
    /// <summary>An occurrence that is reported within this time is in time.</summary>
    public static readonly TimeSpan Grace = TimeSpan.FromMinutes(1);

    /// <summary>The occurrence for whose report this node has waited, and from when until when.</summary>
    private (TimeSpan First, TimeSpan Since, TimeSpan Until)? _wait;

    /// <summary>What to tell the others now; null if they know it.</summary>
    /// <param name="seen">The schedule as this node knows it; null if it knows of none.</param>
    /// <param name="now">The time of day by the clock of this node.</param>
    /// <param name="all">Those whose clocks count: usually all nodes of the cluster.</param>
    /// <param name="up">Those that are up, as far as this node knows. The clock of a node that is down says nothing.</param>
    /// <param name="oneSuffices">Whether all have one time and the calendar in force, and would report the same. Then they report in
    /// their <see cref="ReportOrder"/>.</param>
    public ScheduleCommand? Tell(
        Schedule? seen,
        TimeSpan now,
        IReadOnlyList<string> all,
        IReadOnlyList<string> up,
        bool oneSuffices = false
    )
    {
        (var waited, _wait) = (_wait, null);
        if (!all.Contains(node))
            return null;
        if (!oneSuffices)
            return TellAmong(seen, now, all, up);
        var delay = ReportOrder.DelayOf(node, all, schedule, seen);
        if (TellAmong(seen, now, [node], []) is var news && news?.Due?.Report is not { First: var first })
            return news;
        // The wait begins when a report is possible. After an overrun or an outage, that is long after the planned time.
        var since = waited?.First == first && waited.Value.Since < now ? waited.Value.Since : now;
        _wait = (first, since, since + delay);
        // By the time before the wait. Otherwise the wait could make the occurrence a missed one.
        return now < since + delay ? null : TellAmong(seen, now - delay, [node], []);
    }

    /// <summary>Whether the calendar of this node counts, and the others know that it has it.</summary>
    /// <param name="seen">The schedule as this node knows it.</param>
    public bool IsInForce(Schedule? seen) => seen?.Calendar == calendar.Id && seen.Known.GetValueOrDefault(node)?.Calendar == calendar.Id;

    /// <summary>The time at which this node has something to tell next, by its clock; null if that does not depend on the clock. Call it
    /// after <see cref="Tell"/>.</summary>
    /// <param name="seen">The schedule as this node knows it.</param>
    /// <param name="now">The time of day by the clock of this node.</param>
    public TimeSpan? NextAfter(Schedule? seen, TimeSpan now) =>
        _wait?.Until > now ? _wait.Value.Until : calendar.Next(seen is not null && seen.Floor() > now ? seen.Floor() : now);

    /// <summary>Whether the others know the calendar of this node. If a majority has it and does not agree on the time yet, they also need
    /// to know what this node's clock shows now.</summary>
    private bool IsKnown(Schedule? seen, TimeSpan now, int majority) =>
        seen?.Known.GetValueOrDefault(node) is { } own
        && own.Calendar == calendar.Id
        && (seen.Calendar == calendar.Id || (now - own.At).Duration() <= Schedule.Agreement || CountAlike(seen) < majority);

    /// <summary>How many nodes have the calendar of this one, if those are too few for it to count; otherwise null.</summary>
    /// <param name="seen">The schedule as this node knows it.</param>
    /// <param name="all">All nodes of the cluster.</param>
    public int? CountTooFew(Schedule? seen, IReadOnlyList<string> all) =>
        seen is not null && seen.Calendar != calendar.Id && all.Contains(node) && CountAlike(seen) is var count && count <= all.Count / 2
            ? count
            : null;

    private ScheduleCommand? TellAmong(Schedule? seen, TimeSpan now, IReadOnlyList<string> all, IReadOnlyList<string> up)
    {
        var majority = (all.Count / 2) + 1;
        var knows = new ScheduleCommand(schedule, node) { Knows = new(calendar.Id, now, new(all, majority)) };
        // Once those with another calendar have left, this one may have the majority.
        if (!IsKnown(seen, now, majority) || (seen!.Calendar != calendar.Id && seen.Apply(knows).Done))
            return knows;
        if (seen.Calendar != calendar.Id || seen.IsBusy(mayOverlap))
            return null;
        var (due, clocks) = (DueAt(now, seen.Floor()), new ClockQuorum([.. all.Intersect(up.Append(node))], majority));
        // If its clock was set back, a node takes back what it has said. If enough others have said the same, but did not count because
        // they seemed to be down, it says so again: otherwise each would wait for the others.
        return due == seen.Reports.GetValueOrDefault(node) && (due is null || !seen.IsAgreed(due, clocks))
            ? null
            : new(schedule, node) { Due = new(calendar.Id, due, clocks, mayOverlap) };
    }

    private int CountAlike(Schedule seen) => seen.Known.Values.Count(each => each.Calendar == calendar.Id);

    private DueReport? DueAt(TimeSpan now, TimeSpan floor)
    {
        if (calendar.Next(floor) is not { } first || first > now)
            return null;
        var latest = missed != Missed.RunAll && calendar.Latest(now) is { } found && found > first ? found : first;
        return new DueReport(first, latest, missed == Missed.Skip && now - latest > Grace);
    }
}

/// <summary>The times for which a schedule plans its occurrences.</summary>
internal interface ICalendar
{
    /// <summary>Names it: see <see cref="CalendarNews.Calendar"/>.</summary>
    string Id { get; }

    /// <summary>The first time after another one; null if there is none.</summary>
    TimeSpan? Next(TimeSpan after);

    /// <summary>The latest time up to another one, which may be that one; null if there is none.</summary>
    TimeSpan? Latest(TimeSpan until);
}
