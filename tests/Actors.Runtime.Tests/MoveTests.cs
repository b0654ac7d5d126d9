using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Runtime.Tests;

/// <summary>Running nodes that move to the next configuration of their cluster.</summary>
public sealed class MoveTests
{
    private static readonly string[] Replaced = ["n3"];
    private static readonly ClusterLayout Alone = new(["n1"], 1);
    private static readonly TimeSpan MessageTimeout = TimeSpan.FromSeconds(30);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_caller_does_not_notice_that_the_nodes_move()
    {
        using var nodes = await TestNodes.StartAsync();
        var own = TestNodes.Proposal("v");
        Task<Outcome> call;
        using (nodes.Hold(message => message is Accept))
        {
            call = nodes["n1"].ProposeAsync(TestNodes.Key(), own, Cancel);
            foreach (var node in TestNodes.Layout.Nodes)
                await nodes[node].MoveAsync(Next(TestNodes.Layout, "n3"), Replaced);
        }
        Assert.Equal(own, (await call).Proposal);
        Assert.Equal(own, (await nodes["n2"].ReadAsync(TestNodes.Key(), Cancel)).Proposal);
    }

    /// <summary>All nodes learn of a change at about the same moment. A refusal would have the callers of the first one wait for another
    /// round.</summary>
    [Fact]
    public async Task A_request_of_the_next_epoch_waits_until_the_node_is_there_and_one_of_the_last_epoch_is_refused()
    {
        using var nodes = await TestNodes.StartAsync();
        var (next, request) = (Next(TestNodes.Layout), new AcceptorRequest("n2", default, []));
        var early = nodes["n1"].Epochs.DecodeAsync(BatchCodec.Encode(request with { Epoch = 1 }, next.Present));
        var reached = nodes["n1"].Epochs.ReachAsync(1);
        Assert.False(early.IsCompleted || reached.IsCompleted);

        await nodes["n1"].MoveAsync(next, []);

        Assert.Equal(1, (await early).Epoch);
        await reached;
        await Assert.ThrowsAsync<OtherConfigurationException>(() =>
            nodes["n1"].Epochs.DecodeAsync(BatchCodec.Encode(request, TestNodes.Layout))
        );
    }

    /// <summary>The sender waits no longer than for any message, and began earlier. It may be a node that was removed, and learns so by
    /// the refusal.</summary>
    [Fact]
    public async Task A_sender_of_an_unknown_epoch_is_refused_while_it_still_waits()
    {
        var time = new FakeTimeProvider();
        using var node = StartAlone(time);
        var unknown = BatchCodec.Encode(new AcceptorRequest("n2", default, []) { Epoch = 5 }, new ClusterLayout(["n1", "n2"], 1, epoch: 5));
        var refused = node.Epochs.DecodeAsync(unknown);
        Assert.False(refused.IsCompleted);

        time.Advance(MessageTimeout / 2);

        await Assert.ThrowsAsync<OtherConfigurationException>(() => refused.WaitAsync(TimeSpan.FromMinutes(5), Cancel));
    }

    /// <summary>Nothing else may ask it for anything, so it would stay closed.</summary>
    [Fact]
    public async Task A_store_whose_last_write_failed_is_reopened_and_moves()
    {
        var store = new ConcurrentStore();
        using var node = StartAlone(store: store);
        store.Close();
        await Assert.ThrowsAsync<StoreException>(() => node.LearnAsync(TestNodes.Key(), TestNodes.Proposal("v")));

        await node.MoveAsync(Next(Alone), []);

        Assert.Equal(1, StoreOwner.Of(store.Read)!.Epoch);
    }

    /// <summary>Whatever comes late from the epoch before: the new store would look as if it had forgotten what the lost one had.</summary>
    [Fact]
    public async Task What_was_seen_of_a_lost_store_does_not_hold_for_the_one_in_its_place()
    {
        using var nodes = await TestNodes.StartAsync();
        var late = new AcceptorRequest("n2", default, [default, default, new StoreMark(7, 70)], []);
        await nodes["n1"].ProcessAsync(late);
        Assert.Equal(new StoreMark(7, 70), nodes["n1"].Marks[2]);

        await nodes["n1"].MoveAsync(Next(TestNodes.Layout, "n3"), Replaced);
        Assert.Equal(default, nodes["n1"].Marks[2]);
        await Assert.ThrowsAsync<OtherConfigurationException>(() => nodes["n1"].ProcessAsync(late));
        Assert.Equal(default, nodes["n1"].Marks[2]);
    }

