using System.Runtime.CompilerServices;
using System.Text;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Runtime;
using Actors.Server.Node;
using Actors.Server.Transport;
using Actors.Storage.RocksDb;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Server.Tests;

/// <summary>A node whose disk was lost gets a new one, inherits what the others hold, and votes again.</summary>
public sealed class ReplacementTests
{
    private static readonly RegisterKey Outcome = new("orders/1");

    [Fact]
    public async Task A_replaced_node_votes_and_has_forgotten_nothing_that_was_decided()
    {
        await using var nodes = await BareNodes.StartAsync();
        Assert.Equal("shipped", await DecideAsync(nodes["n1"], Outcome, "shipped"));
        await LoseAsync(nodes, "n3");
        Assert.Equal(
            ["replace", "n3", "--node", $"{nodes.AddressOf("n3")}"],
            await Pasted.ArgumentsAsync(nodes["n3"].NotVotingReason!, "actors replace")
        );

        await ReplaceAsync(nodes, "n1", "n3");

        await nodes.StopAsync("n1");
        Assert.Equal("shipped", await DecideAsync(nodes["n3"], Outcome, "cancelled"));
        Assert.Equal("shipped", await DecideAsync(nodes["n2"], new RegisterKey("orders/2"), "shipped"));
    }

    /// <summary>The other nodes are configured with the old address, and one of them with the first one.</summary>
    [Fact]
    public async Task A_node_can_be_replaced_by_one_at_another_address()
    {
        await using var nodes = await BareNodes.StartAsync();
        Assert.Equal("shipped", await DecideAsync(nodes["n1"], Outcome, "shipped"));
        var first = $"{nodes.AddressOf("n3")}";
        for (var epoch = 1; epoch <= 2; epoch++)
        {
            await nodes.StopAsync("n3");
            Directory.Delete(nodes.DirectoryOf("n3"), recursive: true);
            nodes.Relocate("n3");
            await nodes.StartAsync("n3");

            Assert.Null(await nodes["n1"].Changes.ReplaceAtAsync("n3", $"{nodes.AddressOf("n3")}"));

            await WaitAsync(nodes, () => nodes["n3"].NotVotingReason is null);
        }
        await nodes.StopAsync("n2");
        await nodes.StartAsync("n2", options => options.Nodes["n3"] = first);
        await nodes.StopAsync("n1");
        Assert.Equal("shipped", await DecideAsync(nodes["n2"], Outcome, "cancelled"));
    }

    [Fact]
    public async Task A_lost_disk_that_turns_up_again_does_not_vote()
    {
        await using var nodes = await BareNodes.StartAsync();
        await nodes.StopAsync("n3");
        Directory.Move(nodes.DirectoryOf("n3"), nodes.DirectoryOf("old"));
        await nodes.StartAsync("n3");
        await ReplaceAsync(nodes, "n2", "n3");
        await nodes.StopAsync("n3");
        Directory.Delete(nodes.DirectoryOf("n3"), recursive: true);
        Directory.Move(nodes.DirectoryOf("old"), nodes.DirectoryOf("n3"));

        await nodes.StartAsync("n3");

        await WaitAsync(nodes, () => nodes["n3"].NotVotingReason?.Contains("replaced in epoch 2", StringComparison.Ordinal) == true);
        Assert.NotNull(nodes["n3"].Voting.RegistersGate.NotVotingReason);
    }

    [Fact]
    public async Task Every_node_can_be_replaced_one_after_the_other_and_again()
    {
        await using var nodes = await BareNodes.StartAsync();
        Assert.Equal("shipped", await DecideAsync(nodes["n1"], Outcome, "shipped"));
        foreach (var (lost, driver) in new[] { ("n3", "n1"), ("n2", "n2"), ("n1", "n3"), ("n3", "n2") })
        {
            await LoseAsync(nodes, lost);
            await ReplaceAsync(nodes, driver, lost);
            Assert.Equal("shipped", await DecideAsync(nodes[lost], Outcome, "cancelled"));
        }
        await nodes.StopAllAsync();
        await nodes.StartAllAsync();
        Assert.All(nodes.Names, name => Assert.Null(nodes[name].NotVotingReason));
        Assert.All(nodes.Names, name => Assert.Equal(5, nodes[name].Configuration.Epoch));
        Assert.Equal("shipped", await DecideAsync(nodes["n2"], Outcome, "cancelled"));
    }

