using System.Text.Json;
using Actors.Operations;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Server.Background;
using Actors.Server.Clustering;
using Actors.Server.Compaction;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Storage.RocksDb;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Storage;

namespace Actors.Server.Tests;

/// <summary>The real jobs on real nodes, whose budgets see saturated acceptors. The seed chooses the faults, and not the timing.</summary>
public sealed class AllJobsTests : IAsyncDisposable
{
    private const string Expiring = "sessions";

    private static readonly string[] Old = ["n1", "n2", "n3"];

    private readonly NodeSet _nodes = new();

    private IClusterOperator Operator => Get<IClusterOperator>("n1");

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Theory(Explicit = true), InlineData(1)]
    public async Task All_jobs_finish_through_failures_and_restarts(int seed)
    {
        var random = new Random(seed);
        await _nodes.StartAsync(node => Build(node));
        Array.ForEach(Old, Saturate);
        var storage = _nodes.Services("n1").GetRequiredKeyedService<IGrainStorage>(Expiring);
        SweptCluster.Activation[] states =
        [
            .. Enumerable.Range(0, 50).Select(key => new SweptCluster.Activation(storage, Expiring, $"{key}")),
        ];
        await RestartAsync(Old[random.Next(1, 3)], () => Task.WhenAll(states.Select(state => state.WriteAsync("expires"))));
        _nodes.Extend("n4");
        var joining = _nodes.StartAsync("n4", Build("n4", failures: random.Next(2, 6)));
        await ChangeSteps.UntilAcceptedAsync(() => Operator.AddAsync("n4", _nodes.Nodes["n4"]));
        await joining;
        Saturate("n4");
        await RestartAsync(Old[random.Next(3)], () => Task.CompletedTask);

        await UntilStatusAsync("n4 has inherited", status => status.Settled);
        await UntilStatusAsync("all are in sync", status => status.Nodes.All(node => node.Sync?.InSync == true));
        foreach (var name in Old)
        {
            var (node, files) = (Get<RegisterHost>(name).Node, Get<NodeStore>(name).Files!);
            await UntilAsync("converted", () => files.IsConverted == true);
            await UntilAsync("cleaned up", () => CleanupRecord.Of(node.Inspect) is { IsWhole: true, AwaitsCompaction: false });
            await UntilAsync("expired and trimmed", () => states.All(state => node.Inspect(new SlotKey(state.Log, 0).Key).Held is null));
            await UntilAsync("scrubbed", () => files.Verification.VerifiedAt is not null);
            Assert.Null(await Get<Compactor>(name).CompactAsync());

            Task UntilAsync(string what, Func<bool> holds) => Eventually.IsAsync($"{name} has {what}", () => Task.FromResult(holds()));
        }
    }

    private Task UntilStatusAsync(string what, Predicate<ClusterStatus> holds)
    {
        ClusterStatus? last = null;
        return Eventually.IsAsync(
            () => $"{what}: {JsonSerializer.Serialize(last)}",
            async () => holds(last = await Operator.GetStatusAsync())
        );
    }

    private async Task RestartAsync(string node, Func<Task> meanwhile)
    {
        await _nodes.StopAsync(node);
        await meanwhile();
        await _nodes.StartAsync(node, Build(node));
        Saturate(node);
    }

    private void Saturate(string node) => Get<Scheduler>(node).Budget.BusyTime = () => TimeProvider.System.GetElapsedTime(0);

    private IHost Build(string node, int failures = 0) =>
        NodeSet.Build(builder =>
        {
            builder.UseOrleans(silo =>
                silo.UseWriteOnce(options => _nodes.Fill(options, node))
                    .UseWriteOnce(options => options.Join = !Old.Contains(node))
                    .AddWriteOnceGrainStorage(Expiring, options => options.ExpireAfter = TimeSpan.FromSeconds(2))
                    .Configure<WriteOnceOptions>(options => options.SweepInterval = TimeSpan.FromSeconds(1))
            );
            if (failures > 0)
                builder.Services.AddSingleton<RegisterStoreFactory>(_ => new FailingStore(
                    RocksDbRegisterStore.Open(Path.Combine(_nodes.DataOf(node), "registers"), node),
                    NodeKeys.OwnInheritance,
                    failures
                ));
        });

    private T Get<T>(string node)
        where T : notnull => _nodes.Services(node).GetRequiredService<T>();
}
