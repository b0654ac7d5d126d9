using Microsoft.Extensions.DependencyInjection;
using Orleans.Storage;
using Orleans.TestingHost;

namespace Actors.Testing.Tests;

/// <summary>An application's tests meet the refusals of production.</summary>
public sealed class LossyStateTests
{
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_test_cluster_refuses_a_write_that_loses_a_private_field_also_after_an_earlier_memory_storage()
    {
        await using var cluster = new InProcessTestClusterBuilder(1)
            .ConfigureSilo((_, silo) => silo.AddMemoryGrainStorageAsDefault())
            .UseWriteOnceInMemory()
            .Build();
        await cluster.DeployAsync(TestContext.Current.CancellationToken);
        var storage = cluster.Silos[0].ServiceProvider.GetRequiredKeyedService<IGrainStorage>("Default");
        var wallet = new GrainState<Wallet>(new());
        wallet.State!.Pay(50);

        var refusal = await Assert.ThrowsAsync<ArgumentException>(() =>
            storage.WriteStateAsync("wallet", GrainId.Create("a", "b"), wallet)
        );

        Assert.Contains("'_payments'", refusal.Message);
    }

    private sealed class Wallet
    {
        private readonly List<int> _payments = [];

        public void Pay(int euros) => _payments.Add(euros);
    }
}