    /// <summary>The second disk is lost like the first one. The third must not inherit in its name: the cluster would never take
    /// it.</summary>
    [Fact]
    public async Task A_node_that_loses_its_new_disk_too_is_replaced_again()
    {
        await using var nodes = await BareNodes.StartAsync();
        Assert.Equal("shipped", await DecideAsync(nodes["n1"], Outcome, "shipped"));
        for (var epoch = 2; epoch <= 4; epoch++)
        {
            await LoseAsync(nodes, "n3");
            await WaitAsync(nodes, () =>
                nodes["n3"].NotVotingReason?.Contains("actors replace n3 --node 127.0.0.1:", StringComparison.Ordinal) == true
            );
            await ReplaceAsync(nodes, "n1", "n3");
            Assert.Equal(epoch, nodes["n3"].Configuration.Epoch);
        }
        Assert.Equal("shipped", await DecideAsync(nodes["n3"], Outcome, "cancelled"));
    }

    /// <summary>Its stores are bound, so the next change may come before it has voted for the first time.</summary>
    [Fact]
    public async Task A_new_store_that_has_everything_votes_although_the_next_change_came_first()
    {
        await using var nodes = await BareNodes.StartAsync(5);
        await nodes.StopAsync("n3");
        Directory.Delete(nodes.DirectoryOf("n3"), recursive: true);
        await nodes.StartAsync("n3", disk: KeepFromVoting);
        Assert.Null(await nodes["n1"].Changes.ReplaceAsync("n3", othersMayBeDown: false, CancellationToken.None));
        await nodes.Log.WaitAsync("It cannot store the record of its start: The disk is full.");
        await nodes.StopAsync("n3");
        await LoseAsync(nodes, "n1");
        Assert.Null(await nodes["n2"].Changes.ReplaceAsync("n1", othersMayBeDown: true, CancellationToken.None));
        await WaitAsync(nodes, () => nodes["n1"].NotVotingReason is null);
        await nodes.StartAsync("n3", disk: KeepFromVoting);
        await WaitAsync(nodes, () => nodes["n3"].Configuration.Epoch == 3);
        await nodes.StopAsync("n3");

        await nodes.StartAsync("n3");

        await WaitAsync(nodes, () => nodes["n3"].NotVotingReason is null);
        await nodes.StopAsync("n3");
        await nodes.StartAsync("n3");
        Assert.Null(nodes["n3"].NotVotingReason);

        static IRegisterStore KeepFromVoting(IRegisterStore store) => new FailingStore(store, NodeKeys.OwnStart("n3@2"), int.MaxValue);
    }

    /// <summary>The silo of the new node starts while the cluster replaces its stores.</summary>
    [Fact]
    public async Task A_store_that_opens_during_the_change_is_not_held_to_what_the_lost_one_had()
    {
        await using var nodes = await BareNodes.StartAsync();
        await LoseAsync(nodes, "n3");
        await ReplaceAsync(nodes, "n1", "n3");
        using var store = StartRegisters(nodes, "n3", RocksDbRegisterStore.Open(nodes.DirectoryOf("n3-registers"), "n3"));
        Assert.NotNull(await store.HearAsync([default, default, new StoreMark(7, 70)]));

        await nodes["n3"].Cluster.Reconfiguration.AttachAsync("registers", store);

        Assert.Null(await store.HearAsync([]));
        await nodes["n3"].Cluster.Reconfiguration.DetachAsync("registers");
    }

    /// <summary>Otherwise a node whose disk is full does not stop.</summary>
    [Fact]
    public async Task A_store_that_cannot_move_can_be_closed_and_the_others_go_on()
    {
        await using var nodes = await BareNodes.StartAsync();
        var disk = RocksDbRegisterStore.Open(nodes.DirectoryOf("n1-registers"), "n1");
        using var store = StartRegisters(nodes, "n1", new FailingStore(disk, NodeKeys.Owner, int.MaxValue, after: 2));
        await nodes["n1"].Cluster.Reconfiguration.AttachAsync("registers", store);
        await nodes["n1"].DecideAsync(nodes["n1"].Configuration.Replacing("n3"));
        await nodes.Log.WaitAsync("Node n1 cannot move to the next configuration yet: The disk is full.");

        await nodes["n1"]
            .Cluster.Reconfiguration.DetachAsync("registers")
            .WaitAsync(TimeSpan.FromMinutes(5), TestContext.Current.CancellationToken);

        Assert.Equal(1, store.Layout.Epoch);
        await WaitAsync(nodes, () => nodes["n1"].Configuration.Epoch == 2);
    }

