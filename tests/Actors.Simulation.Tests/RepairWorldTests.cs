using Actors.Simulation.Repairs;

namespace Actors.Simulation.Tests;

public sealed class RepairWorldTests
{
    /// <summary>The mistakes that few worlds catch, with a world that does. The search begins there.</summary>
    private static readonly Dictionary<string, int> Rare = new()
    {
        ["sync-after-crash"] = 563,
        ["forget-in-silence"] = 75,
        ["undo-a-cleanup"] = 173,
        ["cross-a-restore"] = 54,
    };

    public static TheoryData<string> Sabotages => [.. RepairSabotage.All.Select(sabotage => sabotage.Name)];

    [Fact]
    public void Each_acceptor_alone_has_every_decision_once_the_cluster_is_in_sync()
    {
        var happened = new HashSet<string>();
        for (var seed = 1L; seed <= 20; seed++)
        {
            var world = new RepairWorld(seed).Run();
            Assert.True(world.Violation is null, $"Seed {seed}: {world.Violation}");
            happened.UnionWith(world.Counts.Keys.Where(name => world.Counts[name] > 0));
        }
        Assert.Superset(new HashSet<string> { "copies by catch-up", "copies by scans", "reads", "requests refused" }, happened);
        Assert.Superset(
            new HashSet<string> { "decisions by owners", "disks replaced", "zones changed", "rows cleaned up", "restores" },
            happened
        );
    }

    [Theory(Explicit = true)]
    [MemberData(nameof(Sabotages))]
    public void A_mistake_is_caught(string name) =>
        Assert.NotNull(
            RepairSabotage.All.Single(sabotage => sabotage.Name == name).Catch(worldsMax: 1000, Rare.GetValueOrDefault(name, 1))
        );
}
