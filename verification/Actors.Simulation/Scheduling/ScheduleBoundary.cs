using Actors.Protocol.Scheduling;

namespace Actors.Simulation.Scheduling;

/// <summary>The boundary between the product's rules of schedules and the world. This class changes nothing; each sabotage overrides one
/// member wrongly.</summary>
internal class ScheduleBoundary
{
    /// <summary>Whether an attempt waits for the lock.</summary>
    public virtual bool TakesLock => true;

    /// <summary>Whether a node lets go of the lock when it abandons a job.</summary>
    public virtual bool ReleasesAbandoned => true;

    /// <summary>The guests among which a guest looks for its turn to report.</summary>
    public virtual IReadOnlyList<string> Reporters(string guest, IReadOnlyList<string> all) => all;

    /// <summary>The table after a command, and whether the command took effect.</summary>
    public virtual (ScheduleTable Table, bool Done) Apply(ScheduleTable table, ScheduleCommand command) => table.Apply(command);
}

/// <summary>A named mistake that the checkers of schedules must catch.</summary>
internal sealed record ScheduleSabotage(string Name, string Mistake, Func<ScheduleBoundary> Make)
{
    public static readonly IReadOnlyList<ScheduleSabotage> All =
    [
        new("one-clock-decides", "open an occurrence once one clock says that it is due", () => new OneClockDecides()),
        new("one-clock-begins", "have the first clock tell since when a calendar counts", () => new OneClockBegins()),
        new("keep-report", "let a report stand after the clock was set right", () => new KeepReport()),
        new("forget-last", "forget with the result that the occurrence was due", () => new ForgetLast()),
        new("ignore-lock", "begin an attempt without the lock", () => new IgnoreLock()),
        new("late-result", "let an abandoned job that returns replace the result of its occurrence", () => new LateResult()),
        new("cancel-attempt", "cancel only the attempt, so that another one follows", () => new CancelAttempt()),
        new("abandon-with-lock", "keep the lock for a job that was abandoned", () => new AbandonWithLock()),
        new("only-first-reports", "leave all reports to the first guest", () => new OnlyFirstReports()),
        new("all-report", "let each guest report at once", () => new AllReport()),
    ];

    /// <summary>The first world in which the mistake is caught; null if it is not. Its seed is the number of worlds needed.</summary>
    public ScheduleWorld? Catch(int worldsMax)
    {
        for (var seed = 1L; seed <= worldsMax; seed++)
            if (new ScheduleWorld(new SchedulePlan(seed), Make()).Run() is { Violation: not null } world)
                return world;
        return null;
    }

    private sealed class OneClockDecides : ScheduleBoundary
    {
        public override (ScheduleTable Table, bool Done) Apply(ScheduleTable table, ScheduleCommand command) =>
            base.Apply(
                table,
                command.Due is { } due ? command with { Due = due with { Quorum = due.Quorum with { Majority = 1 } } } : command
            );
    }

    private sealed class OneClockBegins : ScheduleBoundary
    {
        public override (ScheduleTable Table, bool Done) Apply(ScheduleTable table, ScheduleCommand command) =>
            base.Apply(
                table,
                command.Knows is { } news ? command with { Knows = news with { Quorum = news.Quorum with { Majority = 1 } } } : command
            );
    }

    private sealed class KeepReport : ScheduleBoundary
    {
        public override (ScheduleTable Table, bool Done) Apply(ScheduleTable table, ScheduleCommand command) =>
            command.Due is { Report: null } ? (table, false) : base.Apply(table, command);
    }

    private sealed class ForgetLast : ScheduleBoundary
    {
        public override (ScheduleTable Table, bool Done) Apply(ScheduleTable table, ScheduleCommand command)
        {
            var (next, done) = base.Apply(table, command);
            return command.Ends is { Error: null } && done
                ? (new(next.Schedules.SetItem(command.Schedule, next.Find(command.Schedule)! with { Last = default })), done)
                : (next, done);
        }
    }

    private sealed class IgnoreLock : ScheduleBoundary
    {
        public override bool TakesLock => false;
    }

    private sealed class LateResult : ScheduleBoundary
    {
        public override (ScheduleTable Table, bool Done) Apply(ScheduleTable table, ScheduleCommand command)
        {
            if (command.Ends is not { Error: null } end || table.Find(command.Schedule) is not { } schedule)
                return base.Apply(table, command);
            var occurrences = schedule.Occurrences.ConvertAll(each =>
                each.Planned == end.Planned && each.IsCancelled() ? each with { State = OccurrenceState.Waiting } : each
            );
            return base.Apply(new(table.Schedules.SetItem(command.Schedule, schedule with { Occurrences = occurrences })), command);
        }
    }

    private sealed class CancelAttempt : ScheduleBoundary
    {
        public override (ScheduleTable Table, bool Done) Apply(ScheduleTable table, ScheduleCommand command) =>
            base.Apply(table, command.Ends is { } end ? command with { Ends = end with { AttemptsMax = int.MaxValue } } : command);
    }

    private sealed class OnlyFirstReports : ScheduleBoundary
    {
        public override IReadOnlyList<string> Reporters(string guest, IReadOnlyList<string> all) =>
            ScheduleWorld.IsFirst(guest, all) ? all : [];
    }

    private sealed class AllReport : ScheduleBoundary
    {
        public override IReadOnlyList<string> Reporters(string guest, IReadOnlyList<string> all) => [guest];
    }

    private sealed class AbandonWithLock : ScheduleBoundary
    {
        public override bool ReleasesAbandoned => false;
    }
}
