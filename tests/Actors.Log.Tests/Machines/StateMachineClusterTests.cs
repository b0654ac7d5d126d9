using Actors.ClusterClient;
using Actors.Log.KeyValues;
using Actors.Log.Machines;
using Microsoft.Extensions.DependencyInjection;
using static Actors.Testing.WithSilos;

namespace Actors.Log.Tests;

/// <summary>A counter driven from all sides while nodes are killed and come back, with snapshots and trimming on the way.</summary>
[Collection<WithSilos>]
public sealed class StateMachineClusterTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Each_increment_counts_once_while_nodes_come_and_go()
    {
        const int each = 100;
        await using var cluster = await SiloCluster.StartAsync();
        using var client = await cluster.ConnectAsync();
        var registers = new ClientRegisters(client.Services.GetRequiredService<IClusterClient>());
        await using var remote = Counter(registers);
        await using var local = Counter(cluster.Registers("n1"));
        var done = 0;

        async Task<List<long>> IncrementAsync(ReplicatedStateMachine<long, int, long> counter)
        {
            var sums = new List<long>();
            for (var i = 0; i < each; i++)
            {
                var id = await RepeatAsync(() => counter.NewIdAsync(null, Token));
                sums.Add(await RepeatAsync(() => counter.ExecuteAsync(1, id, Token)));
                Interlocked.Increment(ref done);
            }
            return sums;
        }

        // A watch of a map goes on through all of it.
        await using KeyValueMap watched = new(registers, options: Maps.Options),
            written = new(cluster.Registers("n1"), options: Maps.Options);
        await RepeatAsync(() => written.TransactAsync(_ => { }, cancellationToken: Token));
        await RepeatAsync(() => watched.GetAsync("begin", Token));
        var watching = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var watch = watched
            .WatchAsync("", after: 0, Token)
            .UntilAsync(change =>
            {
                watching.TrySetResult();
                return change.Key == "end";
            });
        await RepeatAsync(() => written.SetAsync("begin", [1], cancellationToken: Token));
        await await Task.WhenAny(watching.Task, watch);

        var increments = Task.WhenAll(IncrementAsync(remote), IncrementAsync(remote), IncrementAsync(local), IncrementAsync(local));
        foreach (var victim in new[] { "n2", "n3", "n2" })
        {
            var before = Volatile.Read(ref done);
            await cluster.StopAsync(victim, abruptly: true);
            await Eventually.IsAsync(() => Volatile.Read(ref done) >= before + 40 || increments.IsCompleted);
            for (var i = 0; i < 10; i++)
            {
                var id = await RepeatAsync(() => written.NewIdAsync(null, Token));
                await RepeatAsync(() => written.SetAsync($"{i}", [1], id: id, cancellationToken: Token));
            }
            await cluster.StartAsync(victim);
        }
        await RepeatAsync(() => written.SetAsync("end", [1], cancellationToken: Token));
        var changes = await watch;
        Assert.Equal(Enumerable.Range(1, changes.Count).Select(version => (long)version), changes.Select(change => change.Version));
        Assert.InRange(changes.Count, 32, 41);
        var sums = await increments;
        Assert.All(sums, own => Assert.Equal(own.Order(), own));
        Assert.Equal(Enumerable.Range(1, 4 * each).Select(sum => (long)sum), sums.SelectMany(own => own).Order());
        foreach (var node in cluster.Nodes)
        {
            await using var anew = Counter(cluster.Registers(node));
            Assert.Equal(4 * each, (await RepeatAsync(() => anew.QueryAsync(Token))).State);
        }
    }

    private static ReplicatedStateMachine<long, int, long> Counter(IRegisters registers) =>
        new(registers, "counter", 0, (sum, add) => (sum + add, sum + add), new StateMachineOptions { SnapshotDistance = 32 });
}
