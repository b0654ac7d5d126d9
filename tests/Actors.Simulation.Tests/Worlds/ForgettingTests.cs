using Actors.Simulation.Worlds;

namespace Actors.Simulation.Tests.Worlds;

/// <summary>Worlds in which a node comes back with a disk that has forgotten something, as often as that can be refused for sure.</summary>
public class ForgettingTests
{
    private const int Worlds = 200;
    private static readonly Fault[] Disks = [Fault.WipedDisk, Fault.OlderDisk, Fault.ForeignDisk, Fault.LostAddedStore];

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_node_that_has_forgotten_harms_nobody(bool clustered)
    {
        var forgetful = Enumerable
            .Range(1, Worlds)
            .Sum(seed =>
                Run(seed, clustered).Gate.Happened.Count(fault => fault.Fault is Fault.WipedDisk or Fault.OlderDisk or Fault.ForeignDisk)
            );
        Assert.True(forgetful > 10, $"{forgetful} nodes had something to forget");
    }

    /// <summary>Nodes bind the store of their registers at a later start, and one of those stores is gone after that.</summary>
    [Fact]
    public void A_node_that_lost_a_store_that_was_added_later_harms_nobody()
    {
        var lost = Enumerable
            .Range(1, Worlds)
            .Sum(seed =>
                Run(seed, clustered: true, Fault.LostAddedStore).Gate.Happened.Count(fault => fault.Fault == Fault.LostAddedStore)
            );
        Assert.True(lost > 2, $"{lost} nodes had lost such a store");
    }

    /// <summary>A node binds an added store last. So it must finish a start and get a call between two crashes.</summary>
    private static void LeaveTimeToVote(WorldPlan plan)
    {
        foreach (var fault in Enum.GetValues<Fault>().Except([Fault.LoseUnsynced]))
            plan.SetProbability(fault, plan.Probability(fault) / 10);
        plan.SetProbability(Fault.Crash, 0.02);
        (plan.Keys, plan.KeyLife, plan.FaultsEnd) = (32, TimeSpan.FromMilliseconds(250), TimeSpan.FromSeconds(8));
    }

    private static World Run(long seed, bool clustered, params Fault[] kinds)
    {
        var plan = new WorldPlan(seed) { Clustered = clustered };
        plan.SetProbability(Fault.Crash, 0.05);
        plan.AddsStores = kinds.Contains(Fault.LostAddedStore);
        if (plan.AddsStores)
            LeaveTimeToVote(plan);
        foreach (var kind in Disks)
            plan.SetProbability(kind, kinds.Length == 0 || kinds.Contains(kind) ? 0.3 : 0);
        var world = new World(plan).Run();
        Assert.True(world.Violations.Count == 0, $"seed {seed}: {world.Violations.FirstOrDefault()}");
        return world;
    }
}
