using System.Text.Json.Serialization;
using Actors.Protocol.Node.Backups;

namespace Actors.Operations;

/// <summary>The place of a file in its chain.</summary>
/// <param name="Chain">The id of the chain.</param>
/// <param name="Cluster">The id of the cluster's setup.</param>
/// <param name="Number">0 for the base; increments count from 1.</param>
/// <param name="Every">The interval of its follower.</param>
/// <param name="Parent">The hash of the increment before it. The first has the hash of the base up to its link, because it may be written
/// while the base still is. Null in the base.</param>
/// <param name="Start">In the base, the provisional position from which increments go on meanwhile.</param>
/// <param name="Reason">In the base, why a new chain has begun.</param>
internal sealed record ChainLink(
    Guid Chain,
    Guid Cluster,
    int Number,
    TimeSpan Every,
    string? Parent = null,
    ChainPosition? Start = null,
    string? Reason = null
);

/// <summary>Asks a node for the next backup of a chain.</summary>
/// <param name="Chain">The id of the chain, which the follower draws.</param>
/// <param name="Every">The interval of the follower.</param>
/// <param name="Ended">Earlier chains of the follower, for which the nodes need no more notes.</param>
/// <param name="Cluster">The cluster of the follower's earlier backups; null if it has none.</param>
/// <param name="Parent">The position that an increment continues; null for a base.</param>
/// <param name="Timelines">All timelines in the follower's directory; null from 0.6.</param>
/// <param name="Timeline">The id of the timeline that an increment continues; null if that is not known.</param>
/// <param name="Report">What the status is to show; null from 0.6.</param>
internal sealed record CutRequest(
    Guid Chain,
    TimeSpan Every,
    IReadOnlyList<Guid> Ended,
    Guid? Cluster = null,
    ChainPosition? Parent = null,
    IReadOnlyList<Timeline>? Timelines = null,
    string? Timeline = null,
    FollowerReport? Report = null
);

/// <summary>What a follower knows, and the nodes do not. Each text is for operators, and null if all is well.</summary>
/// <param name="Damage">The damaged files, and the moments that are lost.</param>
/// <param name="Clock">The clocks that are wrong.</param>
/// <param name="Kept">What stays beyond the retention.</param>
/// <param name="IsDenied">Whether <paramref name="Damage"/> has a file that the follower may not read.</param>
internal sealed record FollowerReport(
    string? Damage = null,
    string? Clock = null,
    string? Kept = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool IsDenied = false
);

/// <summary>The answer to a <see cref="CutRequest"/>.</summary>
/// <param name="Cluster">The id of the cluster's setup.</param>
/// <param name="Header">The backup that can be read now; null if the chain cannot continue.</param>
/// <param name="Start">For a base: see <see cref="ChainLink.Start"/>.</param>
/// <param name="NeedsBase">Why a new chain must begin. With a header, the old one can continue meanwhile.</param>
/// <param name="Clocks">By node, its time at the cut; null from 0.6.</param>
internal sealed record BegunCut(
    Guid Cluster,
    BackupHeader? Header = null,
    ChainPosition? Start = null,
    string? NeedsBase = null,
    IReadOnlyDictionary<string, DateTimeOffset>? Clocks = null
);
