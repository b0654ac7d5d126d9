namespace Actors.Operations;

/// <summary>The latest backup of a cluster that its caller has stored: a full one, or an increment.</summary>
public sealed record BackupStatus
{
    /// <summary>It has everything that was confirmed before this time.</summary>
    public required DateTimeOffset TakenAt { get; init; }

    /// <summary>How often the cluster expects a backup: daily, unless a follower or <c>actors backup expect</c> has named another interval.
    /// Null if it expects none.</summary>
    public TimeSpan? Every { get; init; }

    /// <summary>When the problem <c>backup-old</c> begins without a further backup; null if the cluster expects none.</summary>
    public DateTimeOffset? OverdueAt { get; init; }

    /// <summary>For people: its age and time, and when the next one is expected.</summary>
    internal string Describe(DateTimeOffset now) =>
        FormattableString.Invariant($"{Amounts.OfTime(now - TakenAt)} ago, as of {TakenAt.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC")
        + (Every is { } every ? $", expected every {Amounts.OfTime(every)}" : "");
}
