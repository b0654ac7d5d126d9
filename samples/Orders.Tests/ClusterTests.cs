using System.Threading.Channels;
using Actors;
using Microsoft.Extensions.DependencyInjection;
using Orleans.TestingHost;
using Xunit;

namespace Orders.Tests;

/// <summary>Grains and jobs in Orleans' test cluster.</summary>
public sealed class ClusterTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_cart_survives_its_killed_silo()
    {
        await using var cluster = new InProcessTestClusterBuilder(3).UseWriteOnceInMemory().Build();
        await cluster.DeployAsync(Token);
        var cart = cluster.Client.GetGrain<ICart>("Ada");
        Assert.Equal(1, await cart.AddAsync("book"));

        Assert.True(cluster.TryGetGrainContext(cart.GetGrainId(), out var activation));
        await cluster.KillSiloAsync(cluster.GetSiloForAddress(activation.Address.SiloAddress!)!, Token);
        await cluster.WaitForLivenessToStabilizeAsync(didKill: true);

        Assert.Equal(2, await cart.AddAsync("lamp"));
    }

    [Fact]
    public async Task Invoices_are_sent_on_demand()
    {
        var mail = Channel.CreateUnbounded<string>();
        await using var cluster = new InProcessTestClusterBuilder(1)
            .UseWriteOnceInMemory()
            .ConfigureSilo((_, silo) => silo.Services.AddSingleton(mail.Writer).AddSchedule<Invoicing>("invoicing", "0 2 1 * *"))
            .Build();
        await cluster.DeployAsync(Token);

        Assert.True(await cluster.GetSiloServiceProvider().GetRequiredService<ISchedules>().RunAsync("invoicing", Token));

        Assert.StartsWith("Invoices of", await mail.Reader.ReadAsync(Token));
    }
}
