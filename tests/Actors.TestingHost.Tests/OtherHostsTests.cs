using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Orleans.GrainDirectory;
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
        await cluster.KillSiloAsync(cluster.SecondarySilos[0], Token);
        await cluster.WaitForLivenessToStabilizeAsync(didKill: true);

        Assert.Equal(3, await tally.AddAsync(2));
    }

    [Theory(Timeout = Hang.AfterMs), InlineData(1), InlineData(3)]
    public async Task A_TestCluster_has_a_primary_silo_and_runs_our_grain_directory(short silos)
    {
        var nodes = new MemoryCluster(silos);
        await using var cluster = new TestClusterBuilder(silos).UseWriteOnceInMemory(nodes).AddSiloBuilderConfigurator<Strong>().Build();
        await cluster.DeployAsync(Token);

        var primary = Assert.IsType<InProcessSiloHandle>(cluster.Primary);
        Assert.Same(nodes.Nodes[0], nodes.NodeOf(primary));
        Assert.Equal(silos - 1, cluster.SecondarySilos.Count);
        Assert.True(primary.ServiceProvider.GetRequiredService<IHostApplicationLifetime>().ApplicationStarted.IsCancellationRequested);
        var grain = cluster.GrainFactory.GetGrain<ISingle>(0);
        await grain.CallAsync();
        var directory = primary.ServiceProvider.GetRequiredKeyedService<IGrainDirectory>("strong");
        await Eventually.IsAsync("the primary's copy has the grain", async () => await directory.Lookup(grain.GetGrainId()) is not null);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_TestCluster_of_the_default_size_has_a_node_and_a_guest()
    {
        await using var cluster = new TestClusterBuilder().UseWriteOnceInMemory().Build();
        await cluster.DeployAsync(Token);
        await AddOneToEachAsync(cluster.GrainFactory, sum: 1);

        await cluster.RestartSiloAsync(Assert.Single(cluster.SecondarySilos));

        await AddOneToEachAsync(cluster.GrainFactory, sum: 2);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_InProcessTestCluster_of_the_default_size_has_a_node_and_a_guest()
    {
        await using var cluster = new InProcessTestClusterBuilder().UseWriteOnceInMemory().Build();
        await cluster.DeployAsync(Token);
        Assert.Equal(2, cluster.Silos.Count);
        await AddOneToEachAsync(cluster.Client, sum: 1);

        await cluster.RestartSiloAsync(cluster.Silos[1]);

        await AddOneToEachAsync(cluster.Client, sum: 2);
    }

    [Theory(Timeout = Hang.AfterMs), InlineData("Primary"), InlineData("Secondary")]
    public async Task A_TestCluster_reports_why_a_silo_does_not_start(string failing)
    {
        var builder = new TestClusterBuilder(3).UseWriteOnceInMemory().AddSiloBuilderConfigurator<Failing>();
        builder.Properties[nameof(Failing)] = failing;
        await using var cluster = builder.Build();

        var failure = await Assert.ThrowsAnyAsync<Exception>(() => cluster.DeployAsync(Token));

        Assert.Contains("fails on purpose", failure.ToString(), StringComparison.Ordinal);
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

    private static async Task AddOneToEachAsync(IGrainFactory grains, int sum)
    {
        var sums = await Task.WhenAll(Enumerable.Range(0, 20).Select(key => grains.GetGrain<ITally>($"{key}").AddAsync(1)));
        Assert.All(sums, each => Assert.Equal(sum, each));
    }

    private sealed class Strong : ISiloConfigurator
    {
        public void Configure(ISiloBuilder silo) => silo.AddWriteOnceGrainDirectory("strong");
    }

    private sealed class Failing : ISiloConfigurator
    {
        public void Configure(ISiloBuilder silo)
        {
            if (silo.Configuration["Orleans:Name"]!.StartsWith(silo.Configuration[nameof(Failing)]!, StringComparison.Ordinal))
                silo.AddStartupTask((_, _) => throw new IOException("The silo fails on purpose."), ServiceLifecycleStage.First);
        }
    }
}

public interface ISingle : IGrainWithIntegerKey
{
    Task CallAsync();
}

[GrainDirectory("strong")]
public sealed class SingleGrain : Grain, ISingle
{
    public Task CallAsync() => Task.CompletedTask;
}
