using Actors.Log.KeyValues;
using Actors.Log.Locks;
using Actors.Protocol.Register;
using Actors.Server.Clustering;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Actors.Server.Tests;

/// <summary>An Orleans client runs on while its cluster is restored on wiped nodes at the same addresses.</summary>
public sealed class OldClientTests
{
    private static readonly RegisterKey Key = new("orders/17");

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Its_maps_locks_and_decisions_end_with_the_old_cluster()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync(node => Build(nodes, node, restore: false));
        using var client = NodeSet.Build(builder =>
            builder.UseOrleansClient(orleans => orleans.UseWriteOnce(options => options.Nodes["n1"] = nodes.Nodes["n1"]))
        );
        await client.StartAsync(Token);
        var registers = client.Services.GetRequiredService<IRegisters>();
        await using var map = new KeyValueMap(registers, "settings");
        await using var locks = new LockService(registers, "doors", new LockOptions { Lease = TimeSpan.FromHours(1) });
        await map.SetAsync("color", "red"u8.ToArray(), cancellationToken: Token);
        using var backup = new MemoryStream();
        await nodes.Services("n1").GetRequiredService<IClusterOperator>().BackUpAsync(backup, cancellationToken: Token);
        await map.SetAsync("color", "green"u8.ToArray(), cancellationToken: Token);
        await using var held = await locks.AcquireAsync("front", cancellationToken: Token);
        await registers.ProposeAsync(Key, new Proposal(ProposalId.New(), new RegisterValue("shipped"u8.ToArray(), "text/plain")), Token);
        // A watch needs a quorum to begin.
        var begun = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var watching = map.WatchAsync("color", cancellationToken: Token).CountAsync(_ => begun.TrySetResult(), Token).AsTask();
        await await Task.WhenAny(begun.Task, watching);

        await Task.WhenAll(nodes.Nodes.Keys.Select(nodes.KillAsync));
        await nodes.RestoreAsync(backup, node => Build(nodes, node, restore: true));

        var restored = nodes.Services("n1").GetRequiredService<IRegisters>();
        await using var theirs = new LockService(restored, "doors");
        await using var back = await theirs.AcquireAsync("back", cancellationToken: Token);
        await Eventually.IsAsync("the client knows that its lock is lost", () => Task.FromResult(held.Lost.IsCancellationRequested));
        await RefusedAsync(() => locks.TryAcquireAsync("back", cancellationToken: Token));
        await RefusedAsync(() => map.SetAsync("color", "blue"u8.ToArray(), cancellationToken: Token));
        await RefusedAsync(() => map.GetAsync("color", Token));
        await RefusedAsync(() => watching);
        await Eventually.IsAsync("single registers go on", async () =>
            (await registers.ReadAsync(Key, Token)).Kind == OutcomeKind.Undecided
        );
        await using var seen = new KeyValueMap(restored, "settings");
        Assert.Equal("red"u8.ToArray(), (await seen.GetAsync("color", Token))!.Value);
    }

    private static async Task RefusedAsync(Func<Task> call) =>
        Assert.EndsWith("Start the process again.", (await Assert.ThrowsAsync<InvalidOperationException>(call)).Message);

    private static IHost Build(NodeSet nodes, string node, bool restore) =>
        NodeSet.Build(builder =>
            builder.UseOrleans(silo =>
                silo.UseWriteOnce(options =>
                {
                    nodes.Fill(options, node);
                    options.Restore = restore;
                })
            )
        );
}
