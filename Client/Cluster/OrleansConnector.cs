using System.Net;
using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Orleans10;
using Actors.ClusterClient.Tls;
using Actors.Operations;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Client.Cluster;

/// <summary>Connects as an Orleans client. It retries after every failure until its time is up.</summary>
internal sealed class OrleansConnector : IConnector
{
    public const string ClusterName = "actors";

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    // The pause before a lost gateway is tried again. Orleans' default is a minute, and a node is back long before.
    private static readonly TimeSpan GatewayRetryDelay = TimeSpan.FromSeconds(1);

    public async Task<IConnection> ConnectAsync(
        IReadOnlyList<NodeEndpoint> nodes,
        Patience patience,
        ClusterCertificates? certificates,
        CancellationToken cancellationToken
    )
    {
        var gateways = await Task.WhenAll(nodes.Select(node => ResolveAsync(node, cancellationToken)));
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter(patience.Connect);
        Exception? last = null;
        IHost? host = null;
        try
        {
            host = Build(gateways, patience, certificates, exception => last = exception);
            await host.StartAsync(limit.Token).WaitAsync(limit.Token);
            // From here on, Orleans asks a node for the types of grains at this interval, and looks it up each time.
            host.Services.GetRequiredService<IOptions<TypeManagementOptions>>().Value.TypeMapRefreshInterval = GatewayRetryDelay;
            return new OrleansConnection(host, patience);
        }
        catch (Exception exception)
        {
            (host as IDisposable)?.Dispose();
            cancellationToken.ThrowIfCancellationRequested();
            throw Unreachable(nodes, patience, certificates, last ?? exception);
        }
    }

    private static IHost Build(IPEndPoint[] gateways, Patience patience, ClusterCertificates? certificates, Action<Exception> onFailure) =>
        new HostBuilder()
            .UseOrleansClient(client =>
                client
                    .UseStaticClustering(gateways)
                    .Configure<ClusterOptions>(options => options.ClusterId = options.ServiceId = ClusterName)
                    .Configure<GatewayOptions>(options => options.GatewayListRefreshPeriod = GatewayRetryDelay)
                    // If the first gateway is down, Orleans waits for so long before it begins with another one, and 5 s by default.
                    .Configure<TypeManagementOptions>(options => options.TypeMapRefreshInterval = RetryDelay)
                    .Configure<ConnectionOptions>(options => options.OpenConnectionTimeout = patience.Connect)
                    .UseTlsToGateways(_ => certificates, "This client")
                    .Configure<ClientMessagingOptions>(options =>
                        options.ResponseTimeout = patience.Call > options.ResponseTimeout ? patience.Call : options.ResponseTimeout
                    )
                    .UseConnectionRetryFilter(
                        async (exception, cancellationToken) =>
                        {
                            onFailure(exception);
                            await Task.Delay(RetryDelay, cancellationToken);
                            return true;
                        }
                    )
            )
            .ConfigureServices(services => services.AddSingleton<IHostLifetime, QuietLifetime>())
            .Build();

    private static async Task<IPEndPoint> ResolveAsync(NodeEndpoint node, CancellationToken cancellationToken)
    {
        var lookup = await HostResolver.Shared.FindAsync(node.Host, cancellationToken);
        var address = lookup.Preferred ?? throw new UnreachableException($"The name '{node.Host}' does not resolve: {lookup.Problem}.");
        return new IPEndPoint(address, node.GatewayPort);
    }

    private static UnreachableException Unreachable(
        IReadOnlyList<NodeEndpoint> nodes,
        Patience patience,
        ClusterCertificates? certificates,
        Exception cause
    ) =>
        new(
            $"No node answered within {patience.Connect.TotalSeconds:0.#} s at {new ClusterAddress([.. nodes])} (gateway = port + 1). "
                + (
                    certificates?.LastRefusal
                    ?? "Is the silo running? See --cluster, and --tls-ca if the cluster uses TLS or refuses this client's certificate."
                ),
            cause
        );
}
