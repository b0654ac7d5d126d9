using Actors.Log.Locks;
using Actors.Protocol.Declarations;
using Actors.Scheduling;

namespace Actors;

/// <summary>Options for a schedule.</summary>
public sealed class ScheduleOptions
{
    private const int AttemptsMax = 1000;

    /// <summary>No timer waits much longer.</summary>
    private static readonly TimeSpan TimeMax = TimeSpan.FromDays(30);

    /// <summary>The cron expression: minute, hour, day of the month, month and day of the week, or six fields with the seconds first.
    /// Required. <c>AddSchedule</c> sets it.</summary>
    public string Expression { get; set; } = "";

    /// <summary>The time zone of the expression, by its IANA name such as <c>Europe/Berlin</c>. Default: UTC.</summary>
    public string TimeZone { get; set; } = "UTC";

    /// <summary>Which missed occurrences still run. Default: <see cref="Missed.RunLatest"/>.</summary>
    public Missed Missed { get; set; }

    /// <summary>Whether an occurrence may begin while an earlier occurrence has no result yet. Default: false.</summary>
    public bool MayOverlap { get; set; }

    /// <summary>The maximum number of attempts for an occurrence, 1 to 1,000. Default: 10.</summary>
    public int Attempts { get; set; } = 10;

    /// <summary>The pause after the first failed attempt, up to a day. The pause doubles after each further failure, up to 1,024 times this
    /// value or a day. Default: 10 s.</summary>
    public TimeSpan RetryDelay { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>How long a silo may run an attempt without renewing its lock, 100 ms to a day. If the silo dies, another silo retries after
    /// this time plus 5 % for clock drift. Default: 10 s.</summary>
    public TimeSpan Lease { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>How long an attempt may take, up to 30 days. Then the job's token is cancelled, and the attempt fails unless the job
    /// returns within 5 s. Default: no limit.</summary>
    public TimeSpan? TimeLimit { get; set; }

    /// <summary>How long after its planned time an occurrence without a result is listed as a problem, up to 30 days. Default: 30 s after
    /// the next occurrence is due.</summary>
    public TimeSpan? OverdueAfter { get; set; }

    internal Feature ToFeature(string name) =>
        Feature.Of(
            FeatureKinds.Schedule,
            name,
            (nameof(Expression), Expression),
            (nameof(TimeZone), TimeZone),
            (nameof(Missed), Missed),
            (nameof(MayOverlap), MayOverlap),
            (nameof(Attempts), Attempts),
            (nameof(RetryDelay), RetryDelay),
            (nameof(Lease), Lease),
            (nameof(TimeLimit), TimeLimit)
        );

    /// <summary>What is wrong; null if nothing is.</summary>
    internal string? Problem() =>
        CronCalendar.ProblemOf(Expression, TimeZone)
        ?? (
            !Enum.IsDefined(Missed) ? $"{nameof(Missed)} has no value {(int)Missed}."
            : Attempts is < 1 or > AttemptsMax ? $"{nameof(Attempts)} must be between 1 and {AttemptsMax}; it is {Attempts}."
            : RetryDelay < TimeSpan.Zero || RetryDelay > LockOptions.LeaseMax
                ? $"{nameof(RetryDelay)} must be between zero and {LockOptions.LeaseMax}; it is {RetryDelay}."
            : Lease < LockOptions.LeaseMin || Lease > LockOptions.LeaseMax
                ? $"{nameof(Lease)} must be between {LockOptions.LeaseMin} and {LockOptions.LeaseMax}; it is {Lease}."
            : ProblemOf(nameof(TimeLimit), TimeLimit) ?? ProblemOf(nameof(OverdueAfter), OverdueAfter)
        );

    private static string? ProblemOf(string option, TimeSpan? time) =>
        time <= TimeSpan.Zero || time > TimeMax
            ? $"{option} must be above zero and at most {TimeMax.Days} days, or null; it is {time}."
            : null;
}
