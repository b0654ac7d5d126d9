using System.Net;
using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Tls;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Server.Transport;

namespace Actors.Server.Clustering.Hosting;

/// <summary>
/// A cluster that needs nothing but its own silos. All nodes must agree on <see cref="Nodes"/>' names and
/// <c>ClusterOptions.ClusterId</c>, permanently; addresses may change.
/// </summary>
public sealed class WriteOnceClusteringOptions
{
    /// <summary>Every node of the cluster, under its <c>SiloOptions.SiloName</c>, and the <c>host:port</c> of its cluster transport.
    /// Required: at least three. The port is neither the silo's nor the gateway's.</summary>
    /// <remarks>Names have 1 to 64 letters, digits, '-', '_' or '.'. Three of the nodes keep each membership version, so one may fail; of
    /// five nodes or more five do, so two may fail. A cluster keeps the number that it was set up with.</remarks>
    public IDictionary<string, string> Nodes { get; } = new Dictionary<string, string>();

    /// <summary>Whether this silo is a node. A guest is found under no name here, and has no directory.</summary>
    internal bool Votes { get; set; } = true;

    /// <inheritdoc cref="Actors.Server.Hosting.WriteOnceNodeOptions.DataDirectory"/>
    public string DataDirectory { get; set; } = "";

    /// <inheritdoc cref="Actors.Server.Hosting.WriteOnceNodeOptions.Join"/>
    public bool Join { get; set; }

    /// <inheritdoc cref="Actors.Server.Hosting.WriteOnceNodeOptions.Zone"/>
    public string? Zone { get; set; }

    /// <summary>The zone in the form that the cluster decides; null if the node names none, or is alone.</summary>
    internal string? NamedZone => IsSingleNode ? null : ZoneRules.Normalize(Zone);

    /// <summary>Whether the node is meant to be a cluster of one. Otherwise a list with one node is a mistake.</summary>
    internal bool IsSingleNode { get; set; }

    /// <summary>Whether the silo waits until a backup is restored.</summary>
    internal bool Restore { get; set; }

    /// <summary>How far the port of the transport is above the port that the configuration of the nodes names.</summary>
    internal int PortOffset { get; set; }

    /// <summary>The address to listen on. Default: null, which is the node's address in <see cref="Nodes"/>.</summary>
    public IPAddress? ListenAddress { get; set; }

    /// <inheritdoc cref="Actors.Server.Hosting.WriteOnceNodeOptions.Tls"/>
    public ClusterTlsOptions? Tls { get; set; }

    /// <inheritdoc cref="Actors.Server.Hosting.WriteOnceNodeOptions.Insecure"/>
    public bool Insecure { get; set; }

    /// <summary>The timeout of a read or change of the membership, 100 ms to 1 minute and at least
    /// <see cref="ProposerOptions.NoQuorumAfter"/>. Default: 5 s.</summary>
    public TimeSpan OperationTimeout { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>How long the start waits for a majority of the nodes before it throws <see cref="ClusteringException"/>, up to 1 hour. Zero
    /// waits indefinitely. Default: 1 minute.</summary>
    public TimeSpan StartTimeout { get; set; } = TimeSpan.FromMinutes(1);

    /// <summary>How long a message to another node may take before it counts as lost, 10 ms to 10 s. Default: 1 s.</summary>
    public TimeSpan MessageTimeout { get; set; } = TimeSpan.FromSeconds(1);

    /// <summary>The timeout for connecting to another node, and then for the TLS handshake, 10 ms to 10 s. The lookup of a host name
    /// does not count. Default: 500 ms.</summary>
    public TimeSpan ConnectTimeout { get; set; } = TimeSpan.FromMilliseconds(500);

    /// <summary>The maximum number of connections to the cluster transport, 8 to 1,000,000. Default: 1,000.</summary>
    /// <remarks>Each node, and each client that looks for gateways, needs one.</remarks>
    public int ConnectionsMax { get; set; } = 1_000;

    /// <summary>The timeouts and failure detection of the proposer. A batch has at most 64 messages.</summary>
    public ProposerOptions Proposer { get; } = new() { BatchSizeMax = Wire.BatchSizeMax };

    /// <summary>Where the transport of a node is that is configured with an address.</summary>
    internal NodeAddress ToTransport(NodeAddress node) => node with { Port = node.Port + PortOffset };

    /// <summary>The address that the configuration has for the node with this transport.</summary>
    internal NodeAddress ToNodeAddress(NodeAddress transport) => transport with { Port = transport.Port - PortOffset };
}
