using System.Net;
using Actors.ClusterClient.Orleans10;
using Actors.ClusterClient.Tls;
using Actors.Silo.Configuration;
using Orleans.Configuration;

namespace Actors.Silo.Nodes;

/// <summary>Sets up how silos and clients find each other. No other code knows it.</summary>
internal static class SiloClustering
{
    public const string Cluster = "actors";

    public static void Configure(ISiloBuilder silo, NodeEntry self, SiloSettings settings)
    {
        silo.Configure<ClusterOptions>(Name);
        silo.Configure<SiloMessagingOptions>(Limit);
        silo.UseWriteOnce(options =>
        {
            options.Node = self.Name;
            foreach (var node in settings.Nodes)
                options.Nodes[node.Name] = node.Ports.Base.ToString();
            (options.Zone, options.Join) = (settings.Zone, settings.Join);
            options.DataDirectory = settings.DataOf(self.Name);
            options.Acceptors = settings.Acceptors;
            options.ListenAddress = settings.Listen;
            (options.Tls, options.Insecure) = (settings.Tls, settings.Insecure);
            options.ConnectionsMax = settings.Connections.Port;
            // The process does not wait for any single node: HTTP says what is missing, and nodes can start and stop at any time.
            options.StartTimeout = TimeSpan.Zero;
        });
    }

    /// <param name="client">A client in the process of the nodes.</param>
    /// <param name="settings">The whole cluster.</param>
    /// <param name="gateways">See <see cref="LocalNode.Gateway"/>.</param>
    public static void Configure(IClientBuilder client, SiloSettings settings, IEnumerable<IPEndPoint> gateways)
    {
        client.UseStaticClustering([.. gateways]);
        client.Configure<ClusterOptions>(Name);
        client.Services.AddClusterCertificates(_ => settings.Tls);
        client.UseTlsToGateways(static services => services.FindCertificates());
        client.Configure<ClientMessagingOptions>(Limit);
    }

    /// <summary>Adds the certificates of this process, which HTTPS shows too.</summary>
    public static void AddCertificates(IServiceCollection services, SiloSettings settings)
    {
        services.Configure<ClusterOptions>(Name);
        services.AddClusterCertificates(_ => settings.Tls);
    }

    /// <summary>Limits what an unknown sender can make this process allocate for one message. It hosts no grains but our own, whose batches
    /// and answers have at most 1 MiB plus one value.</summary>
    private static void Limit(MessagingOptions options) =>
        (options.MaxMessageBodySize, options.MaxMessageHeaderSize) = (8 * 1024 * 1024, 64 * 1024);

    private static void Name(ClusterOptions options) => options.ClusterId = options.ServiceId = Cluster;
}
