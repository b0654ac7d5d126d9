using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Orleans.TestingHost;

namespace Actors.Testing.Tests;

public sealed class OtherHostsTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task The_first_silo_of_a_TestCluster_is_killed_and_restarted()
    {
        var nodes = new MemoryCluster(3);
        await using var cluster = new TestClusterBuilder(3).UseWriteOnceInMemory(nodes).Build();
        await cluster.DeployAsync(Token);
        var (tally, first) = (cluster.GrainFactory.GetGrain<ITally>("tally"), cluster.Silos[0]);
        await tally.AddAsync(1);

        await cluster.KillSiloAsync(first, Token);
        Assert.Same(nodes.Nodes[0], nodes.NodeOf((await cluster.RestartSiloAsync(first))!));
        await cluster.KillSiloAsync(cluster.Silos[0], Token);
        await cluster.WaitForLivenessToStabilizeAsync(didKill: true);

        Assert.Equal(3, await tally.AddAsync(2));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_web_application_for_localhost_starts_again_on_its_disk()
    {
        var nodes = new MemoryCluster(1);
        foreach (var start in new[] { 1, 2 })
        {
            var builder = WebApplication.CreateSlimBuilder();
            builder.Logging.ClearProviders();
            builder.UseOrleans(silo => silo.UseWriteOnceLocalhost());
            builder.WebHost.UseUrls("http://127.0.0.1:0").UseWriteOnceInMemory(nodes);
            await using var app = builder.Build();
            await app.StartAsync(Token);
            Assert.Equal(start, await app.Services.GetRequiredService<IGrainFactory>().GetGrain<ITally>("tally").AddAsync(1));
            await app.StopAsync(Token);
        }
        Assert.False(Directory.Exists("data"));
    }
}
