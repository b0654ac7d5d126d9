using Orleans.TestingHost;

namespace Actors.Rungs.Tests;

/// <summary>The tests of all variables that three healthy silos keep share these.</summary>
[CollectionDefinition]
public sealed class Silos : ICollectionFixture<SilosFixture>;

/// <summary>Three healthy nodes, and a client that has found them.</summary>
public sealed class SilosFixture : IAsyncLifetime
{
    public InProcessTestCluster Cluster { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        Cluster = await TestClusters.DeployAsync(silo => silo.AddCoordinator());
        await Cluster.InitializeClientAsync();
    }

    public ValueTask DisposeAsync() => Cluster.DisposeAsync();
}
