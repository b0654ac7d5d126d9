namespace Actors.GrainState.Tests;

/// <summary>Classes and values that are made up from seeds. The variable <c>STATE_ZOO_CLASSES</c> asks for more than 100 classes.</summary>
public sealed class StateZooTests(StateReleases releases) : IClassFixture<StateReleases>
{
    private const int ValuesOfEach = 8;

    [Fact]
    public async Task Each_state_reads_back_equal_and_no_release_reads_it_worse()
    {
        var classes = int.TryParse(Environment.GetEnvironmentVariable("STATE_ZOO_CLASSES"), out var asked) ? asked : 100;
        await Assert.AllAsync(Enumerable.Range(0, classes), async seed =>
        {
            var zoo = new StateZoo(new(seed));
            var type = zoo.NextClass(depth: 2 + seed % 3);
            for (var number = 0; number < ValuesOfEach; number++)
            {
                var value = zoo.Next(type, mayBeNull: false);
                var state = (StateCase)Activator.CreateInstance(typeof(StateCase<>).MakeGenericType(type), value, false, false)!;
                state.ReadsBackEqual(releases);
                // Earlier releases write into a shared initializer, and so change every later state. And they take a first key "$id"
                // for metadata, with whatever follows it.
                if (type.ToString().Contains("SharedInitializer") || Facts.Of(value).Exists(fact => fact.EndsWith(".key = String $id")))
                    continue;
                state.OpensFromEarlier(releases);
                await state.MovesAsync(releases);
            }
        });
    }
}
