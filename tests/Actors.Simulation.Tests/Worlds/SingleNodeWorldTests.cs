using Actors.Simulation.Sabotages;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Tests.Worlds;

/// <summary>Worlds of one node, whose own vote is the quorum. It crashes at any step of its start, and keeps its disk.</summary>
public class SingleNodeWorldTests
{
    private const int Worlds = 200;

    [Fact]
    public void No_guarantee_is_violated_and_the_node_votes_again()
    {
        var starts = 0L;
        for (var seed = 1; seed <= Worlds; seed++)
        {
            var world = new World((PlanChanges.None with { Acceptors = 1 }).Apply(seed)).Run();
            Assert.True(world.Violations.Count == 0, $"replay --seed {seed} --acceptors 1: {world.Violations.FirstOrDefault()}");
            Assert.Single(world.Nodes);
            starts += world.Plan.Clustered ? world.Statistics.Starts : 0;
        }
        Assert.True(starts > Worlds, $"{starts} starts were checked");
    }

    /// <summary>No second disk makes up for these.</summary>
    [Theory]
    [InlineData("answer-before-write")]
    [InlineData("answer-though-write-failed")]
    public void A_mistake_of_its_store_harms_callers(string name) =>
        Assert.NotNull(SabotageTrial.Run(Sabotage.Find(name)!, acceptors: 1, worldsMax: 10_000, harm: true));
}
