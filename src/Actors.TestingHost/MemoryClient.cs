using Actors.ClusterClient;
using Actors.Server.Clustering.Hosting;
using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Orleans.Configuration;

namespace Actors.Testing;

/// <summary>The Orleans client of a test cluster.</summary>
internal static class MemoryClient
{
    public static void Add(IClientBuilder client, MemoryCluster cluster)
    {
        client.UseWriteOnce(static (WriteOnceClientOptions _) => { });
        client.Services.PostConfigure<WriteOnceClientOptions>(options =>
        {
            cluster.List(options.Nodes);
            options.Tls = null;
        });
        client.Services.AddKeyedSingleton(OwnClockServices.Key, TimeProvider.System);
        // On a busy machine, the first answer of a node may take many seconds, and a client that gets none does not start.
        client.Services.Configure<WriteOnceGatewayOptions>(options => options.Timeout = TimeSpan.FromSeconds(30));
        // A silo is back at its address within the second in which Orleans would fail calls without trying to connect.
        client.Services.Configure<ConnectionOptions>(options => options.ConnectionRetryDelay = TimeSpan.Zero);
        client.Services.Replace(
            ServiceDescriptor.Singleton<IRegisters>(services => new FaultyRegisters(
                services.GetRequiredService<ClientRegisters>(),
                new FaultyCalls(() => cluster.Fault)
            ))
        );
    }
}
