using Microsoft.Extensions.DependencyInjection;
using Orleans.TestingHost;

namespace Actors.Testing;

/// <summary>Silos as an application tests them: <c>UseWriteOnceInMemory</c>.</summary>
internal static class TestClusters
{
    public static Task<InProcessTestCluster> DeployAsync(Action<ISiloBuilder> configure, short silos = 3) =>
        new InProcessTestClusterBuilder(silos).UseWriteOnceInMemory().ConfigureSilo((_, silo) => configure(silo)).DeployAsync();

    /// <summary>A test that needs the client calls <c>InitializeClientAsync</c>.</summary>
    public static async Task<InProcessTestCluster> DeployAsync(this InProcessTestClusterBuilder builder)
    {
        builder.Options.ConfigureFileLogging = builder.Options.InitializeClientOnDeploy = false;
        var cluster = builder.ConfigureSilo((_, silo) => silo.Services.AddSharedServices()).Build();
        await cluster.DeployAsync(TestContext.Current.CancellationToken);
        await Eventually.IsAsync("the silos know each other", () => Task.FromResult(cluster.Silos.All(KnowsAll)));
        return cluster;

        bool KnowsAll(InProcessSiloHandle silo) =>
            silo.ServiceProvider.GetRequiredService<IClusterManifestProvider>().Current.Silos.Count == cluster.Silos.Count;
    }

    public static InProcessSiloHandle Silo(this InProcessTestCluster cluster, string node) =>
        cluster.Silos.Single(silo => node == $"n{silo.InstanceNumber + 1}");

    public static IServiceProvider Services(this InProcessTestCluster cluster, string node) => cluster.Silo(node).ServiceProvider;

    public static IGrainFactory Grains(this InProcessTestCluster cluster, string node) =>
        cluster.Services(node).GetRequiredService<IGrainFactory>();

    public static async Task KillAllAsync(this InProcessTestCluster cluster)
    {
        foreach (var silo in cluster.Silos)
            await cluster.KillSiloAsync(silo);
    }
}
