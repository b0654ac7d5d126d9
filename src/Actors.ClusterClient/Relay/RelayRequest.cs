using Actors.Protocol.Register;

namespace Actors.ClusterClient.Relay;

/// <summary>A long poll of a client at the node that relays decisions to it. The node keeps the registers of a session, so a request has
/// only what has changed. Requests may overtake each other, except the first.</summary>
/// <param name="Session">A random id. A client that misses an answer begins another session.</param>
/// <param name="Number">0 begins the session. The node answers that request as soon as it has found that it can relay.</param>
/// <param name="Added">Registers that the client now waits for, at most <see cref="KeysMax"/>.</param>
/// <param name="Dropped">Registers that it no longer waits for, at most as many.</param>
/// <param name="LatestFormat">The latest format that the client reads.</param>
[GenerateSerializer, Immutable, Alias("actors.relay-request")]
internal sealed record RelayRequest(
    [property: Id(0)] Guid Session,
    [property: Id(1)] long Number,
    [property: Id(2)] string[] Added,
    [property: Id(3)] string[] Dropped,
    [property: Id(4)] int LatestFormat = 0
)
{
    public const int KeysMax = 1000;

    /// <summary>How many requests of a session a node holds. With two, one is still there while the client follows up an answer. A third
    /// makes the node answer the oldest.</summary>
    public const int HeldMax = 2;

    /// <summary>After this time without news, the node answers all the same. That is its heartbeat.</summary>
    public static readonly TimeSpan Hold = TimeSpan.FromSeconds(2);
}

/// <summary>What a node answers to a <see cref="RelayRequest"/>.</summary>
/// <param name="State">Whether the session goes on.</param>
/// <param name="News">Decided registers, which the session no longer waits for. Later slots of a log follow earlier ones.</param>
[GenerateSerializer, Immutable, Alias("actors.relay-answer")]
internal sealed record RelayAnswer([property: Id(0)] RelayState State, [property: Id(1)] RelayedDecision[] News)
{
    public static readonly RelayAnswer Ended = new(RelayState.Ended, []),
        Foreign = new(RelayState.Foreign, []);
}

/// <summary>A decided register.</summary>
/// <param name="Winner">Null if the node no longer has it in memory. Then the client reads it.</param>
[GenerateSerializer, Immutable, Alias("actors.relayed-decision")]
internal readonly record struct RelayedDecision([property: Id(0)] string Key, [property: Id(1)] Proposal? Winner);

/// <summary>Whether a session goes on.</summary>
[Alias("actors.relay-state")]
internal enum RelayState
{
    /// <summary>It does.</summary>
    Open,

    /// <summary>The node does not know the session, has no room for it, or may miss decisions.</summary>
    Ended,

    /// <summary>The node belongs to another cluster or epoch.</summary>
    Foreign,
}
