using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Hosting;
using Orleans.TestingHost;

namespace Actors.Testing;

/// <summary><see cref="TestCluster"/> creates its configurators by type, and gives them nothing but its configuration. So a source of that
/// configuration carries the nodes.</summary>
internal static class TestClusterConfigurator
{
    private static MemoryCluster ClusterOf(IHostBuilder host) =>
        (host.GetConfiguration() as IConfigurationRoot)?.Providers.OfType<Source>().LastOrDefault()?.Cluster
        ?? throw new OrleansConfigurationException(
            "UseWriteOnceInMemory keeps its disks in the process of the test, and this silo runs in another one. Remove "
                + "TestClusterBuilder.CreateSiloAsync, or configure the silos with UseWriteOnce."
        );

    internal sealed class Source(MemoryCluster cluster) : ConfigurationProvider, IConfigurationSource
    {
        public MemoryCluster Cluster => cluster;

        public IConfigurationProvider Build(IConfigurationBuilder builder) => this;
    }

    internal sealed class Silo : IHostConfigurator
    {
        public void Configure(IHostBuilder host) =>
            host.UseOrleans((_, silo) => MemorySilo.Add(silo, ClusterOf(host), host.GetConfigurationValue("Orleans:Name")));
    }

    internal sealed class Client : IHostConfigurator
    {
        public void Configure(IHostBuilder host) => host.UseOrleansClient((_, client) => MemoryClient.Add(client, ClusterOf(host)));
    }
}
