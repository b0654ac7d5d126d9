using System.Text.Json.Serialization;

namespace Actors.Operations;

/// <summary>What fills the stores. Each register counts once, however many nodes keep it, and before compression.</summary>
/// <param name="Basis">How the figures were found.</param>
/// <param name="At">When the count began, or the backup was taken.</param>
/// <param name="Groups">The groups, by falling bytes.</param>
/// <param name="Largest">The 20 largest states, by falling size. An estimate has only those that it has seen.</param>
/// <param name="Counting">How many rows a count that still runs has seen; null if none runs.</param>
/// <param name="Failure">Why the last count did not end; null if it did.</param>
internal sealed record Usage(
    UsageBasis Basis,
    DateTimeOffset At,
    IReadOnlyList<UsageGroup> Groups,
    IReadOnlyList<LargeState> Largest,
    long? Counting = null,
    string? Failure = null
);

[JsonConverter(typeof(JsonStringEnumConverter<UsageBasis>))]
internal enum UsageBasis
{
    /// <summary>All rows were counted for this answer.</summary>
    [JsonStringEnumMemberName("count")]
    Count,

    /// <summary>All rows were counted earlier.</summary>
    [JsonStringEnumMemberName("earlier-count")]
    EarlierCount,

    /// <summary>Large groups were sampled.</summary>
    [JsonStringEnumMemberName("estimate")]
    Estimate,
}

/// <summary>Rows that belong together.</summary>
/// <param name="Kind">What they are.</param>
/// <param name="Name">The grain type, queue, log or prefix. A name in parentheses, such as <c>(others)</c>, describes the rest.</param>
/// <param name="Rows">Their number, with earlier versions, cleared states and floors.</param>
/// <param name="Bytes">The size of their keys and values.</param>
internal sealed record UsageGroup(UsageKind Kind, string Name, long Rows, long Bytes)
{
    /// <summary>For states: their name; null for nameless ones.</summary>
    public string? State { get; init; }

    /// <summary>For states: their storage; null for nameless ones.</summary>
    public string? Storage { get; init; }

    /// <summary>For states: how many exist.</summary>
    public long States { get; init; }

    /// <summary>For states: the size of their latest versions.</summary>
    public long StateBytes { get; init; }
}

[JsonConverter(typeof(JsonStringEnumConverter<UsageKind>))]
internal enum UsageKind
{
    /// <summary>One state of one grain type in one storage.</summary>
    [JsonStringEnumMemberName("states")]
    States,

    /// <summary>A queue of streams, with its checkpoints.</summary>
    [JsonStringEnumMemberName("queue")]
    Queue,

    /// <summary>A log, with the snapshots of its state machine. All logs of fences are one group, and so are those of journals.</summary>
    [JsonStringEnumMemberName("log")]
    Log,

    /// <summary>The registers whose keys are the same up to the first slash.</summary>
    [JsonStringEnumMemberName("registers")]
    Registers,

    /// <summary>What an estimate has not reached.</summary>
    [JsonStringEnumMemberName("uncounted")]
    Uncounted,
}

/// <summary>One of the largest states.</summary>
internal sealed record LargeState(string Grain, string State, string Storage, int Size);