    /// <summary>The node that asked for the change was killed before it could tell the others.</summary>
    [Fact]
    public async Task A_change_that_was_decided_goes_on_without_the_node_that_asked_for_it()
    {
        await using var nodes = await BareNodes.StartAsync();
        await LoseAsync(nodes, "n3");
        await nodes["n1"].DecideAsync(nodes["n1"].Configuration.Replacing("n3"));

        await WaitAsync(nodes, () => nodes["n3"].NotVotingReason is null);
    }

    /// <summary>A store that has not moved could vote once more in the old epoch, after it has told what it holds.</summary>
    [Fact]
    public async Task Only_stores_that_have_moved_to_the_epoch_tell_what_they_hold()
    {
        await using var nodes = await BareNodes.StartAsync();
        var refused = await Assert.ThrowsAsync<BadHttpRequestException>(() =>
            nodes["n1"].Cluster.Reconfiguration.Stores.ReadPageAsync(new PageRequest(StoreIds.Clustering, Epoch: 2, After: null))
        );
        Assert.Equal(StatusCodes.Status409Conflict, refused.StatusCode);
        Assert.NotEmpty(
            (
                await nodes["n1"].Cluster.Reconfiguration.Stores.ReadPageAsync(new PageRequest(StoreIds.Clustering, Epoch: 1, After: null))
            ).Registers
        );

        await LoseAsync(nodes, "n3");
        refused = await Assert.ThrowsAsync<BadHttpRequestException>(() =>
            nodes["n3"].Cluster.Reconfiguration.Stores.ReadPageAsync(new PageRequest(StoreIds.Clustering, Epoch: 1, After: null))
        );
        Assert.Equal(StatusCodes.Status503ServiceUnavailable, refused.StatusCode);
    }

    /// <summary>Nothing else may ask it for anything, so it would not be read back.</summary>
    [Fact]
    public async Task An_idle_store_whose_last_write_failed_tells_what_it_holds()
    {
        await using var nodes = await BareNodes.StartAsync();
        await nodes.StopAsync("n1");
        await nodes.StartAsync("n1", disk: store => new FailingStore(store, Outcome, times: 1));
        var decision = new Proposal(ProposalId.New(), new RegisterValue(default, ""));
        await Assert.ThrowsAsync<StoreException>(() => nodes["n1"].Registers.LearnAsync(Outcome, decision));

        Assert.NotEmpty(
            (
                await nodes["n1"].Cluster.Reconfiguration.Stores.ReadPageAsync(new PageRequest(StoreIds.Clustering, Epoch: 1, After: null))
            ).Registers
        );
    }

    /// <summary>Meanwhile the other nodes trim a log. The new store has inherited some of its slots, and must not take the others for slots
    /// without a vote.</summary>
    [Fact]
    public async Task A_crash_in_the_middle_of_inheriting_only_interrupts_it()
    {
        await using var nodes = await BareNodes.StartAsync();
        var below = new SlotKey("audit", 5);
        for (var slot = 0; slot < 5; slot++)
            await DecideAsync(nodes["n1"], new SlotKey("audit", slot).Key, "entry");
        // More than a page.
        for (var i = 0; i < 40; i++)
            Assert.Equal(Large(i), await DecideAsync(nodes["n1"], new RegisterKey($"orders/{i}"), Large(i)));
        await nodes.StopAsync("n3");
        Directory.Delete(nodes.DirectoryOf("n3"), recursive: true);
        await nodes.StartAsync("n3", disk: store => new FailingStore(store, NodeKeys.OwnInheritance, int.MaxValue, after: 1));
        Assert.Null(await nodes["n1"].Changes.ReplaceAsync("n3", othersMayBeDown: false, CancellationToken.None));
        await nodes.Log.WaitAsync("Node n3 inherits its store 'clustering' and waits: The disk is full.");
        Assert.False(InheritanceRecord.Of(nodes["n3"].Registers.Inspect)!.IsWhole);
        Assert.NotNull(InheritanceRecord.Of(nodes["n3"].Registers.Inspect)!.After);

        await nodes.StopAsync("n3");
        foreach (var other in new[] { "n1", "n2" })
            await nodes[other].Registers.ForgetAsync(below);
        await nodes.StartAsync("n3");
        await WaitAsync(nodes, () => nodes["n3"].NotVotingReason is null);
        Assert.Equal(below.Slot, TrimmedSlot.FloorOf(nodes["n3"].Registers.Inspect(below.FloorKey)));

        await nodes.StopAsync("n1");
        for (var i = 0; i < 40; i++)
            Assert.Equal(Large(i), await DecideAsync(nodes["n3"], new RegisterKey($"orders/{i}"), "another"));

        static string Large(int number) => $"{number}{new string('x', 16_000)}";
    }

