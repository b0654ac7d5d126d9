using Actors.Operations;

namespace Actors.Server.Feeds;

/// <summary>Marks a cluster that developers and tests make anew at will.</summary>
internal sealed class DisposableCluster
{
    public const string Memory = "memory",
        Local = "local:";

    /// <summary><see cref="Memory"/>, or <see cref="Local"/> and the ClusterId. Null for any other cluster.</summary>
    public string? Kind { get; set; }
}

/// <summary>The parts of <see cref="StateBatch.Owner"/>.</summary>
/// <param name="Kind">See <see cref="DisposableCluster.Kind"/>. Null once any other cluster has written the target.</param>
internal sealed record TargetOwner(string Cluster, string? Timeline, string? Kind)
{
    public static TargetOwner? Parse(string? text) =>
        text?.Split('/', 3) is { } parts ? new(parts[0], parts.ElementAtOrDefault(1), parts.ElementAtOrDefault(2)) : null;

    public override string ToString() => $"{Cluster}/{Timeline}{(Kind is null ? "" : $"/{Kind}")}";
}

/// <summary>Decides whether a cluster may write a target.</summary>
/// <param name="Kind">See <see cref="DisposableCluster.Kind"/>.</param>
/// <param name="HasWritten">Whether this leader has written the target. It then takes nothing back unasked, or two clusters would take
/// turns.</param>
/// <param name="AdoptsTarget">See <see cref="StateFeedOptions.AdoptsTarget"/>.</param>
internal sealed record TargetClaim(Timeline Timeline, string? Kind, FeedRecord Record, bool HasWritten, bool AdoptsTarget)
{
    private bool IsJustRestored => Timeline.Parent is not null && Record.Timeline != Timeline.Id;

    /// <returns>The owner to store, and whether the rows are another owner's.</returns>
    /// <exception cref="ForeignTargetException">The cluster must not write the target.</exception>
    public (string Owner, bool IsTakeover) Decide(TargetMark mark)
    {
        var stored = TargetOwner.Parse(mark.Owner);
        var isOwn = stored is null
            ? HasOwnVersion(mark) && (HasWritten || !IsAhead(mark))
            : (stored.Cluster, stored.Timeline) == (Timeline.Cluster, Timeline.Id);
        if (!isOwn && !Record.Adopts && !(AdoptsTarget && !HasWritten) && !MayTakeOver(stored, mark))
            throw new ForeignTargetException(
                (
                    IsAhead(mark) && (stored is null || stored.Cluster == Timeline.Cluster)
                        ? "The target is ahead of the backup from which this cluster was restored, and its writer may still run."
                    : stored is null ? "The target names no owner, and has batches that this cluster's feed did not write."
                    : stored.Cluster == Timeline.Cluster
                        ? $"Timeline {stored.Timeline}, another copy of this cluster, has taken the target."
                    : $"The target belongs to cluster {stored.Cluster}."
                ) + $" This is cluster {Timeline.Cluster}, timeline {Timeline.Id}, and its feed changes nothing there."
            );
        var isDisposable = stored is null ? isOwn : stored.Kind is not null;
        return ($"{new TargetOwner(Timeline.Cluster, Timeline.Id, isDisposable ? Kind : null)}", !isOwn);
    }

    /// <summary>Whether a takeover would rewind the target. Only an operator knows whether the restore is a trial.</summary>
    private bool IsAhead(TargetMark mark) => IsJustRestored && mark.Version > Record.Delivered;

    /// <summary>Release 0.6 stored no owner. Each run's versions begin at the clock's microsecond, so they tell who has written.</summary>
    private bool HasOwnVersion(TargetMark mark) =>
        mark.Version == 0
        || HasWritten
        || (mark.Version <= Record.Reserved && mark.Version >= Math.Min(Record.Delivered, Record.Reserved - FeedRun.VersionsReserved));

    private bool MayTakeOver(TargetOwner? stored, TargetMark mark)
    {
        if (stored is null)
            return IsJustRestored && Record.Place is not null && !IsAhead(mark);
        // An ancestor's older version shows a restored target. With a later one, the ancestor still runs, and has adopted the target.
        var isRewound = Timeline.Continues(stored.Timeline ?? "") && (mark.Version < Record.Delivered || Record.Delivered == 0);
        var areDisposable =
            Kind is not null
            && stored.Kind is not null
            && (Kind == stored.Kind || Kind is DisposableCluster.Memory || stored.Kind is DisposableCluster.Memory);
        return (stored.Cluster == Timeline.Cluster && (IsJustRestored || isRewound) && !IsAhead(mark)) || (areDisposable && !HasWritten);
    }
}

/// <summary>The target of a feed belongs to another cluster or timeline.</summary>
[GenerateSerializer, Alias("actors.foreign-target-exception")]
internal sealed class ForeignTargetException(string message) : Exception(message);
