using System.Text.Json;
using Actors.GrainState.Fences;
using Actors.GrainState.Versions;
using Actors.Protocol.Register;
using Microsoft.Extensions.Time.Testing;
using Orleans.Storage;

namespace Actors.GrainState.Tests;

/// <summary>What it costs to read a state where no process remembers anything, and what the nodes keep of it.</summary>
public sealed class ActivationCostTests
{
    private const int StateBytes = 50_000;

    private static readonly GrainId Grain = CartStorage.Grain;

    private LockstepNodes _nodes = new();

    public static MatrixTheoryData<int, string, string> Activations => new([0, 1, 16, 40], ["n1", "n3", "guest"], ["", "n2"]);

    [Theory]
    [MemberData(nameof(Activations))]
    public async Task An_activation_takes_one_round_trip_and_writes_nothing(int versions, string silo, string down)
    {
        await WriteAsync("n1", 1, versions);
        _nodes.Down = down;
        var cost = await ActivateAsync(silo, versions);
        Assert.Equal((1, TimeSpan.Zero, 0), (cost.Trips, cost.Waited, cost.Rows));
        Assert.InRange(cost.Messages, 5, 6);
        Assert.InRange(cost.Bytes, 0, (silo == "guest" ? 2 : 1) * StateBytes + 1000);
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(5, 3)]
    [InlineData(5, 5)]
    public async Task So_it_does_in_other_clusters_which_keep_one_version_too(int nodes, int acceptors)
    {
        _nodes = new LockstepNodes(nodes, acceptors);
        await WriteAsync("n1", 1, 20);
        Assert.Equal(acceptors, _nodes.Slots.Sum());
        _nodes.Down = nodes > 1 ? "n2" : null;
        var cost = await ActivateAsync("guest", 20);
        Assert.Equal((1, TimeSpan.Zero, 0), (cost.Trips, cost.Waited, cost.Rows));
    }

    /// <summary>As in a rolling restart: the node that reads has missed the latest versions, and the next node is down.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task So_it_does_on_a_node_that_was_down(bool refuses)
    {
        await WriteAsync("n1", 1, 5);
        _nodes.Down = "n3";
        await WriteAsync("n1", 6, 30);
        (_nodes.Down, _nodes.Refuses) = ("n2", refuses);
        var cost = await ActivateAsync("n3", 30);
        Assert.Equal((1, TimeSpan.Zero, 0), (cost.Trips, cost.Waited, cost.Rows));
    }

    [Fact]
    public async Task Two_fast_votes_take_a_classic_round_without_a_timeout_and_only_once()
    {
        _nodes.LosesDecisions = true;
        await WriteAsync("n1", 1, 1);
        (_nodes.LosesDecisions, _nodes.Down) = (false, "n2");
        var cost = await ActivateAsync("n3", 1);
        Assert.Equal((4, TimeSpan.Zero, 2), (cost.Trips, cost.Waited, cost.Rows));
        Assert.Equal(1, (await ActivateAsync("n3", 1)).Trips);
    }

    [Fact]
    public async Task Three_fast_votes_take_one_round_trip_and_the_decision_is_stored()
    {
        _nodes.LosesDecisions = true;
        await WriteAsync("n1", 1, 1);
        _nodes.LosesDecisions = false;
        Assert.Equal(1, (await ActivateAsync("n3", 1)).Trips);
        _nodes.Down = "n2";
        Assert.Equal(1, (await ActivateAsync("n3", 1)).Trips);
    }

    [Fact]
    public async Task A_fence_reads_its_last_token_in_one_round_trip()
    {
        for (var token = 1; token <= 20; token++)
        {
            var fence = new FenceLog(new CartStorage(_nodes.Start("guest")).Logs.FenceOf(Grain));
            var cost = await _nodes.RunAsync(async () => Assert.Equal(token, (await fence.TakeAsync()).Token));
            // The first one also asks whether the cluster was restored.
            Assert.Equal(token == 1 ? 3 : 2, cost.Trips);
            Assert.All(_nodes.Slots, slots => Assert.InRange(slots, 1, 2));
        }
    }

    [Fact]
    public async Task A_state_keeps_at_most_two_versions()
    {
        var version = 0;
        foreach (var writes in new[] { 1, 1, 1, 2, 15, 1 })
        {
            await WriteAsync("n1", version + 1, version += writes);
            Assert.All(_nodes.Slots, slots => Assert.Equal(writes == 1 && version > 1 ? 2 : 1, slots));
        }
    }

