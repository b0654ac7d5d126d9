using Actors.Bench.Storage;

namespace Actors.Bench.Tests;

public sealed class ColdStatesTests
{
    private const int States = 1000;

    [Fact]
    public void Calls_reach_each_state_before_they_reach_one_again() =>
        Assert.Equal(
            Enumerable.Range(0, States).Select(state => LargeStates.FirstKey + state),
            Enumerable.Range(5 * States, States).Select(call => ColdStates.KeyOf(call, States)).Order()
        );

    /// <summary>RocksDB takes the keys of a file only in order.</summary>
    [Fact]
    public void Floors_and_slots_are_in_the_order_of_a_store()
    {
        var keys = Enumerable.Range(0, 2 * States).Select(new ColdStates(States).Key).ToList();
        Assert.Equal(keys.Distinct().Order(StringComparer.Ordinal), keys);
    }
}
