using System.Text.Json.Serialization;

namespace Actors.Operations;

/// <summary>How a cluster is backed up continuously.</summary>
public sealed record ContinuousBackupOptions
{
    internal static readonly TimeSpan EveryMin = TimeSpan.FromSeconds(5);

    /// <summary>The time between two incremental backups, 5 seconds to a day. Default: 1 minute.</summary>
    public TimeSpan Every { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>The retention period for point-in-time recovery, at least <see cref="Every"/>. A chain is deleted once later backups cover
    /// this span, unless it is the last intact chain or belongs to another cluster. Default: null, nothing is deleted.</summary>
    public TimeSpan? Keep { get; init; }

    /// <summary>Why <see cref="Keep"/> is null although the operator has given a span.</summary>
    internal string? KeepProblem { get; init; }

    /// <summary>The maximum read rate of a full backup, above 0; null for no limit. Default: 8,000,000. Increments have no limit.</summary>
    public long? BytesPerSecond { get; init; } = BackupJob.GentleRate;

    /// <exception cref="ArgumentOutOfRangeException">An option is out of its range.</exception>
    internal ContinuousBackupOptions Validated()
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(Every, EveryMin);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(Every, TimeSpan.FromDays(1));
        ArgumentOutOfRangeException.ThrowIfLessThan(Keep ?? Every, Every, nameof(Keep));
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(BytesPerSecond ?? 1, nameof(BytesPerSecond));
        return this;
    }
}

/// <summary>What a continuous backup has just done.</summary>
public sealed class BackupEvent
{
    internal BackupEvent(BackupEventKind kind, string message) => (Kind, Message) = (kind, message);

    /// <summary>What has happened.</summary>
    public BackupEventKind Kind { get; }

    /// <summary>The same for people, with its reason.</summary>
    public string Message { get; }

    /// <summary>The path of the file that was written; null for other events.</summary>
    public string? File { get; internal init; }

    /// <summary>The moment of that file: it has all that was decided before.</summary>
    public DateTimeOffset? TakenAt { get; internal init; }

    /// <summary>The id of that moment, which a restore accepts in place of a time.</summary>
    public string? Moment { get; internal init; }

    /// <summary>The size of that file.</summary>
    public long? Bytes { get; internal init; }

    /// <summary>The <see cref="Message"/>.</summary>
    public override string ToString() => Message;
}

/// <summary>The kinds of <see cref="BackupEvent"/>.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<BackupEventKind>))]
public enum BackupEventKind
{
    /// <summary>A full backup begins, or a chain is continued after a restart.</summary>
    [JsonStringEnumMemberName("begun")]
    Begun,

    /// <summary>A full backup has come further.</summary>
    [JsonStringEnumMemberName("progress")]
    Progress,

    /// <summary>A full backup is written and verified.</summary>
    [JsonStringEnumMemberName("full")]
    Full,

    /// <summary>An increment is written. It can be restored once the full backup of its chain is.</summary>
    [JsonStringEnumMemberName("increment")]
    Increment,

    /// <summary>A chain was deleted for its age.</summary>
    [JsonStringEnumMemberName("deleted")]
    Deleted,

    /// <summary>Something has failed, and is tried again.</summary>
    [JsonStringEnumMemberName("failed")]
    Failed,

    /// <summary>A file is damaged, a clock is wrong, or a chain stays beyond the retention. The backups go on.</summary>
    [JsonStringEnumMemberName("warning")]
    Warning,
}
