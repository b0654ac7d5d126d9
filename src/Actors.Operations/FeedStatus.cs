using System.Text.Json.Serialization;

namespace Actors.Operations;

/// <summary>What a feed of state does.</summary>
public sealed record FeedStatus
{
    /// <summary>The name that was given to <c>AddStateFeed</c>.</summary>
    public required string Name { get; init; }

    /// <summary>Its selection, for people. Empty if it is not known.</summary>
    public required string States { get; init; }

    /// <summary>What it does at present.</summary>
    public FeedPhase Phase { get; init; }

    /// <summary>The silo that runs it; null if none does.</summary>
    public string? Silo { get; init; }

    /// <summary>How long ago it had last passed on all changes, or this silo took it over. Null if no silo runs it.</summary>
    public double? LagSeconds { get; init; }

    /// <summary>How many states its list has passed; null if no list is under way.</summary>
    public long? Listed { get; init; }

    /// <summary>Why it fails, waits, is stopped or selects nothing; otherwise null.</summary>
    public string? Detail { get; init; }

    /// <summary>The states that the handler has not taken, at most 1,000. The feed retries them.</summary>
    public required IReadOnlyList<SetAsideState> SetAside { get; init; }

    /// <summary>How many states are set aside, including those that <see cref="SetAside"/> has no room for.</summary>
    public int SetAsideCount
    {
        get => Math.Max(field, SetAside.Count);
        init;
    }

    /// <summary>The phase and the progress of a list, for people.</summary>
    internal string Doing =>
        (Phase == FeedPhase.Listing ? "backfilling" : Phase.ToString().ToLowerInvariant())
        + (Listed is > 0 and var listed ? $", {Amounts.Of(listed, "state")} scanned" : "");

    /// <summary>Why a caller still waits for it.</summary>
    internal string Hindrance =>
        $"Feed '{Name}' is {Doing}{(SetAside is [] ? "" : $", with {Amounts.Of(SetAsideCount, "dead letter")}")}. {Detail}".TrimEnd();
}

/// <summary>The phases of a feed.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<FeedPhase>))]
public enum FeedPhase
{
    /// <summary>No silo runs it.</summary>
    [JsonStringEnumMemberName("stopped")]
    Stopped,

    /// <summary>It starts, or no silo has taken it over yet.</summary>
    [JsonStringEnumMemberName("waiting")]
    Waiting,

    /// <summary>It passes on all states, and the changes beside them.</summary>
    [JsonStringEnumMemberName("listing")]
    Listing,

    /// <summary>It passes on the changes.</summary>
    [JsonStringEnumMemberName("following")]
    Following,

    /// <summary>An operator has paused it.</summary>
    [JsonStringEnumMemberName("paused")]
    Paused,

    /// <summary>The handler or the cluster fails, and the feed retries.</summary>
    [JsonStringEnumMemberName("failing")]
    Failing,
}

/// <summary>A state whose latest version the handler of a feed has not taken.</summary>
public sealed record SetAsideState
{
    /// <summary>The grain, as <c>type/key</c>.</summary>
    public required string Grain { get; init; }

    /// <summary>The name of the state.</summary>
    public required string State { get; init; }

    /// <summary>The name of the grain storage.</summary>
    public required string Storage { get; init; }

    /// <summary>Whether it is the deletion of the state that waits.</summary>
    public bool IsDeleted { get; init; }

    /// <summary>The error's code and constraint, the class of the exception, or <c>damaged</c>. The error's message may quote the state,
    /// so only the silo's log has it.</summary>
    public required string Reason { get; init; }
}

/// <summary>The answer to one wait for a feed.</summary>
/// <param name="Status">The feed afterwards.</param>
/// <param name="HasPassed">Whether each write that was confirmed before the wait is in the target, or is set aside.</param>
internal sealed record FeedProgress(FeedStatus Status, bool HasPassed)
{
    /// <summary>Whether the target may have rows of erased states, because the last list has removed none.</summary>
    public bool OwesRemoval { get; init; }
}
