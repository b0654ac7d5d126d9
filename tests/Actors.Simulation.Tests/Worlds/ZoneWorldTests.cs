using Actors.Simulation.Worlds;
using Actors.Simulation.Zones;

namespace Actors.Simulation.Tests.Worlds;

/// <summary>Worlds of five to nine nodes that move to zones, change and lose whole zones.</summary>
public class ZoneWorldTests
{
    [Fact]
    public void No_guarantee_is_violated_and_a_settled_cluster_goes_on_without_any_zone()
    {
        var happened = new HashSet<string>();
        for (var seed = 1L; seed <= 30; seed++)
        {
            var plan = new WorldPlan(seed);
            ZonePlan.Draw(plan);
            var world = new World(plan).Run();
            Assert.True(world.Violations.Count == 0, $"zones --seed {seed}: {world.Violations.FirstOrDefault()}");
            happened.UnionWith([.. world.Counts.Keys, .. world.Gate.Happened.Select(fault => $"{fault.Fault}")]);
        }
        string[] expected =
        [
            .. ZoneFaults.Kinds.SelectMany(fault => new[] { $"{fault}", $"drills of {fault}" }),
            "nodes added",
            "nodes removed",
            "nodes replaced",
            "nodes that change zones",
            "zones wiped in a change",
            "displaced copies deleted",
        ];
        Assert.Empty(expected.Except(happened));
    }
}
