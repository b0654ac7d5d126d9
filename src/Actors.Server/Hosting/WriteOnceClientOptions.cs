using Actors.ClusterClient.Tls;

namespace Actors.Server.Hosting;

/// <summary>An Orleans client of a cluster of write-once registers.</summary>
public sealed class WriteOnceClientOptions
{
    /// <summary>Nodes by name and <c>host:port</c>, as in <see cref="WriteOnceNodeOptions.Nodes"/>. Required: at least one node, preferably
    /// all.</summary>
    public IDictionary<string, string> Nodes { get; } = new Dictionary<string, string>();

    /// <summary>The timeout of a register call, more than 0 and at most a day. Default: 15 s.</summary>
    public TimeSpan OperationTimeout { get; set; } = TimeSpan.FromSeconds(15);

    /// <summary>The certificates of this client; their role is <see cref="ClusterRole.OrleansClient"/>. Required if the nodes use TLS.
    /// Default: null, no TLS.</summary>
    public ClusterTlsOptions? Tls { get; set; }
}
