using Actors.Operations;
using Actors.Protocol.Node.Identity;

namespace Actors.Server.Transport;

/// <summary>How one node of the cluster is, as seen over the transport.</summary>
/// <param name="Node">Its name.</param>
/// <param name="Answers">Whether it answered just now.</param>
/// <param name="Problem">Why it does not vote, did not answer or is of another cluster; null if all is well.</param>
/// <param name="Incarnation">How often it has started; null if it did not answer.</param>
/// <param name="StoreId">The id of its clustering store; null if it did not answer.</param>
/// <param name="MembershipVersion">The latest membership version that it knows; null if it did not answer.</param>
/// <param name="Epoch">The number of the configuration that its stores are in; null if it did not answer.</param>
/// <param name="Inherits">How far its new stores have come with what they inherit from the others; null if they are not new, or
/// vote.</param>
/// <param name="Format">The format that it works in; null if it did not answer.</param>
/// <param name="Formats">The formats that it reads; null if it did not answer.</param>
/// <param name="HasInherited">Whether it has all registers that it must have in its configuration.</param>
/// <param name="Address">Where it is, as in the configuration of the nodes; null if that is not known.</param>
/// <param name="Details">What only operators want to know; null if it did not answer.</param>
/// <param name="LastAlive">The last heartbeat of its silo.</param>
/// <param name="Zone">The zone in its settings; null if they name none, or it did not answer.</param>
/// <param name="Configuration">The configuration that its stores are in; null if it did not answer.</param>
/// <param name="Stores">The names of its stores; null if it did not answer.</param>
/// <param name="IsFresh">Whether it answered, and its stores have never voted.</param>
internal sealed record MembershipNodeStatus(
    string Node,
    bool Answers,
    string? Problem,
    long? Incarnation,
    Guid? StoreId,
    int? MembershipVersion,
    long? Epoch = null,
    InheritanceProgress? Inherits = null,
    int? Format = null,
    FormatRange? Formats = null,
    bool HasInherited = false,
    string? Address = null,
    NodeDetails? Details = null,
    DateTimeOffset? LastAlive = null,
    string? Zone = null,
    ClusterConfiguration? Configuration = null,
    IReadOnlyList<string>? Stores = null,
    bool IsFresh = false
);
