using Actors.ClusterClient.Tls;

namespace Actors.Server.Clustering.Hosting;

/// <summary>Where a client asks for the gateways of a cluster.</summary>
public sealed class WriteOnceGatewayOptions
{
    /// <summary>The <c>host:port</c> of some nodes' cluster transport, as in <see cref="WriteOnceClusteringOptions.Nodes"/>. Required: at
    /// least one node, preferably all.</summary>
    /// <remarks>They are asked in turn, beginning anywhere, until one answers.</remarks>
    public IList<string> Nodes { get; } = [];

    /// <summary>How long one node may take to answer before the client asks the next node, 10 ms to 30 s. Default: 2 s.</summary>
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(2);

    /// <inheritdoc cref="Actors.Server.Hosting.WriteOnceClientOptions.Tls"/>
    public ClusterTlsOptions? Tls { get; set; }
}
