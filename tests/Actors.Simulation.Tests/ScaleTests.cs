using Actors.Simulation.Scale;

namespace Actors.Simulation.Tests;

public class ScaleTests
{
    private static readonly StateLoad Load = new(Grains: 1000, Writes: 3, Pause: TimeSpan.FromMilliseconds(100));

    [Theory]
    [InlineData(12)]
    [InlineData(99)]
    public void The_work_of_a_node_falls_as_three_by_the_number_of_nodes(int size)
    {
        var (three, more) = (Load.RunOn(3), Load.RunOn(size));
        Assert.All([Cost.Votes, Cost.SyncedBytes, Cost.StoredValues, Cost.Floors, Cost.Trims, Cost.LastSlotReads, Cost.SlotReads], cost =>
            Assert.InRange(more.Average(node => node[cost]) / three.Average(node => node[cost]) / (3.0 / size), 0.8, 1.2)
        );
        Assert.All(more, node => Assert.InRange(node[Cost.Votes], 1, 2 * Load.Grains * Load.Writes * 3 / size));
    }
}
