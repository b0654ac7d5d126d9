using System.Text;
using Actors.Log.Locks;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Server.Clustering;
using Actors.Server.Node;
using Actors.Server.Sweeps;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using NightlyJob;
using Orleans.Storage;

namespace Actors.Server.Tests;

/// <summary>An application is backed up, loses all disks, and begins again with the backup.</summary>
public sealed class RestoredApplicationTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task An_application_that_has_lost_everything_goes_on_with_its_backup()
    {
        await using var nodes = new NodeSet();
        using var files = new TempDirectory();
        var begun = new Begun();

        await nodes.StartAsync(node => Build(node, restore: false));
        var services = nodes.Services("n1");
        var shipped = new Proposal(ProposalId.New(), new RegisterValue(Encoding.UTF8.GetBytes("shipped"), "text/plain"));
        await services.GetRequiredService<IRegisters>().ProposeAsync(new RegisterKey("orders/17"), shipped, Token);
        Assert.Equal(2, await services.GetRequiredService<IGrainFactory>().GetGrain<ICartGrain>("Ada").AddAsync(2));
        var (door, leader) = (await LockAsync(services), await LeaderAsync(services));
        await PurgeAsync(services);
        var file = await BackUpAsync(services.GetRequiredService<IClusterOperator>(), new DirectoryInfo(files.Path));
        // Decided after the backup, and known to callers.
        var later = await LockAsync(services);

        await nodes.StopAsync();
        nodes.Forget();
        begun.Silos = 0;
        Dictionary<string, IHost> hosts = nodes.Nodes.Keys.ToDictionary(node => node, node => Build(node, restore: true));
        var started = Task.WhenAll(nodes.StartAsync("n1", hosts["n1"]), nodes.StartAsync("n2", hosts["n2"]));
        var cluster = hosts["n2"].Services.GetRequiredService<IClusterOperator>();
        // Without n3, the cluster begins in the first format.
        await Eventually.IsAsync("two wait for the backup", async () => (await ProblemsAsync()).Count(IsWaiting) == 2);
        started = Task.WhenAll(started, nodes.StartAsync("n3", hosts["n3"]));
        await Eventually.IsAsync("all wait for the backup", async () => (await ProblemsAsync()).All(IsWaiting));
        Assert.Equal((false, 0), (started.IsCompleted, begun.Silos));

        await using (var backup = File.OpenRead(file))
            await cluster.RestoreAsync(backup, cancellationToken: Token);
        await started;
        Assert.Equal((3, FormatRange.Present.Max), (begun.Silos, (await cluster.GetStatusAsync(Token)).Format));
        services = nodes.Services("n3");
        Assert.Equal(shipped, (await services.GetRequiredService<IRegisters>().ReadAsync(new RegisterKey("orders/17"), Token)).Proposal);
        Assert.Equal(3, await services.GetRequiredService<IGrainFactory>().GetGrain<ICartGrain>("Ada").AddAsync(1));
        Assert.True(await LockAsync(services) > Math.Max(door, later));
        Assert.True(await LeaderAsync(services) > leader);
        Assert.Equal(0, GenerationOf(services));
        await PurgeAsync(services);

        // From now on the option has no effect, not even on a node that has lost its disk. That one says what to do.
        await nodes.StopAsync("n3");
        await nodes.LoseDiskAsync("n3", nodes.DataOf("n3"));
        await StartAgainAsync("n3");
        cluster = nodes.Services("n3").GetRequiredService<IClusterOperator>();
        Assert.Contains($": actors replace n3 --node {nodes.Nodes["n3"]}", (await ProblemsAsync())[2], StringComparison.Ordinal);
        await ChangeSteps.UntilAcceptedAsync(() => cluster.ReplaceAsync("n3", cancellationToken: Token));
        await Eventually.IsAsync("it votes", async () => (await cluster.GetStatusAsync(Token)).Nodes[2].Votes);
        Assert.InRange(GenerationOf(nodes.Services("n3")), 2, long.MaxValue);

        IHost Build(string node, bool restore) =>
            NodeSet.Build(builder =>
            {
                builder.UseOrleans(silo =>
                    silo.UseWriteOnce(o =>
                    {
                        nodes.Fill(o, node);
                        o.Restore = restore;
                    })
                );
                builder.Services.AddSingleton(begun).AddHostedService<Begins>();
                builder.Services.AddClusterSingleton<OperatedNodes.Work>("jobs");
            });

        // An empty disk does not know when its node last started. If that was in the same second, the node is refused once.
        async Task StartAgainAsync(string node)
        {
            try
            {
                await nodes.StartAsync(node, Build(node, restore: true));
            }
            catch (ClusteringException refusal)
            {
                Assert.EndsWith("Start the process again.", refusal.Message, StringComparison.Ordinal);
                await nodes.StartAsync(node, Build(node, restore: true));
            }
        }

        async Task<IReadOnlyList<string?>> ProblemsAsync()
        {
            try
            {
                return [.. (await cluster.GetStatusAsync(Token)).Nodes.Select(node => node.Problem)];
            }
            catch (InvalidOperationException)
            {
                // It opens its stores.
                return [null];
            }
        }

        static bool IsWaiting(string? problem) =>
            problem?.Contains(": actors restore FILE --node 127.0.0.1:", StringComparison.Ordinal) == true;
    }

    /// <summary>Runs the sample's job.</summary>
    private static async Task<string> BackUpAsync(IClusterOperator cluster, DirectoryInfo folder)
    {
        var (job, night) = (new Backup(cluster, folder), new DateTimeOffset(2026, 12, 24, 3, 0, 0, TimeSpan.Zero));
        await job.ExecuteAsync(new ScheduledAttempt("backup", night, Number: 1, Token: 1), Token);
        // If its node dies just after that, another attempt follows.
        await job.ExecuteAsync(new ScheduledAttempt("backup", night, Number: 2, Token: 2), Token);
        return Assert.Single(folder.EnumerateFiles()).FullName;
    }

    private static async Task PurgeAsync(IServiceProvider services)
    {
        var storage = services.GetRequiredKeyedService<IGrainStorage>("Default");
        var activation = new SweptCluster.Activation(storage, "Default", "erased", type: "visit");
        await activation.WriteAsync("state");
        await activation.ClearAsync();
        await Eventually.IsAsync("its log is purged", async () =>
        {
            await services.GetRequiredService<Sweeper>().RunAsync(onLogs: null, Token);
            var rows = services.GetRequiredService<RegisterHost>().Node.ReadPage(null, int.MaxValue).Registers;
            return !rows.Any(row => PurgeList.LogOf(row.Key) == activation.Log);
        });
    }

    private static long GenerationOf(IServiceProvider services) =>
        StorePurges.GenerationOf(services.GetRequiredService<RegisterHost>().Node.Inspect);

    /// <summary>The token of a lock that is taken and released.</summary>
    private static async Task<long> LockAsync(IServiceProvider services)
    {
        await using var locks = new LockService(services.GetRequiredService<IRegisters>());
        await using var held = await locks.AcquireAsync("door", cancellationToken: Token);
        return held.Token;
    }

    private static async Task<long> LeaderAsync(IServiceProvider services)
    {
        await foreach (var leader in services.GetRequiredService<ILeaderElection>().WatchAsync("jobs", Token))
            if (leader is not null)
                return leader.Token;
        throw new InvalidOperationException("The stream has no end.");
    }

    private sealed class Begun
    {
        public int Silos;
    }

    /// <summary>A service of the application.</summary>
    private sealed class Begins(Begun begun) : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken)
        {
            Interlocked.Increment(ref begun.Silos);
            return Task.CompletedTask;
        }

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
