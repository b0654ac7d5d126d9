namespace Actors.Operations;

/// <summary>Which moment a restore takes, and whether it is a drill. By default, the latest moment is restored.</summary>
public sealed class RestoreOptions
{
    /// <summary>Restores the last moment at or before this time. A time without a fraction includes its second. Default: null.</summary>
    public DateTimeOffset? At { get; init; }

    /// <summary>Restores the moment with this id. The option cannot be combined with <see cref="At"/>. Default: null.</summary>
    public string? Moment { get; init; }

    /// <summary>The id of a timeline or a cluster. Default: null, the directory's timelines must form a single line of restores.</summary>
    public string? Timeline { get; init; }

    /// <summary>Whether the cluster runs no reminder, schedule, singleton, durable job, stream delivery, feed or <c>MoveFrom</c> copy until
    /// it is promoted. Default: false.</summary>
    public bool Drill { get; init; }

    internal MomentChoice ToChoice() =>
        At is null || Moment is null
            ? new(At, Moment?.ToLowerInvariant(), Timeline)
            : throw new ArgumentException("Set At or Moment, not both.");
}
