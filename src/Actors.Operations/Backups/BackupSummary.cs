using Actors.Protocol.Node.Identity;

namespace Actors.Operations;

/// <summary>What a backup has.</summary>
public sealed record BackupSummary
{
    /// <summary>When the backup was begun: all that was decided before is in it.</summary>
    public DateTimeOffset TakenAt { get; init; }

    /// <summary>The id of the backup's moment, which a restore accepts in place of a time.</summary>
    public string? Moment { get; init; }

    /// <summary>The registers, slots of logs among them.</summary>
    public long Registers { get; init; }

    /// <summary>Its size.</summary>
    public long Bytes { get; init; }

    /// <summary>The register that says what may be missing, if this is what was left of a cluster; null if nothing is missing.</summary>
    public string? Losses { get; init; }

    /// <summary>After a restore, about how many states count towards their <c>ExpireAfter</c>; otherwise 0.</summary>
    public long ExpiringStates { get; init; }

    /// <summary>After a restore from a directory, why the moment may not be the one that was meant; otherwise null.</summary>
    public string? Warning { get; init; }

    internal static BackupSummary Of(IBackupPages backup, long registers) =>
        new()
        {
            TakenAt = backup.Header.TakenAt,
            Moment = RestoreRecord.MomentOf(backup.Header.Id),
            Registers = registers,
            Bytes = backup.Bytes,
            Losses = backup.Header.Losses,
        };

    /// <summary>The same for people.</summary>
    public override string ToString() =>
        $"{Registers:N0} registers as of {TakenAt.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC, {Amounts.OfBytes(Bytes)}"
        + (Losses is null ? "" : $"; it is what was left of a cluster, and register '{Losses}' says what may be missing");
}