    [Theory, InlineData(3), InlineData(20)]
    public async Task On_one_set_of_acceptors_a_busy_writer_sends_no_trim_and_no_other_node_hears_of_the_state(int nodes)
    {
        _nodes = new LockstepNodes(nodes, 3, colocates: true);

        await WriteAsync("n1", 1, 40, staysBusy: true);

        Assert.Equal([2, 2, 2], _nodes.Slots.Where(slots => slots > 0));
        Assert.Equal(1, (await ActivateAsync("guest", 40)).Trips);
        Assert.DoesNotContain(_nodes.Sent, sent => sent.Message.Message is Trim);
        Assert.Equal(3, _nodes.Sent.DistinctBy(sent => sent.Node).Count());
    }

    /// <summary>All nodes get the first floor, and one in sixteen.</summary>
    [Fact]
    public async Task An_activation_that_writes_once_changes_only_the_acceptors_of_two_versions()
    {
        const int Nodes = 12,
            Acceptors = 3;
        _nodes = new LockstepNodes(Nodes, Acceptors);
        for (var version = 0; version < GrainLogTrims.Every; version++)
        {
            var cost = await WriteOnceAsync(bytes: 1);
            var floors =
                version == 0 ? 0
                : version == 1 ? Nodes
                : Acceptors;
            Assert.Equal((version, Acceptors + floors, Acceptors), (version, cost.Rows, _nodes.Slots.Sum()));
        }
    }

    [Fact]
    public async Task It_leaves_no_part_of_the_large_state_that_it_replaces()
    {
        _nodes = new LockstepNodes(12, 3);
        await WriteOnceAsync(bytes: 500_000);
        await WriteOnceAsync(bytes: 1);
        Assert.Equal(3, _nodes.Slots.Sum());
    }

    [Fact]
    public async Task A_stale_writer_is_refused_although_its_slot_is_trimmed()
    {
        var (storage, state) = (new CartStorage(_nodes.Start("n2")).Open(), new GrainState<Note>());
        await _nodes.RunAsync(() => storage.ReadStateAsync("cart", Grain, state));
        await WriteAsync("n1", 1, 3);
        await Assert.ThrowsAsync<InconsistentStateException>(() => _nodes.RunAsync(() => storage.WriteStateAsync("cart", Grain, state)));
        await ActivateAsync("n3", 3);
    }

    /// <summary>Acceptors let a trim ride only on the state of a grain.</summary>
    [Theory, InlineData("system/purged/0badcafe"), InlineData("system/roster/of-1"), InlineData("system/feeds/mirror")]
    public async Task A_log_of_the_system_keeps_two_versions_if_each_has_another_writer(string name)
    {
        var logs = new CartStorage(_nodes.Start("n1"), new FakeTimeProvider()).Logs;
        for (var version = 0; version < 10; version++)
            await _nodes.RunAsync(async () =>
            {
                var log = logs.StateOf(name);
                var read = await log.FindAsync(0);
                await log.WriteAsync(log.PositionAt(read, read.ETag), new byte[8192]);
            });
        Assert.Equal(2 * 3, _nodes.Slots.Sum());
    }

    private static string StateOf(int version) => $"{version}".PadRight(StateBytes);

    /// <summary>One activation reads, writes and ends.</summary>
    private Task<LockstepNodes.Cost> WriteOnceAsync(int bytes)
    {
        var log = new CartStorage(_nodes.Start("n1")).Logs.StateOf(new GrainStateId(Grain, "cart"));
        return _nodes.RunAsync(async () =>
        {
            await log.WriteAsync(log.PositionAt(await log.FindAsync(0), etag: null), new byte[bytes]);
            await log.TrimRestAsync();
        });
    }

    /// <summary>One activation writes some versions in quick succession. After several, it pauses, unless it is still busy.</summary>
    private async Task WriteAsync(string silo, int first, int last, bool staysBusy = false)
    {
        var log = new CartStorage(_nodes.Start(silo), new FakeTimeProvider()).Logs.StateOf(new GrainStateId(Grain, "cart", "registers"));
        StateVersion read = null!;
        await _nodes.RunAsync(async () => read = await log.FindAsync(0));
        var position = log.PositionAt(read, read.ETag);
        for (var version = first; version <= last; version++)
            await _nodes.RunAsync(() =>
                log.WriteAsync(position, JsonSerializer.SerializeToUtf8Bytes(new Note { Text = StateOf(version) }))
            );
        if (last > first && !staysBusy)
            await _nodes.RunAsync(log.TrimRestAsync);
    }

    private async Task<LockstepNodes.Cost> ActivateAsync(string silo, int version)
    {
        _nodes.Restart();
        var (storage, state) = (new CartStorage(_nodes.Start(silo)).Open(), new GrainState<Note>());
        var cost = await _nodes.RunAsync(() => storage.ReadStateAsync("cart", Grain, state));
        Assert.Equal(version == 0 ? null : StateOf(version), state.RecordExists ? state.State!.Text : null);
        return cost;
    }

    public sealed class Note
    {
        public string Text { get; set; } = "";
    }
}
