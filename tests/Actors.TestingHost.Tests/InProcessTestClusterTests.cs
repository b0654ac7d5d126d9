using Actors.Protocol.Register;
using Actors.Server.Clustering;
using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Orleans.TestingHost;

namespace Actors.Testing.Tests;

public sealed class InProcessTestClusterTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task One_silo_keeps_what_it_wrote_before_a_kill_and_what_it_writes_while_it_stops()
    {
        var log = new LogLines();
        await using var cluster = await DeployAsync(new MemoryCluster(1), services =>
            services.AddHostedService<LastWords>().AddSingleton<ILoggerProvider>(log)
        );
        var tally = cluster.Client.GetGrain<ITally>("tally");
        await tally.AddAsync(1);
        await tally.AddLaterAsync(10);

        await cluster.KillSiloAsync(cluster.Silos[0], Token);
        Assert.DoesNotContain(log.All, line => line.Level == LogLevel.Error && line.Text.Contains("SiloStart"));
        await cluster.StartAdditionalSiloAsync();
        await cluster.WaitForLivenessToStabilizeAsync(didKill: true);
        Assert.Equal(1, await tally.AddAsync(0));
        var lastWords = cluster.Client.GetGrain<IWriteOnceGrain>(LastWords.Key).AsWriteOnce<string>();
        Assert.Null(await lastWords.ReadAsync(Token));

        await tally.AddLaterAsync(100);
        await cluster.RestartSiloAsync(cluster.Silos[0]);
        await cluster.WaitForLivenessToStabilizeAsync();
        Assert.Equal(101, await tally.AddAsync(0));
        Assert.NotNull(await lastWords.ReadAsync(Token));
        Assert.False(Directory.Exists("memory") || Directory.Exists("production"));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_fault_reaches_every_kind_of_caller()
    {
        var nodes = new MemoryCluster(1);
        await using var cluster = await DeployAsync(nodes);
        var (silo, client) = (cluster.Silos[0].ServiceProvider, cluster.Client.ServiceProvider);
        Func<string, IWriteOnce<string>>[] callers =
        [
            key => silo.GetRequiredService<IRegisters>().WriteOnce<string>(key),
            key => client.GetRequiredService<IRegisters>().WriteOnce<string>(key),
            key => silo.GetRequiredService<IGrainFactory>().GetGrain<IWriteOnceGrain>(key).AsWriteOnce<string>(),
            key => cluster.Client.GetGrain<IWriteOnceGrain>(key).AsWriteOnce<string>(),
        ];
        foreach (var (number, caller) in callers.Index())
        {
            var order = caller($"orders/{number}");
            nodes.Fault = RegisterFaults.NoQuorum;
            await Assert.ThrowsAsync<NoQuorumException>(() => order.TryInitializeAsync("cancelled", Token));
            nodes.Fault = RegisterFaults.UnknownOutcome;
            await Assert.ThrowsAsync<UnknownOutcomeException>(() => order.TryInitializeAsync("shipped", Token));
            nodes.Fault = null;
            Assert.Equal("shipped", (await order.ReadAsync(Token))!.Value);
        }

        // Grain state retries while the fault of its silo lasts, which is not that of the client.
        var met = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        nodes.NodeOf(cluster.Silos[0]).Fault = (call, next) =>
        {
            if (call.Key.Value.Contains("tally", StringComparison.Ordinal))
                met.TrySetResult();
            return RegisterFaults.NoQuorum(call, next);
        };
        Assert.True((await callers[1]("orders/client").TryInitializeAsync("shipped", Token)).Won);
        var added = cluster.Client.GetGrain<ITally>("tally").AddAsync(2);
        Assert.Same(met.Task, await Task.WhenAny(met.Task, added));
        nodes.Nodes[0].Fault = null;
        Assert.Equal(2, await added);
    }

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task Three_silos_come_back_with_their_disks_and_a_fourth_is_a_guest()
    {
        var nodes = new MemoryCluster(3);
        await using var cluster = await DeployAsync(nodes);
        var tally = cluster.Client.GetGrain<ITally>("tally");
        await tally.AddAsync(1);

        var first = cluster.Silos[0];
        await cluster.KillSiloAsync(first, Token);
        Assert.Same(nodes.NodeOf(first), nodes.NodeOf(await cluster.StartAdditionalSiloAsync()));

        foreach (var silo in cluster.Silos)
            await cluster.KillSiloAsync(silo, Token);
        await cluster.StartSilosAsync(3, Token);
        var guest = await cluster.StartAdditionalSiloAsync();
        await cluster.WaitForLivenessToStabilizeAsync(didKill: true);
        Assert.Throws<ArgumentException>(() => nodes.NodeOf(guest));
        Assert.Equal(3, await tally.AddAsync(2));
        await Eventually.IsAsync("the nodes have no problem", async () =>
            (await guest.ServiceProvider.GetRequiredService<IClusterOperator>().GetStatusAsync(Token)).Problems is []
        );

        nodes.Nodes[2].Disk.FailsWrites = true;
        Assert.True((await guest.ServiceProvider.GetRequiredService<IRegisters>().WriteOnce<int>("a").TryInitializeAsync(1, Token)).Won);
        Assert.Equal([true, true, false], nodes.Nodes.Select(node => node.Disk.Durable.ContainsKey(new RegisterKey("a"))));
        nodes.Nodes[2].Disk.FailsWrites = false;
    }

    private static async Task<InProcessTestCluster> DeployAsync(MemoryCluster nodes, Action<IServiceCollection>? services = null)
    {
        var builder = new InProcessTestClusterBuilder((short)nodes.Nodes.Count).UseWriteOnceInMemory(nodes);
        builder.ConfigureSilo((_, silo) => services?.Invoke(silo.Services));
        var cluster = builder.ConfigureSilo((_, silo) => silo.UseWriteOnce(AsInProduction)).Build();
        await cluster.DeployAsync(Token);
        return cluster;
    }

    private static void AsInProduction(WriteOnceNodeOptions options)
    {
        (options.Node, options.DataDirectory, options.Acceptors) = ("a", "production", 5);
        options.Nodes["a"] = "not an address";
        options.Tls = new()
        {
            CaFile = "ca.pem",
            CertificateFile = "a.pem",
            KeyFile = "a.key",
        };
    }

    /// <summary>Writes while its silo stops, whatever the token says.</summary>
    private sealed class LastWords(IRegisters registers) : IHostedService
    {
        public const string Key = "last-words";

        public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public async Task StopAsync(CancellationToken cancellationToken) =>
            await Task.WhenAny(registers.WriteOnce<string>(Key).TryInitializeAsync("bye", CancellationToken.None));
    }
}
