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

    private void Write(int registers, int voters)
    {
        foreach (var id in Enumerable.Range(0, registers).Select(_ => ProposalId.New()))
        foreach (var node in _nodes[..voters])
            node.Process([new(new($"{id}"), new Accept(Ballot.Owner, new(id, new(new byte[4096], ""))))], default);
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
