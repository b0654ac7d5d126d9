using Actors.Simulation.Feeds;

namespace Actors.Simulation.Tests;

public sealed class FeedWorldTests
{
    public static TheoryData<string> Sabotages => [.. FeedSabotage.All.Select(sabotage => sabotage.Name)];

    [Fact]
    public void The_target_has_each_decision_after_a_round_and_ends_equal_to_the_states()
    {
        var happened = new HashSet<string>();
        for (var seed = 1L; seed <= 150; seed++)
        {
            var world = new FeedWorld(seed).Run();
            Assert.True(world.Violation is null, $"Seed {seed}: {world.Violation}");
            happened.UnionWith(world.Counts.Keys);
        }
        HashSet<string> rare =
        [
            "batches refused",
            "nodes removed",
            "overflows",
            "pages of gaps",
            "purges",
            "restores",
            "rows removed by a list",
        ];
        Assert.Superset(rare, happened);
    }

    [Theory]
    [MemberData(nameof(Sabotages))]
    public void A_mistake_is_caught(string name) =>
        Assert.NotNull(FeedSabotage.All.Single(sabotage => sabotage.Name == name).Catch(worldsMax: 3000));
}
