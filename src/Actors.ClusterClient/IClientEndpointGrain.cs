using System.Text.Json.Serialization;
using Actors.ClusterClient.Relay;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Upgrades;

namespace Actors.ClusterClient;

/// <summary>
/// The node where a client's call arrives. The integer key is the number of a route: Orleans sends all calls with one key through one
/// gateway while that gateway is there. So a client finds a route to every node, and tries another key when a node cannot be reached.
/// </summary>
[Alias("actors.node")]
internal interface IClientEndpointGrain : IGrainWithIntegerKey
{
    /// <summary>Tells which node this is, and what a client must know to be a proposer.</summary>
    [Alias("greet")]
    Task<Handshake> HandshakeAsync();

    /// <summary>Processes a batch on a node's acceptors, and replies once all changes are durable. The node that receives the call forwards
    /// the batch if it is for another node.</summary>
    /// <param name="fingerprint">See <see cref="Handshake.Fingerprint"/>.</param>
    /// <param name="to">The name of the node whose acceptors are asked.</param>
    /// <param name="batch">A request in the wire format of the engine.</param>
    [Alias("process")]
    Task<BatchAnswer> ProcessAsync(string fingerprint, string to, [Immutable] byte[] batch);

    /// <summary>Waits for decisions at this node.</summary>
    /// <param name="fingerprint">See <see cref="Handshake.Fingerprint"/>.</param>
    /// <param name="request">What the client waits for.</param>
    [Alias("relay"), ResponseTimeout("00:00:30")]
    Task<RelayAnswer> RelayAsync(string fingerprint, RelayRequest request);

    /// <summary>Reads one page of a list from a quorum.</summary>
    /// <param name="request">In the form of <see cref="Protocol.Node.Listing.RangeCodec"/>.</param>
    [Alias("range")]
    Task<byte[]> ReadRangeAsync([Immutable] byte[] request);

    /// <inheritdoc cref="IClusterInspector.GetAcceptorsAsync"/>
    [Alias("inspect")]
    Task<IReadOnlyList<AcceptorView>> InspectAsync(string key);

    /// <inheritdoc cref="Infrastructure.ILogRegisters.TrimAsync"/>
    [Alias("trim")]
    Task<int> TrimAsync(string log, long below);

    /// <inheritdoc cref="IClusterInspector.GetNodesAsync"/>
    [Alias("nodes")]
    Task<IReadOnlyList<NodeView>> NodesAsync();
}

/// <summary>What a client must know of a cluster to propose.</summary>
/// <param name="Node">The name of the node that answers.</param>
/// <param name="Fingerprint">
/// Identifies the cluster, its nodes and the number of acceptors; the same at all nodes. Every request of a client carries it, and a node
/// refuses the requests of another cluster. What a client knows of an old cluster is wrong for a new one under the same addresses, and two
/// node lists could form quorums that never meet.
/// </param>
/// <param name="Nodes">The names of all nodes.</param>
/// <param name="Acceptors">How many of the nodes keep each register.</param>
/// <param name="Epoch">The number of the configuration that the node is in. From 1 on, the fingerprint ends with '@' and
/// this number.</param>
/// <param name="Format">The format that the cluster works in: see <see cref="FormatRange"/>.</param>
/// <param name="Remaining">How many acceptors a register has in the next epoch, if those are fewer; null otherwise.</param>
/// <param name="Direct">The <c>host:port</c> at which the node takes direct connections; null if it takes none.</param>
/// <param name="Zones">See <see cref="ClusterLayout.Zones"/>. Null if there are none.</param>
/// <param name="Colocates">See <see cref="ClusterLayout.Colocates"/>.</param>
[GenerateSerializer, Immutable, Alias("actors.greeting")]
internal sealed record Handshake(
    [property: Id(0)] string Node,
    [property: Id(1)] string Fingerprint,
    [property: Id(2)] IReadOnlyList<string> Nodes,
    [property: Id(3)] int Acceptors,
    [property: Id(4)] long Epoch = 0,
    [property: Id(5)] int Format = EarlierFormats.Unnamed,
    [property: Id(6)] int? Remaining = null,
    [property: Id(7)] string? Direct = null,
    [property: Id(8), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyDictionary<string, string>? Zones = null,
    [property: Id(9), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool Colocates = false
)
{
    /// <summary>The handshake of a node in a layout.</summary>
    public static Handshake Of(string node, string fingerprint, ClusterLayout layout, string? direct = null) =>
        new(
            node,
            fingerprint,
            layout.Nodes,
            layout.Quorums.Acceptors,
            layout.Epoch,
            layout.Format,
            layout.Quorums.Remaining,
            direct,
            layout.Zones.Count > 0 ? layout.Zones.ToDictionary() : null,
            layout.Colocates
        );

    /// <summary>The part of a fingerprint that is the same in every epoch.</summary>
    public static string ClusterOf(string fingerprint) => fingerprint.Split('@')[0];

    /// <summary>Whether the node is one of that layout. A node that was removed answers until it is stopped.</summary>
    public bool IsOfMember() => Nodes.Contains(Node);

    /// <exception cref="ArgumentException">The handshake describes no valid layout.</exception>
    public ClusterLayout ToLayout() => new(Nodes, Acceptors, Epoch, Format, Remaining, Zones, Colocates);
}

/// <summary>A node's answer to a client's batch.</summary>
/// <param name="Batch">The answer in the wire format of the engine; null if the request carries the fingerprint of another cluster.</param>
/// <param name="Forwarded">Whether the batch went through another node: the client then looks for a direct route.</param>
[GenerateSerializer, Immutable, Alias("actors.node-answer")]
internal readonly record struct BatchAnswer([property: Id(0)] byte[]? Batch, [property: Id(1)] bool Forwarded);
