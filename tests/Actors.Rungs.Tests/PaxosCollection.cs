using Actors.Demo.Tests;
using Actors.Protocol.Register;
using Orleans.TestingHost;

namespace Actors.Rungs.Tests;

/// <summary>The tests of rung four share their silos.</summary>
[CollectionDefinition(nameof(PaxosCollection))]
public sealed class PaxosCollection : ICollectionFixture<PaxosFixture>;

/// <summary>
/// Three silos and their database, and one silo more that uses the same database but knows nothing of them. So each grain can have two
/// activations, as when a network is cut in two.
/// </summary>
public sealed class PaxosFixture : IAsyncLifetime
{
    public Database Database { get; } = new();

    public InProcessTestCluster Cluster { get; private set; } = null!;

    public InProcessTestCluster Elsewhere { get; private set; } = null!;

    public IGrainFactory Here => Cluster.Grains("n1");

    public IGrainFactory There => Elsewhere.Grains("n1");

    public async ValueTask InitializeAsync()
    {
        Cluster = await TestClusters.DeployAsync(Database.AddTo);
        Elsewhere = await TestClusters.DeployAsync(Database.AddTo, silos: 1);
    }

    public async ValueTask DisposeAsync()
    {
        await Elsewhere.DisposeAsync();
        await Cluster.DisposeAsync();
    }
}

[Collection(nameof(PaxosCollection))]
[Trait("Tier", "Product")]
public sealed class PaxosTests(PaxosFixture fixture) : WriteOnceContract
{
    protected override IWriteOnce<T> Variable<T>(string key) => new PaxosRegisters(fixture.Here).WriteOnce<T>(key);
}

/// <summary>The order desk, on grains that can be read in ten minutes.</summary>
[Collection(nameof(PaxosCollection))]
[Trait("Tier", "Product")]
public sealed class OrderDeskOnPaxosTests(PaxosFixture fixture) : OrderDeskContract(new FreshRegisters(new PaxosRegisters(fixture.Here)))
{
    /// <summary>Registers of one test: the silos outlive it, and keep its values.</summary>
    private sealed class FreshRegisters(IRegisters all) : IRegisters
    {
        private readonly string _test = $"{Guid.NewGuid():N}/";

        public Task<Outcome> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken) =>
            all.ProposeAsync(Own(key), proposal, cancellationToken);

        public Task<Outcome> ReadAsync(RegisterKey key, CancellationToken cancellationToken) => all.ReadAsync(Own(key), cancellationToken);

        public Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken) => all.WaitAsync(Own(key), cancellationToken);

        private RegisterKey Own(RegisterKey key) => new(_test + key.Value);
    }
}
