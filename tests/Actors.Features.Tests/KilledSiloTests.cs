namespace Actors.Features.Tests;

[Trait("Tier", "Product")]
[Collection(nameof(Shop))]
public sealed class KilledSiloTests
{
    [Fact]
    public async Task The_membership_drops_a_killed_silo_and_its_states_and_decisions_stay()
    {
        await using var cluster = await TestClusters.DeployAsync(silo => silo.ConfigureServices(Shop.AllowForSlowMachine));
        await cluster.InitializeClientAsync();
        var cart = cluster.Client.GetGrain<ICart>("Ada");
        var outcome = cluster.Client.GetGrain<IWriteOnceGrain>("orders/17").AsWriteOnce<string>();
        await cart.AddAsync("book");
        Assert.True((await outcome.TryInitializeAsync("shipped")).Won);

        Assert.True(cluster.TryGetGrainContext(cart.GetGrainId(), out var activation));
        await cluster.KillSiloAsync(cluster.GetSiloForAddress(activation.Address.SiloAddress!)!);
        await cluster.WaitForLivenessToStabilizeAsync(didKill: true);

        Assert.Equal(2, (await cluster.Client.GetGrain<IManagementGrain>(0).GetHosts(onlyActive: true)).Count);
        await cart.AddAsync("lamp");
        Assert.Equal(["book", "lamp"], await cart.ReadAsync());
        Assert.Equal("shipped", (await outcome.TryInitializeAsync("cancelled")).Value);
    }
}
