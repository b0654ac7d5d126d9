using Actors.Server.Clustering;
using Autofac.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Configuration;

namespace Actors.Server.Tests;

public sealed class ContainerTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Nodes_a_guest_and_a_client_work_with_Autofac()
    {
        await using var layout = new Layout { EachHost = UseAutofac, EachSilo = silo => silo.WithLongTimeouts() };
        await layout.Nodes.StartAsync(node => layout.ApplicationNode(node));
        await layout.StartGuestAsync("guest");
        using var client = layout.Client();
        await client.StartAsync(Token);

        await layout.Get<IGrainFactory>("guest").GetGrain<IShopperGrain>("ada").SetAsync("tea");
        Assert.True((await layout.Get<IRegisters>("guest").WriteOnce<string>("order").TryInitializeAsync("shipped", Token)).Won);

        Assert.IsType<AutofacServiceProvider>(client.Services);
        Assert.Equal(
            "shipped",
            (await client.Services.GetRequiredService<IRegisters>().WriteOnce<string>("order").ReadAsync(Token))?.Value
        );
        Assert.Single((await layout.Get<IClusterOperator>("guest").GetCompleteStatusAsync()).Guests);
        await client.StopAsync(Token);
        await layout.Nodes.StopAsync("guest");
    }

    [Theory(Timeout = Hang.AfterMs), InlineData(false), InlineData(true)]
    public async Task A_ClusterId_that_is_null_is_named(bool isClient)
    {
        await using var layout = new Layout { EachHost = host => host.Configuration["Orleans:ClusterId"] = null };

        var refusal = await Assert.ThrowsAsync<OrleansConfigurationException>(async () =>
        {
            using var host = isClient ? layout.Client() : layout.Server("n1");
            await host.StartAsync(Token);
        });

        Assert.Contains(nameof(ClusterOptions.ClusterId), refusal.Message, StringComparison.Ordinal);
    }

    private static void UseAutofac(IHostApplicationBuilder host) => host.ConfigureContainer(new AutofacServiceProviderFactory());
}
