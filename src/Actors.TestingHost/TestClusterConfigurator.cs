using Actors.Server.GrainDirectory;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Configuration.Memory;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.TestingHost;

namespace Actors.Testing;

/// <summary><see cref="TestCluster"/> creates its configurators by type, and gives them nothing but its configuration. So a source of that
/// configuration carries the nodes.</summary>
internal static class TestClusterConfigurator
{
    private static Source SourceOf(IHostBuilder host) =>
        (host.GetConfiguration() as IConfigurationRoot)?.Providers.OfType<Source>().LastOrDefault()
        ?? throw new OrleansConfigurationException(
            "UseWriteOnceInMemory keeps its disks in the process of the test, and this silo runs in another one. Remove "
                + "TestClusterBuilder.CreateSiloAsync, or configure the silos with UseWriteOnce."
        );

    internal sealed class Source(MemoryCluster cluster) : ConfigurationProvider, IConfigurationSource
    {
        public MemoryCluster Cluster => cluster;

        public JointStart Start { get; } = new();

        /// <summary>A test cluster has a <see cref="TestCluster.Primary"/> only if it configures Orleans' development clustering. So that
        /// option stays on, and this method removes the settings that follow from it.</summary>
        public IConfigurationProvider Build(IConfigurationBuilder builder)
        {
            foreach (var source in builder.Sources.OfType<MemoryConfigurationSource>())
                source.InitialData = source.InitialData?.Where(setting => !IsOfDevelopmentClustering(setting)).ToList();
            return this;
        }

        private static bool IsOfDevelopmentClustering(KeyValuePair<string, string?> setting) =>
            setting is ("Orleans:Clustering:ProviderType", "Development") or ("Orleans:Clustering:PrimarySiloEndPoint", _)
            || setting.Key.StartsWith("Orleans:Clustering:Gateways:", StringComparison.Ordinal);
    }

    internal sealed class Silo : IHostConfigurator
    {
        public void Configure(IHostBuilder host) =>
            host.UseOrleans(
                (_, silo) =>
                {
                    var source = SourceOf(host);
                    MemorySilo.Add(silo, source.Cluster, host.GetConfigurationValue("Orleans:Name"));
                    silo.Services.AddOptions<GrainDirectoryOptions>().PostConfigure<IServiceProvider>(OutlastLease);
                    if (source.Cluster.Nodes.Count > 1)
                        MemorySilo.Decorate<IHost>(silo.Services, (_, real) => source.Start.Wrap(real));
                }
            );

        /// <summary>The builder adds Orleans' distributed directory unasked, whose default does not fit a silo's lease.</summary>
        private static void OutlastLease(GrainDirectoryOptions directory, IServiceProvider services)
        {
            if (!services.GetRequiredService<IServiceProviderIsService>().IsService(typeof(SiloLeaseKeeper)))
                return;
            var needed = SiloLeaseValidator.RangeLeaseMin(
                services.GetRequiredService<IOptions<SiloLeaseOptions>>().Value,
                services.GetRequiredService<IOptions<ClusterMembershipOptions>>().Value
            );
            if (directory.RangeLeaseDuration < needed)
                directory.RangeLeaseDuration = needed;
        }
    }

    internal sealed class Client : IHostConfigurator
    {
        public void Configure(IHostBuilder host) => host.UseOrleansClient((_, client) => MemoryClient.Add(client, SourceOf(host).Cluster));
    }
}
