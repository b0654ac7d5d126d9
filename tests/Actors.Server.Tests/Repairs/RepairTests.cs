using System.Collections.Concurrent;
using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Register;
using Actors.Runtime;
using Actors.Server.Clustering;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Server.Repairs;
using Actors.Server.Sweeps;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Storage;

namespace Actors.Server.Tests;

public sealed class RepairTests : IAsyncDisposable
{
    private readonly NodeSet _nodes = new();
    private readonly ConcurrentDictionary<string, long> _free = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task A_restarted_node_gets_what_it_has_missed_without_a_scan()
    {
        await _nodes.StartAsync(Build);
        await Task.WhenAll(WriteAsync("updated", "old"), WriteAsync("cleared", "old"));
        await SyncAsync();
        await _nodes.StopAsync("n3");
        var logs = await Task.WhenAll([
            WriteAsync("updated", "new"),
            WriteAsync("parts", new string('x', 1_048_000)),
            .. Enumerable.Range(0, 300).Select(state => WriteAsync($"{state}", "new")),
        ]);
        var (cleared, register, turn) = (
            await WriteAsync("cleared", null),
            new RegisterKey("missed"),
            new RegisterKey(KeySpace.Turns + "x")
        );
        await Store("n1").ProposeAsync(register, Value(), Token);
        await Get<MembershipHost>("n1").Registers.ProposeAsync(turn, Value(), Token);
        await Eventually.IsAsync("n3 is behind", async () =>
            (await StatusAsync()).Nodes is [{ Sync.InSync: true }, _, { Sync.WritesBehind: > 300 }]
        );

        await _nodes.StartAsync("n3", Build("n3"));

        Assert.True(await Store("n3").AskAcceptorsAsync(own => own.Repairs.Journal.Head?.IsComplete));
        Assert.True((await SyncAsync()).InSync);
        Assert.All(logs, log => Assert.Equal(SlotsOf("n1", log)[^1], SlotsOf("n3", log)[^1]));
        Assert.Equal(SlotsOf("n1", logs[1]), SlotsOf("n3", logs[1]));
        Assert.DoesNotContain(SlotsOf("n3", cleared), StateRecord.IsState);
        Assert.NotNull(Store("n3").Inspect(register).Chosen);
        Assert.NotNull(Get<MembershipHost>("n3").Registers.Inspect(turn).Chosen);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_gap_is_filled_and_a_lone_vote_is_not_copied()
    {
        await _nodes.StartAsync((silo, node) => silo.UseWriteOnce(options => _nodes.Fill(options, node)));
        var (gap, lone, value) = (new RegisterKey("gap"), new RegisterKey("lone"), Value());
        await SendAsync(gap, new Accept(Ballot.Owner, value), "n1", "n2");
        await SendAsync(lone, new Accept(Ballot.Owner, value), "n1");

        Assert.True((await SyncAsync()).InSync);
        Assert.Equal((value, null), (Store("n3").Inspect(gap).Chosen, Store("n3").Inspect(lone).Held));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Two_decisions_are_a_problem_and_stay_as_they_are()
    {
        await _nodes.StartAsync(Build);
        var (key, one, other) = (new RegisterKey("twice"), Value(), Value());
        await SyncAsync();
        // Both at once: a repair in between would copy the first decision to the other nodes.
        using var together = new Barrier(2);
        await Task.WhenAll(LearnAsync("n1", one), LearnAsync("n2", other));

        Assert.Contains("'twice' has two decided values", (await SyncAsync()).Refusal);

        await Eventually.IsAsync("it is listed", async () =>
            (await StatusAsync()).Problems.Any(each => each.Name == ProblemNames.ReplicasDiffer)
        );
        Assert.Equal([one, other, null], _nodes.Nodes.Keys.Select(node => Store(node).Inspect(key).Held));

        Task LearnAsync(string node, Proposal value) =>
            Store(node)
                .DoAsync(own =>
                {
                    Assert.True(together.SignalAndWait(Hang.OfWait));
                    own.Process([new(key, new Learn(value))], default);
                });
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_repair_waits_while_a_disk_has_only_its_reserve()
    {
        await _nodes.StartAsync(Build);
        await SyncAsync();
        _free["n3"] = 500 << 20;
        await Eventually.IsAsync("n3 notices", () => Task.FromResult(Get<DiskReserve>("n3").AlmostFull is not null));
        await SendAsync(new("waits"), new Learn(Value()), "n1", "n2");

        var syncing = SyncAsync();

        await Eventually.IsAsync("the status says why", async () =>
            (await StatusAsync()).Nodes[2].Sync?.Detail?.Contains("DiskReserveBytes") == true
        );
        Assert.Null(Store("n3").Inspect(new("waits")).Held);
        await Eventually.IsAsync("n3 keeps no journal", () => Store("n3").AskAcceptorsAsync(own => own.Repairs.Journal.Head is null));
        _free.Clear();
        await syncing;
        Assert.NotNull(Store("n3").Inspect(new("waits")).Held);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_sweep_gives_a_node_the_new_version_before_the_trim()
    {
        await _nodes.StartAsync(Build);
        await SyncAsync();
        var (log, next) = (await WriteAsync("swept", "old"), new Proposal(ProposalId.New(), StateRecord.Whole(new byte[1])!));
        await SyncAsync();
        // Past the journals, so that no catch-up comes first.
        var row = KeyValuePair.Create(new SlotKey(log, 1).Key, AcceptorState.Initial with { Chosen = next });
        foreach (var node in (string[])["n1", "n2"])
            await Store(node).DoAsync(own => own.Repairs.Take(new([row], null)));

        await Eventually.IsAsync("n3 has trimmed", async () =>
        {
            using var pass = new Pass("trims", new WriteOnceOptions(), isUrgent: true, new(TimeProvider.System), Token);
            await new TrimPass(Get<RegisterHost>("n1"), Get<GrainLogs>("n1"), null, pass, TimeSpan.Zero, null)
            {
                Repair = Get<ClusterRepair>("n1"),
            }.RunAsync();
            return Store("n3").FloorOf(new(log, 0)) == 1;
        });

        Assert.Equal([next], SlotsOf("n3", log));
    }

    [Theory, InlineData(0, 2), InlineData(5_000, 10), InlineData(25_000, 4), InlineData(200_000, 2)]
    public void A_busy_cluster_pauses_longer_while_its_journals_have_room(int votesPerSecond, int seconds) =>
        Assert.Equal(TimeSpan.FromSeconds(seconds), ClusterRepair.PauseAt(votesPerSecond));

    private static Proposal Value() => new(ProposalId.New(), new(new byte[100], ""));

    private IHost Build(string node) =>
        NodeSet.Build(builder =>
            builder
                .UseOrleans(silo => silo.UseWriteOnce(options => _nodes.Fill(options, node)))
                .Services.AddSingleton<DiskSpace>(_ => (1L << 40, _free.GetValueOrDefault(node, 1L << 40)))
        );

    private T Get<T>(string node)
        where T : notnull => _nodes.Services(node).GetRequiredService<T>();

    private PaxosNode Store(string node) => Get<RegisterHost>(node).Node;

    private Task<ClusterStatus> StatusAsync() => Get<IClusterOperator>("n2").GetStatusAsync(Token);

    private Proposal[] SlotsOf(string node, string log) =>
        [.. Enumerable.Range(0, 32).Select(slot => Store(node).Inspect(new SlotKey(log, slot).Key).Held).OfType<Proposal>()];

    private Task SendAsync(RegisterKey key, AcceptorMessage message, params string[] nodes) =>
        Task.WhenAll(nodes.Select(node => Store(node).DoAsync(own => own.Process([new(key, message)], default))));

    private async Task<SyncStatus> SyncAsync()
    {
        using var node = new OperatorClient(OperatedNodes.CallerOf(_nodes.Nodes["n1"]));
        var output = TestContext.Current.TestOutputHelper!;
        return await node.CallAsync(NodeOperations.Sync, new(), Token, now => output.WriteLine($"{now.Behind?.FirstOrDefault()}"));
    }

    /// <returns>The log of the state.</returns>
    private async Task<string> WriteAsync(string key, string? note)
    {
        var activation = new SweptCluster.Activation(Get<IGrainStorage>("n1"), "Default", key);
        await activation.ReadAsync();
        await (note is null ? activation.ClearAsync() : activation.WriteAsync(note));
        return activation.Log;
    }
}
