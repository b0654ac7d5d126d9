using Actors.Simulation.Worlds;

namespace Actors.Simulation.Tests.Worlds;

/// <summary>Worlds in which activations read the last slot of a log, write behind it and trim it.</summary>
public class StateWorldTests
{
    private static readonly int s_worlds = int.Parse(
        Environment.GetEnvironmentVariable("STATE_WORLDS") ?? "25",
        System.Globalization.CultureInfo.InvariantCulture
    );

    [Theory]
    [InlineData(1, 0, 0, 0)]
    [InlineData(3, 0, 0, 0)]
    [InlineData(3, 2, 0, 0)]
    [InlineData(5, 0, 0, 0)]
    [InlineData(3, 0, 3, 0)]
    [InlineData(3, 2, 0, 6)]
    [InlineData(5, 0, 1, 6)]
    public void Each_read_of_the_last_slot_is_linearizable(int acceptors, int moreNodes, int replacements, int moves)
    {
        var total = new Statistics();
        for (var seed = 1L; seed <= s_worlds; seed++)
        {
            var plan = new WorldPlan(seed)
            {
                Activations = 40,
                Keys = 1,
                Replacements = replacements,
                Moves = moves,
            };
            plan.SetAcceptors(acceptors, moreNodes);
            var world = new World(plan).Run();
            Assert.True(world.Violations.Count == 0, $"seed {seed}: {world.Violations.FirstOrDefault()}");
            total.Add(world.Statistics);
        }
        Assert.True(total.LastSlotsProved > s_worlds && total.LastSlotsGuessed > 0, $"{total.LastSlotsProved}, {total.LastSlotsGuessed}");
        Assert.Equal((replacements > 0, moves > 0), (total.Replaced > 0 && replacements > 0, total.Moved > 0));
    }
}
