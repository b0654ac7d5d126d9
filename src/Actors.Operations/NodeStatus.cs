using System.Text.Json.Serialization;

namespace Actors.Operations;

/// <summary>One node of a <see cref="ClusterStatus"/>.</summary>
public sealed record NodeStatus
{
    /// <summary>Its name.</summary>
    public required string Name { get; init; }

    /// <summary>Its host and base port; null if that is not known.</summary>
    public string? Address { get; init; }

    /// <summary>The zone that the cluster has decided for it; null if it has none.</summary>
    public string? Zone { get; init; }

    /// <summary>Its zone at the end of the move to other zones that is under way; null if none is.</summary>
    public string? PlannedZone { get; init; }

    /// <summary>About which share of all registers it keeps, from 0 to 1. Null if it was removed, and from nodes of earlier
    /// releases.</summary>
    public double? Share { get; init; }

    /// <summary>How it is.</summary>
    public NodeState State { get; init; }

    /// <summary>Whether it answered just now.</summary>
    public bool Answers { get; init; }

    /// <summary>Why it does not vote or did not answer; null if all is well.</summary>
    public string? Problem { get; init; }

    /// <summary>The same in short: without the ids of stores, and without the node's own advice, which ignores the other nodes.
    /// <see cref="ClusterStatus.Problems"/> has the remedy.</summary>
    public string? Cause
    {
        get => field ?? Problem;
        init;
    }

    /// <summary>How often it has started; null if its acceptors did not answer.</summary>
    public long? Incarnation { get; init; }

    /// <summary>The id of its store; null if its acceptors did not answer.</summary>
    public Guid? StoreId { get; init; }

    /// <summary>How far it has come with what it inherits from the other nodes; null if it has everything.</summary>
    public InheritanceProgress? Inherits { get; init; }

    /// <summary>Whether the node has all its copies. Null in a cluster of one, and before the first comparison.</summary>
    public NodeSync? Sync { get; init; }

    /// <summary>The latest format that its version reads: the cluster goes on to it when all nodes do. Null if it did not
    /// answer.</summary>
    public int? LatestFormat { get; init; }

    /// <summary>Since when its process votes; null if it does not.</summary>
    public DateTimeOffset? VotesSince { get; init; }

    /// <summary>The registers whose decision its acceptors have learned since its start; null if that is not known.</summary>
    public long? Decided { get; init; }

    /// <summary>The size of its stores on the disk; null if that is not known.</summary>
    public long? StoreBytes { get; init; }

    /// <summary>When the last scrub began that found all checksums of its stores correct. Null before the first one, and if the node did
    /// not answer.</summary>
    public DateTimeOffset? VerifiedAt { get; init; }

    /// <summary>The background jobs that have run for a second or more, or wait for a retry. Null if there are none, and if the node did
    /// not answer.</summary>
    public IReadOnlyList<BackgroundJobStatus>? BackgroundJobs { get; init; }

    /// <summary>How much more its disk can take; null if that is not known.</summary>
    public long? FreeBytes { get; init; }

    /// <summary>The version of this library that it runs; null if that is not known.</summary>
    public string? Version { get; init; }

    /// <summary>The same for people, with a short hash.</summary>
    internal string? VersionName => Version?.Split('+') is [var version, { Length: > 7 } commit] ? $"{version}+{commit[..7]}" : Version;

    /// <summary>Whether it votes.</summary>
    [JsonIgnore]
    public bool Votes => State == NodeState.Voting;
}

/// <summary>How a node is.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<NodeState>))]
public enum NodeState
{
    /// <summary>It answers, and votes.</summary>
    Voting,

    /// <summary>It answers, but does not vote, or fails the probes between the nodes.</summary>
    Refusing,

    /// <summary>It does not answer.</summary>
    Silent,
}
