namespace Actors.GrainState.Tests;

/// <summary>Lists of states keep their promise in seeded worlds, and the checker notices each mistake.</summary>
public sealed class ListWorldTests
{
    private static readonly int Worlds = int.TryParse(Environment.GetEnvironmentVariable("LIST_WORLDS"), out var worlds) ? worlds : 1000;

    [Fact]
    public async Task A_state_that_exists_throughout_is_listed_once_and_one_that_is_absent_throughout_is_not()
    {
        for (var seed = 1; seed <= Worlds; seed++)
            if (await new ListWorld(seed, ListSabotage.None).ListAsync() is { } problem)
                Assert.Fail($"Seed {seed}: {problem}");
    }

    [Theory]
    [InlineData(ListSabotage.OneStore)]
    [InlineData(ListSabotage.NoFloors)]
    [InlineData(ListSabotage.TrustsOneVote)]
    [InlineData(ListSabotage.CountsHeirs)]
    public async Task A_mistake_is_caught(ListSabotage sabotage)
    {
        var seed = 1;
        while (await new ListWorld(seed, sabotage).ListAsync() is null)
            Assert.True(++seed <= 1000, "No world has shown it.");
    }
}
