using Actors.Simulation.Heirs;

namespace Actors.Simulation.Tests;

/// <summary>Nodes that differ in their stores and start during changes, and the mistakes that must not pass.</summary>
public sealed class HeirWorldTests
{
    public static TheoryData<string> Sabotages => [.. HeirSabotage.All.Select(sabotage => sabotage.Name)];

    [Fact]
    public void No_register_gets_a_second_value_and_in_the_end_all_nodes_vote()
    {
        var happened = new HashSet<string>();
        for (var seed = 1L; seed <= 60; seed++)
        {
            var world = new HeirWorld(seed).Run();
            Assert.True(world.Violation is null, $"Seed {seed}: {world.Violation}");
            happened.UnionWith(world.Counts.Keys);
        }
        Assert.Superset(
            new HashSet<string>
            {
                "changes of acceptors",
                "clusters that add registers later",
                "displaced copies deleted",
                "empty stores refused",
                "heirs during their start",
                "heirs that wait for a store",
                "moves to zones",
                "nodes refused",
                "nodes removed",
                "nodes replaced",
                "sources during their start",
                "steps that wait for an heir",
                "steps while a node is down",
                "stores dropped",
            },
            happened
        );
    }

    [Theory]
    [MemberData(nameof(Sabotages))]
    public void A_mistake_is_caught(string name) =>
        Assert.NotNull(HeirSabotage.All.Single(sabotage => sabotage.Name == name).Catch(worldsMax: 300));
}
