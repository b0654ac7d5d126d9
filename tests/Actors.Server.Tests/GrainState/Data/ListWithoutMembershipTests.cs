using Actors.ClusterClient;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Tests;

/// <summary>Nodes with <c>AddWriteOnce</c> alone have no cluster transport, and list all the same.</summary>
[Collection<HealthyCluster>]
public sealed class ListWithoutMembershipTests(ClusterFixture fixture)
{
    private static CancellationToken End => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_node_and_a_client_list_registers()
    {
        await fixture.Cluster.Registers("n1").WriteOnce<int>("listed/1").TryInitializeAsync(1, End);
        using var host = await fixture.Cluster.ConnectAsync();
        using var client = new ClientRegisters(host.Services.GetRequiredService<IClusterClient>(), TimeSpan.FromMinutes(5));

        foreach (var registers in new[] { fixture.Cluster.Registers("n2"), client })
            Assert.Equal("listed/1", (await registers.ListAsync("listed/", End).SingleAsync(End)).Key.Value);

        await host.StopAsync(End);
    }
}
