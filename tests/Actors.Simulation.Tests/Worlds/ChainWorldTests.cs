using Actors.Simulation.Chains;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Tests.Worlds;

/// <summary>Worlds in which a follower takes chains of backups.</summary>
public class ChainWorldTests
{
    [Fact]
    public void A_folded_chain_equals_a_full_backup_of_its_last_cut()
    {
        var happened = new HashSet<string>();
        // In few worlds are notes lost, or does only a missing node have a floor.
        foreach (var seed in Enumerable.Range(1, 40).Concat([48, 68, 83, 167, 186]))
        {
            var plan = new WorldPlan(seed);
            ChainPlan.Draw(plan);
            var world = new World(plan).Run();
            Assert.True(world.Violations.Count == 0, $"chains --seed {seed}: {world.Violations.FirstOrDefault()}");
            happened.UnionWith(world.Counts.Keys);
        }
        string[] expected =
        [
            "chains of a past epoch",
            "chains refused",
            "cuts abandoned",
            "cuts across a purge",
            "cuts after a dropout",
            "cuts after lost notes",
            "cuts during a base",
            "cuts during a purge",
            "cuts of five acceptors",
            "cuts of more nodes",
            "cuts of zones",
            "floors of missing nodes",
            "returns to open registers",
            "undecoded pages",
        ];
        Assert.Empty(expected.Except(happened));
    }
}