    /// <summary>With n0, each node has another place in the order of the marks. n1 has many writes, and n2 has none.</summary>
    [Fact]
    public async Task What_was_seen_of_a_store_is_not_taken_for_another_while_the_proposers_move()
    {
        using var nodes = await TestNodes.StartAsync();
        var node = nodes["n2"];
        node.AddProposer();
        await node.ProcessAsync(new AcceptorRequest("n1", default, [new StoreMark(7, 70)], []));
        var next = new ClusterLayout(["n0", .. TestNodes.Layout.Nodes], 3, epoch: 1);
        var key = Enumerable.Range(0, 100).Select(TestNodes.Key).First(key => next.AcceptorsOf(key).Contains(next.IndexOf("n2")));
        using (nodes.Hold(_ => true))
        {
            _ = node.ProposeAsync(key, TestNodes.Proposal("v"), Cancel);
            await node.MoveAsync(new Succession(TestNodes.Layout, next, ["n0"]), []);
            Assert.Null(await node.HearAsync([]));
        }
        Assert.Equal(new StoreMark(7, 70), node.Marks[1]);
    }

    [Fact]
    public async Task A_new_store_that_has_heard_of_the_lost_one_is_not_behind_once_it_takes_its_place()
    {
        using var node = StartAlone();
        Assert.NotNull(await node.HearAsync([new StoreMark(7, 70)]));

        await node.RenewAsync();
        await node.MoveAsync(Next(Alone, "n1"), ["n1"]);

        Assert.Null(await node.HearAsync([]));
    }

    /// <summary>Its acceptors have not moved, and the node must not wait for them.</summary>
    [Fact]
    public async Task A_store_that_is_behind_says_so_in_the_next_epoch_too()
    {
        using var node = StartAlone();
        Assert.NotNull(await node.HearAsync([new StoreMark(7, 70)]));

        await node.MoveAsync(Next(Alone), []);

        Assert.NotNull(await node.HearAsync([]).WaitAsync(TimeSpan.FromMinutes(5), TestContext.Current.CancellationToken));
    }

    /// <summary>With nodes added or removed, the order differs.</summary>
    [Fact]
    public async Task What_a_node_knows_of_all_stores_is_told_only_in_its_own_epoch()
    {
        using var node = StartAlone();
        Assert.NotNull(await node.HearAsync([new StoreMark(7, 70)]));
        var rollCall = new AcceptorRequest("n2", default, []);

        Assert.Equal([new StoreMark(7, 70)], (await node.ProcessAsync(rollCall)).Heard);
        await Assert.ThrowsAsync<OtherConfigurationException>(() => node.ProcessAsync(rollCall with { Epoch = 1 }));
    }

    [Fact]
    public void What_is_remembered_beyond_a_stop_is_forgotten_with_the_store()
    {
        var memory = new StoreMemory();
        StoreMark[] marks = [new(1, 10), new(1, 20)];
        memory.Note(marks);
        memory.Move(new ClusterLayout(["n1", "n2"], 1), new ClusterLayout(["n0", "n1", "n2"], 1, epoch: 1), ["n2"]);
        Assert.Equal([default, marks[0], default], memory.Marks);
        // By a store that closed before it moved.
        memory.Note(marks);
        Assert.Equal([default, marks[0], default], memory.Marks);
    }

    /// <summary>The next epoch, in which some nodes have new stores.</summary>
    private static Succession Next(ClusterLayout layout, params string[] renewed) =>
        new(layout, new ClusterLayout(layout.Nodes, layout.Quorums.Acceptors, layout.Epoch + 1), renewed);

    /// <summary>The only node of its layout, which does not vote.</summary>
    private static PaxosNode StartAlone(TimeProvider? time = null, ConcurrentStore? store = null)
    {
        var gate = new VotingGate();
        gate.Close("Its store is new.");
        var settings = new PaxosNodeSettings(
            "n1",
            Alone,
            new Nobody(),
            new ProposerOptions(),
            TimeSpan.FromSeconds(30),
            MessageTimeout,
            time ?? TimeProvider.System
        );
        return PaxosNode.Start(settings, store ?? new ConcurrentStore(), NullLogger.Instance, gate);
    }
}
