using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Tests.Worlds;

/// <summary>Rare scenarios, step by step in worlds without random faults. A seed would drift away from its scenario.</summary>
public class ScriptedWorldTests
{
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(10);
    private static readonly RegisterKey Key = new("scripted");

    /// <summary>No store is bound, so only the writes that the other nodes have seen expose the foreign store.</summary>
    [Fact]
    public void What_a_foreign_store_calls_chosen_is_not_believed()
    {
        var world = Settle(new World(QuietPlan(clustered: false)));
        var (node, decided) = (world.Nodes[0], Decide(world));
        var foreign = new Dictionary<RegisterKey, AcceptorState> { [Key] = AcceptorState.Initial with { Chosen = NewProposal() } };
        Restart(world, node, node.Disk.NewImage() with { States = foreign });

        Outcome? read = null;
        node.Proposers[0].Read(new Asked(outcome => read = outcome), Key, Settling);
        Settle(world);

        Assert.Equal(decided, read?.Proposal);
    }

    [Fact]
    public void Starting_once_more_does_not_help_a_store_that_has_forgotten()
    {
        var world = Settle(new World(QuietPlan()));
        var node = world.Nodes[0];
        var beforeLastStart = node.Disk.Backup();
        Restart(world, node);
        Assert.True(node.Votes);
        // The other nodes forget which writes they have seen, so only the number of the start exposes the copy.
        foreach (var other in world.Nodes.Skip(1))
            other.Crash("power loss");

        foreach (var disk in new[] { beforeLastStart, null, null })
        {
            Restart(world, node, disk);
            Assert.StartsWith("start 2 of this node has happened before", node.NotVotingReason, StringComparison.Ordinal);
        }
    }

    /// <summary>Five nodes with three acceptors for each register. A newcomer does not vote on its own identity, so it may need the other
    /// newcomer's vote. Hashes decide which pairs do.</summary>
    [Fact]
    public void Newcomers_do_not_wait_for_each_other()
    {
        var pairsOfNewcomers = 0;
        for (var one = 0; one < 5; one++)
        for (var other = 0; other < one; other++)
        {
            var world = new World(QuietPlan(nodes: 5));
            world.Nodes[one].Kill(1.5 * Settling);
            world.Nodes[other].Kill(1.5 * Settling);
            if (Settle(world).Nodes.Any(node => new NodeRecords(node.Name, node.Disk.Durable).IsBound))
                pairsOfNewcomers++;

            Assert.All(Settle(Settle(world)).Nodes, node => Assert.True(node.Votes, node.NotVotingReason));
        }
        Assert.NotEqual(0, pairsOfNewcomers);
    }

    private static WorldPlan QuietPlan(bool clustered = true, int nodes = 3)
    {
        var plan = new WorldPlan(1)
        {
            Clustered = clustered,
            SetUpEarlier = true,
            Latency = TimeSpan.FromMilliseconds(5),
            SyncTime = TimeSpan.FromMilliseconds(1),
        };
        (plan.Keys, plan.Clients, plan.Silos, plan.Moves, plan.Replacements) = (0, 0, 0, 0, 0);
        (plan.AddsStores, plan.Trims) = (false, false);
        plan.SetAcceptors(3, more: nodes - 3);
        foreach (var fault in Enum.GetValues<Fault>())
            plan.SetProbability(fault, 0);
        return plan;
    }

    private static World Settle(World world)
    {
        world.RunUntil(world.Now + Settling);
        Assert.Empty(world.Violations);
        return world;
    }

    private static void Restart(World world, SimulatedNode node, DiskImage? disk = null)
    {
        node.Crash("is stopped");
        if (disk is not null)
            node.Disk.Restore(disk);
        Settle(world);
    }

    private static Proposal Decide(World world)
    {
        var (proposal, winner) = (NewProposal(), default(Proposal));
        world.Monitor.OnProposed(Key, proposal);
        world.Nodes[1].Proposers[0].Propose(new Asked(outcome => winner = outcome.Proposal), Key, proposal, Settling);
        Settle(world);
        Assert.Equal(proposal, winner);
        return proposal;
    }

    private static Proposal NewProposal() => new(ProposalId.New(), new RegisterValue(new byte[1], "text/plain"));
}
