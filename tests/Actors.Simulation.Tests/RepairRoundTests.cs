using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Repairing;
using Actors.Protocol.Register;
using Actors.Testing;

namespace Actors.Simulation.Tests;

/// <summary>The cost of rounds, and the ends of sessions. The simulation checks the rules under faults.</summary>
public sealed class RepairRoundTests
{
    private static readonly ClusterLayout Layout = new(["n1", "n2", "n3"], acceptors: 3);

    private readonly IRegisterStore[] _stores = [.. Layout.Nodes.Select(_ => new MemoryDisk().Open())];
    private readonly AcceptorEngine[] _nodes;
    private long _bytes;

    public RepairRoundTests()
    {
        _nodes = Array.ConvertAll(_stores, Start);
        Run(Open().Scan());
    }

    [Theory, InlineData(0, 200), InlineData(10, 20), InlineData(10, 200)]
    public void A_catch_up_reads_only_what_was_missed(int missed, int healthy)
    {
        Write(healthy, voters: 3);
        Write(missed, voters: 2);
        var round = Open();
        Run(round.CatchUp());
        Assert.Equal((3 * missed, missed, 0), (round.Rows, round.Copied.GetValueOrDefault("n3"), Open().Backlog));
    }

    [Fact]
    public void A_decision_whose_votes_have_different_ballots_is_found_by_a_read()
    {
        var (key, value) = (new RegisterKey("split"), new Proposal(ProposalId.New(), new(new byte[1], "")));
        foreach (var (node, round) in new[] { (0, 1), (1, 1), (1, 2) })
            _nodes[node].Process([new(key, new Accept(new(round, new("n1", 1, 1)), value))], default);
        foreach (var step in Open().CatchUp())
        {
            Run([step]);
            if (step.Reads.Contains(key))
                step.Winners[key] = value;
        }
        Assert.Equal(value, _stores[2].Read(key).Chosen);
    }

    [Theory, InlineData(1), InlineData(3)]
    public void A_state_that_is_overwritten_during_its_repair_is_repaired_in_the_same_round(int times)
    {
        var last = WriteVersion(0);
        foreach (var step in Open().CatchUp())
        {
            if (Fetches(step) && last.Slot < times)
                last = WriteVersion(last.Slot + 1);
            Run([step]);
        }
        Assert.NotNull(_stores[2].Read(last.Key).Chosen);
    }

    [Theory, InlineData(false), InlineData(true)]
    public void A_state_that_always_outruns_its_repair_fails_the_round_unless_the_node_follows(bool follows)
    {
        var last = WriteVersion(0);
        var failure = Record.Exception(() =>
        {
            foreach (var step in Open().CatchUp())
            {
                if (Fetches(step) && follows)
                    WriteVersion(last.Slot, voters: 3);
                if (Fetches(step))
                    last = WriteVersion(last.Slot + 1);
                Run([step]);
            }
        });
        Assert.Equal(follows ? null : "Node n3 misses new writes faster than repair copies them.", failure?.Message);
    }

    [Fact]
    public void Lone_votes_beyond_a_limit_leave_the_journals_and_then_one_crash_needs_a_scan()
    {
        Write(Open().UndecidedMax + 100, voters: 1);
        Run(Open().CatchUp());
        Assert.Equal((Open().UndecidedMax, true), (Open().Backlog, Open().JournalsSuffice));
        _nodes[1] = Start(_stores[1]);
        Assert.False(Open().JournalsSuffice);
    }

    [Fact]
    public void The_small_chunks_of_a_long_absence_travel_together()
    {
        for (var round = 0; round < 300; round++)
        {
            Write(1, voters: 2);
            Open();
        }
        var (catchUp, fetches) = (Open(), 0);
        foreach (var step in catchUp.CatchUp())
        {
            fetches += step.Requests.Values.Count(request => request.Kind is RepairKind.Journal);
            Run([step]);
        }
        Assert.Equal((4, 300), (fetches, catchUp.Copied["n3"]));
    }

    [Theory, InlineData(false, 1, 8), InlineData(true, 1, 2), InlineData(true, 4096, 8)]
    public void An_idle_cluster_catches_up_in_fewer_batches_if_the_values_are_small(bool isIdle, int bytes, int batches)
    {
        Write(1000, voters: 2, bytes);
        var (round, compared) = (Open(), 0);
        round.IsIdle = isIdle;
        foreach (var step in round.CatchUp())
        {
            compared += step.Requests.Values.Any(request => request.Kind is RepairKind.Digests) ? 1 : 0;
            Run([step]);
        }
        Assert.Equal((batches, 1000), (compared, round.Copied["n3"]));
    }

    [Fact]
    public void A_scan_of_equal_stores_sends_no_values()
    {
        Write(100, voters: 3);
        Run(Open().Scan());
        Assert.InRange(_bytes, 1, 3 * 100 * 200);
    }

    [Fact]
    public void A_journal_outlives_one_graceful_stop_and_no_crash()
    {
        Write(5, voters: 1);
        _nodes[0].Repairs.Stop();
        _nodes[0] = Start(_stores[0]);
        Assert.Equal((false, 5), (Open().WantsScan, Open().Backlog));

        _nodes[0] = Start(_stores[0]);
        Assert.Equal((true, true), (Open().WantsScan, Open().JournalsSuffice));
    }

    [Fact]
    public void A_round_does_not_cross_a_restore()
    {
        var (round, restore, attempt) = (Open(), _nodes[2].Restore, Guid.NewGuid());
        restore.Begin(Guid.NewGuid(), attempt);
        Assert.Throws<StoreException>(Open);
        restore.End(attempt);
        restore.Open(attempt);
        Assert.Throws<OtherConfigurationException>(() => Run(round.Scan()));
    }

    private static AcceptorEngine Start(IRegisterStore store) => new(store, new(store.RaiseIncarnation(), store.Sequence));

    private static bool Fetches(RepairStep step) => step.Requests.Values.Any(request => request.Kind is RepairKind.Values);

    private SlotKey WriteVersion(long number, int voters = 2)
    {
        var slot = new SlotKey("grains/d/s/busy", number);
        var vote = new Accept(Ballot.Owner, _stores[0].Read(slot.Key).Held ?? new(ProposalId.New(), new(new byte[1], "")));
        foreach (var node in _nodes[..voters])
            node.Process([new(slot.Key, vote), RegisterMessage.Trim(slot)], default);
        return slot;
    }

    private void Write(int registers, int voters, int bytes = 4096)
    {
        foreach (var id in Enumerable.Range(0, registers).Select(_ => ProposalId.New()))
        foreach (var node in _nodes[..voters])
            node.Process([new(new($"{id}"), new Accept(Ballot.Owner, new(id, new(new byte[bytes], ""))))], default);
    }

    private RepairRound Open() =>
        new(Layout, Enumerable.Range(0, 3).ToDictionary(node => node, node => Ask(node, RepairRound.Opening(Layout, Guid.NewGuid()))));

    private byte[] Ask(int node, RepairRequest request) => request.Prepare(_stores[node])(_nodes[node]);

    private void Run(IEnumerable<RepairStep> steps)
    {
        foreach (var step in steps)
        foreach (var (node, request) in step.Requests)
            _bytes += (step.Answers[node] = Ask(node, request)).Length;
    }
}
