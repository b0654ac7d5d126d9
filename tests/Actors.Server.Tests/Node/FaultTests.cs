using System.Text;
using Actors.Protocol.Register;

namespace Actors.Server.Tests;

/// <summary>Disks that fail, nodes that stop: what callers are told, and what still stands afterwards.</summary>
/// <param name="fixture">For tests that start again what they stop.</param>
public sealed class FaultTests(ClusterFixture fixture) : IClassFixture<ClusterFixture>
{
    private readonly string _keys = $"faults/{Guid.NewGuid():N}";

    [Fact]
    public async Task A_decision_is_durable_on_a_quorum_before_anybody_is_told()
    {
        var cluster = fixture.Cluster;
        for (var i = 0; i < 50; i++)
        {
            var (key, proposal) = (Key(i), Proposal("ship"));
            var winner = (await cluster.Registers("n1").ProposeAsync(key, proposal)).Proposal;
            Assert.Equal(proposal, winner);
            var holders = cluster.Disks.Values.Count(disk =>
                disk.Durable.TryGetValue(key, out var state) && (state.Chosen ?? state.Accepted?.Proposal) == proposal
            );
            Assert.True(holders >= 2, $"Only {holders} disks hold {key} although a caller was told.");
        }
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_disk_that_does_not_write_is_a_missing_vote()
    {
        await using var cluster = await SiloCluster.StartAsync();
        cluster.Disks["n3"].FailsWrites = true;
        Assert.Equal(OutcomeKind.Decided, (await cluster.Registers("n1").ProposeAsync(Key(1), Proposal("ship"))).Kind);
        Assert.DoesNotContain(Key(1), cluster.Disks["n3"].Durable.Keys);
        // The others decide without it, so it may come to its disk, and say so, only later.
        List<NodeView> refusing = [];
        for (var i = 2; refusing.Count == 0; i++)
        {
            await Decided(() => cluster.Registers("n1").ProposeAsync(Key(i), Proposal("ship")));
            refusing = [.. (await cluster.Inspector("n1").GetNodesAsync()).Where(node => node is { Answers: true, Problem: not null })];
        }
        Assert.Equal("n3", Assert.Single(refusing).Node);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_disk_put_back_from_an_older_copy_does_not_vote_and_says_why()
    {
        await using var cluster = await SiloCluster.StartAsync();
        var disk = cluster.Disks["n3"];
        await Decided(() => cluster.Registers("n1").ProposeAsync(Key(1), Proposal("ship")));
        var (states, sequence) = (disk.Durable.ToDictionary(), disk.Sequence);
        // Only a proposer that counts a vote sees its mark. So n1 needs the vote of n3, and then passes the mark on with a batch to n2.
        cluster.Disks["n2"].FailsWrites = true;
        await Decided(() => cluster.Registers("n1").ProposeAsync(Key(2), Proposal("ship")));
        cluster.Disks["n2"].FailsWrites = false;
        await cluster.StopAsync("n3");
        await Decided(() => cluster.Registers("n1").ProposeAsync(Key(3), Proposal("ship")));

        disk.Restore(states, sequence);
        await cluster.StartAsync("n3");
        string? problem = null;
        await Eventually.IsAsync(
            () => $"n3 reports its older copy, and not '{problem}'",
            async () =>
            {
                problem = (await cluster.Inspector("n1").GetNodesAsync()).Single(node => node.Node == "n3").Problem;
                return problem?.Contains("put back from an older copy", StringComparison.Ordinal) is true;
            }
        );
        await Decided(() => cluster.Registers("n3").ProposeAsync(Key(200), Proposal("cancel")));
        Assert.Equal(sequence, disk.Sequence);
        Assert.DoesNotContain(Key(200), disk.Durable.Keys);
    }

    [Fact]
    public async Task Without_a_majority_of_disks_nothing_is_decided_and_everything_is_afterwards()
    {
        await using var cluster = await SiloCluster.StartAsync(configure: options =>
            options.Proposer.NoQuorumAfter = TimeSpan.FromMilliseconds(500)
        );
        cluster.Disks["n2"].FailsWrites = cluster.Disks["n3"].FailsWrites = true;
        var proposal = Proposal("ship");
        var outcome = await cluster.Registers("n1").ProposeAsync(Key(1), proposal);
        Assert.Equal(OutcomeKind.NoQuorum, outcome.Kind);

        cluster.Disks["n2"].FailsWrites = cluster.Disks["n3"].FailsWrites = false;
        var winner = await Decided(() => cluster.Registers("n2").ProposeAsync(Key(1), Proposal("cancel")));
        Assert.Equal(winner, await Decided(() => cluster.Registers("n1").ProposeAsync(Key(1), proposal)));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_write_of_unknown_outcome_is_read_back_from_disk()
    {
        await using var cluster = await SiloCluster.StartAsync(configure: options =>
            options.Proposer.NoQuorumAfter = TimeSpan.FromMilliseconds(500)
        );
        // Only the fast round carries a proposal to a disk that never answers. Where a node was late or skipped, a classic one comes first:
        // then again, with a new register.
        RegisterKey key;
        Proposal first;
        var i = 0;
        do
        {
            (key, first) = (Key(++i), Proposal("ship"));
            FailAfterWrites(false);
            for (
                var ready = 1000 * i;
                await cluster.Registers("n1").ProposeAsync(Key(ready), Proposal("ready")) is not { Kind: OutcomeKind.Decided, Rounds: 0 };

            )
                ready++;
            FailAfterWrites(true);
            Assert.NotEqual(OutcomeKind.Decided, (await cluster.Registers("n1").ProposeAsync(key, first)).Kind);
        } while (!cluster.Disks.Values.All(disk => disk.Durable.TryGetValue(key, out var state) && state.Accepted?.Proposal == first));

        // The acceptances are on every disk, although no caller was told. They bind the next proposer.
        FailAfterWrites(false);
        Assert.Equal(first, await Decided(() => cluster.Registers("n2").ProposeAsync(key, Proposal("cancel"))));

        void FailAfterWrites(bool fail)
        {
            foreach (var disk in cluster.Disks.Values)
                disk.FailsAfterWrites = fail;
        }
    }

    [Theory]
    [InlineData("n1")]
    [InlineData("n2")]
    [InlineData("n3")]
    public async Task Any_one_node_can_go_and_come_back_unnoticed(string victim)
    {
        var cluster = fixture.Cluster;
        var survivors = cluster.Nodes.Where(node => node != victim).ToList();
        var told = new Dictionary<RegisterKey, Proposal>();
        async Task ProposeEverywhereAsync(int from)
        {
            for (var i = from; i < from + 20; i++)
            {
                var outcome = await cluster.Registers(survivors[i % 2]).ProposeAsync(Key(i), Proposal($"{i}"));
                Assert.Equal(OutcomeKind.Decided, outcome.Kind);
                told.Add(Key(i), outcome.Proposal!);
            }
        }

        await ProposeEverywhereAsync(0);
        await cluster.StopAsync(victim, abruptly: true);
        await ProposeEverywhereAsync(20);
        await cluster.StartAsync(victim);
        await ProposeEverywhereAsync(40);

        foreach (var (key, winner) in told)
            Assert.Equal(winner, await Decided(() => cluster.Registers(victim).ProposeAsync(key, Proposal("too late"))));
    }

    [Fact]
    public async Task Without_a_majority_of_nodes_calls_end_with_no_quorum_and_work_again_when_one_is_back()
    {
        await using var cluster = await SiloCluster.StartAsync(configure: options =>
            options.Proposer.NoQuorumAfter = TimeSpan.FromMilliseconds(500)
        );
        await cluster.StopAsync("n1", abruptly: true);
        await cluster.StopAsync("n2", abruptly: true);
        Assert.Equal(OutcomeKind.NoQuorum, (await cluster.Registers("n3").ProposeAsync(Key(1), Proposal("ship"))).Kind);
        Assert.Equal(OutcomeKind.NoQuorum, (await cluster.Registers("n3").ReadAsync(Key(2))).Kind);

        await cluster.StartAsync("n1");
        Assert.Equal(
            await Decided(() => cluster.Registers("n3").ProposeAsync(Key(1), Proposal("cancel"))),
            await Decided(() => cluster.Registers("n1").ReadAsync(Key(1)))
        );
    }

    [Fact]
    public async Task All_nodes_restarted_remember_everything_and_take_back_no_promise()
    {
        var cluster = fixture.Cluster;
        var told = new Dictionary<RegisterKey, Proposal>();
        for (var i = 0; i < 30; i++)
        {
            var racers = cluster.Nodes.Select(node => cluster.Registers(node).ProposeAsync(Key(i), Proposal(node)));
            told.Add(Key(i), (await Task.WhenAll(racers))[0].Proposal!);
        }
        var before = cluster.Disks.ToDictionary(pair => pair.Key, pair => pair.Value.Durable.ToDictionary());

        await Task.WhenAll(cluster.Nodes.Select(node => cluster.StopAsync(node, abruptly: true)));
        await Task.WhenAll(cluster.Nodes.Select(cluster.StartAsync));

        foreach (var (key, winner) in told)
        foreach (var node in cluster.Nodes)
            Assert.Equal(winner, await Decided(() => cluster.Registers(node).ReadAsync(key)));
        foreach (var (node, states) in before)
        foreach (var (key, state) in states)
        {
            // Each start overwrites the roster, and trims it.
            if (!cluster.Disks[node].Durable.TryGetValue(key, out var now) && SlotKey.TryParse(key, out var slot))
            {
                Assert.InRange(slot.Slot, 0, TrimmedSlot.FloorOf(cluster.Disks[node].Durable[slot.FloorKey]) - 1);
                continue;
            }
            Assert.NotNull(now);
            Assert.True(now.Chosen is not null || now.Promised >= state.Promised, $"{node} took back its promise on {key}.");
        }
    }

    [Fact]
    public async Task A_node_that_is_no_acceptor_of_a_register_waits_for_it_all_the_same()
    {
        await using var cluster = await SiloCluster.StartAsync(nodes: 5);
        for (var i = 0; i < 10; i++)
        {
            var waits = cluster.Nodes.Select(node => cluster.Registers(node).WaitAsync(Key(i))).ToList();
            var winner = await Decided(() => cluster.Registers(cluster.Nodes[i % 5]).ProposeAsync(Key(i), Proposal("ship")));
            Assert.All(await Task.WhenAll(waits), seen => Assert.Equal(winner, seen));
            // A quorum decides; an acceptor that is late may never hear of it.
            Assert.InRange(DisksWith(Key(i)), 2, 3);
        }
        var next = 10;
        await Eventually.IsAsync("three disks have a register", async () =>
        {
            var key = Key(next++);
            await Decided(() => cluster.Registers("n1").ProposeAsync(key, Proposal("ship")));
            return DisksWith(key) == 3;
        });

        int DisksWith(RegisterKey key) => cluster.Disks.Values.Count(disk => disk.Durable.ContainsKey(key));
    }

    private RegisterKey Key(int number) => new($"{_keys}/{number}");

    private static Proposal Proposal(string text) => new(ProposalId.New(), new RegisterValue(Encoding.UTF8.GetBytes(text), "text/plain"));

    /// <summary>Repeats a call until it is decided, as a caller would who was told "no quorum" or "unknown outcome".</summary>
    private static async Task<Proposal> Decided(Func<Task<Outcome>> call)
    {
        var deadline = DateTime.UtcNow.AddMinutes(5);
        while (true)
        {
            var outcome = await call();
            if (outcome.Proposal is { } winner)
                return winner;
            Assert.True(DateTime.UtcNow < deadline, $"Still {outcome.Kind}.");
        }
    }
}