    [Fact]
    public async Task A_node_that_slept_through_a_change_finds_out_when_it_starts()
    {
        await using var nodes = await BareNodes.StartAsync(5);
        await nodes.StopAsync("n1");
        await LoseAsync(nodes, "n3");
        Assert.Contains("n1 does not vote", await nodes["n2"].Changes.ReplaceAsync("n3", othersMayBeDown: false, CancellationToken.None));
        Assert.Null(await nodes["n2"].Changes.ReplaceAsync("n3", othersMayBeDown: true, CancellationToken.None));
        await WaitAsync(nodes, () => nodes["n3"].NotVotingReason is null);

        await nodes.StartAsync("n1");

        Assert.Null(nodes["n1"].NotVotingReason);
        Assert.Equal(2, nodes["n1"].Configuration.Epoch);
    }

    [Fact]
    public async Task A_change_that_makes_no_sense_is_refused_with_what_to_do()
    {
        await using var nodes = await BareNodes.StartAsync();
        Assert.Contains("There is no node 'n4'", await RefusalAsync("n4"));
        Assert.Contains("n3 votes", await RefusalAsync("n3"));
        await nodes.StopAsync("n3");
        Assert.Matches(@"n3 does not answer \(.+\)\. Start it with an empty data directory", await RefusalAsync("n3"));
        Assert.Equal(1, nodes["n1"].Configuration.Epoch);

        Task<string?> RefusalAsync(string name) => nodes["n1"].Changes.ReplaceAsync(name, othersMayBeDown: false, CancellationToken.None);
    }

    private sealed class SilentTransport : IAcceptorTransport
    {
        public Task<AcceptorAnswer> SendAsync(string node, AcceptorRequest request, CancellationToken cancellationToken) =>
            Task.FromException<AcceptorAnswer>(new TimeoutException());
    }

    /// <summary>A further store of a node, which speaks to no other.</summary>
    private static PaxosNode StartRegisters(BareNodes nodes, string name, IRegisterStore disk)
    {
        var settings = new PaxosNodeSettings(
            name,
            new ClusterLayout(nodes.Names, 3),
            new SilentTransport(),
            new ProposerOptions(),
            TimeSpan.FromSeconds(30),
            TimeSpan.FromSeconds(30),
            TimeProvider.System
        );
        return PaxosNode.Start(settings, disk, NullLogger.Instance);
    }

    private static async Task LoseAsync(BareNodes nodes, string name)
    {
        await nodes.StopAsync(name);
        Directory.Delete(nodes.DirectoryOf(name), recursive: true);
        await nodes.StartAsync(name);
    }

    private static async Task ReplaceAsync(BareNodes nodes, string driver, string lost)
    {
        Assert.Null(await nodes[driver].Changes.ReplaceAsync(lost, othersMayBeDown: false, CancellationToken.None));
        await WaitAsync(nodes, () => nodes[lost].NotVotingReason is null);
    }

    private static Task WaitAsync(BareNodes nodes, Func<bool> condition, [CallerArgumentExpression(nameof(condition))] string what = "") =>
        Eventually.IsAsync(
            () => $"{what}. The nodes log:\n{string.Join('\n', nodes.Log.All.TakeLast(60))}",
            () => Task.FromResult(condition())
        );

    /// <summary>What a register holds after calls until the outcome is known.</summary>
    private static async Task<string> DecideAsync(MembershipHost node, RegisterKey key, string value)
    {
        var proposal = new Proposal(ProposalId.New(), new RegisterValue(Encoding.UTF8.GetBytes(value), "text/plain"));
        while (true)
            if ((await node.Registers.ProposeAsync(key, proposal, CancellationToken.None)).Proposal is { } winner)
                return Encoding.UTF8.GetString(winner.Value.Bytes.Span);
    }
}
