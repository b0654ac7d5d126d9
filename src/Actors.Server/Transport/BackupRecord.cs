using System.Text.Json.Serialization;
using Actors.Operations;

namespace Actors.Server.Transport;

/// <summary>What a node knows of its cluster's backups. Records merge in any order, so they need no decision.</summary>
/// <param name="TakenAt">The moment of the latest backup; null if there is none.</param>
/// <param name="Expected">Null until a follower or an operator names an interval.</param>
/// <param name="Reported">Null until a follower reports something.</param>
internal sealed record BackupRecord(
    DateTimeOffset? TakenAt = null,
    ExpectedBackups? Expected = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ReportedBackups? Reported = null
)
{
    /// <summary>A follower survives the restart of a node in this time, and clocks differ by less.</summary>
    private static readonly TimeSpan GraceMin = TimeSpan.FromMinutes(2);

    public static BackupRecord None { get; } = new();

    /// <summary>The records of the nodes that vote. Another node may be of another cluster.</summary>
    public static IEnumerable<BackupRecord> AllOf(IEnumerable<MembershipNodeStatus> nodes) =>
        from node in nodes
        where node.Problem is null
        select node.Details?.Backup ?? None;

    /// <summary>The latest of each part. A time in the future comes from a wrong clock, and would hide all backups until then.</summary>
    public static BackupRecord Merge(IReadOnlyCollection<BackupRecord> records, DateTimeOffset now)
    {
        return new(
            records.MaxBy(record => RankOf(record.TakenAt))?.TakenAt,
            records.MaxBy(record => RankOf(record.Expected?.Since))?.Expected,
            records.MaxBy(record => RankOf(record.Reported?.Since))?.Reported
        );

        (bool, DateTimeOffset?) RankOf(DateTimeOffset? time) => (time <= now + GraceMin, time);
    }

    /// <summary>Null if there is no backup. The next one may be late by a quarter of the interval, because it takes time itself.</summary>
    public BackupStatus? ToStatus()
    {
        if (TakenAt is not { } takenAt)
            return null;
        var (every, since) = Expected ?? new(TimeSpan.FromDays(1), takenAt);
        return new()
        {
            TakenAt = takenAt,
            Every = every,
            OverdueAt = (since > takenAt ? since : takenAt) + every + (every / 4 > GraceMin ? every / 4 : GraceMin),
        };
    }
}

/// <summary>The last report of a follower, and since when it says so.</summary>
internal sealed record ReportedBackups(FollowerReport Report, DateTimeOffset Since);

/// <summary>How often a cluster expects a backup.</summary>
/// <param name="Every">The interval; null for never.</param>
/// <param name="Since">When a follower or an operator last named it.</param>
internal sealed record ExpectedBackups(TimeSpan? Every, DateTimeOffset Since);
