using Actors.Simulation.Worlds;

namespace Actors.Simulation.Tests.Worlds;

/// <summary>Worlds in which states are cleared, purged and written again.</summary>
public class PurgeWorldTests
{
    [Fact]
    public void Nothing_comes_back_and_nothing_confirmed_is_lost()
    {
        var happened = new HashSet<string>();
        for (var seed = 1L; seed <= 25; seed++)
        {
            var world = Run(seed);
            Assert.True(world.Violations.Count == 0, $"seed {seed}: {world.Violations.FirstOrDefault()}");
            happened.UnionWith(world.Counts.Where(count => count.Value > 0).Select(count => count.Key));
        }
        Assert.Superset(
            new HashSet<string>
            {
                "purges",
                "purges that wait",
                "writes across a purge",
                "backups during a purge",
                "heirs during a purge",
                "clears of absent states",
            },
            happened
        );
    }

    /// <summary>The product's asynchronous code must never leave the world's thread, or draw on chance of its own.</summary>
    [Fact]
    public void A_seed_repeats_its_world() => Assert.Equal(Run(1, traced: true).Trace!.ToString(), Run(1, traced: true).Trace!.ToString());

    private static World Run(long seed, bool traced = false)
    {
        var plan = new WorldPlan(seed);
        plan.HavePurges();
        return new World(plan, traced: traced).Run();
    }
}
