using Actors.Simulation.Scheduling;

namespace Actors.Simulation.Tests;

/// <summary>Schedules in made-up worlds with wrong clocks, and the mistakes that must not pass.</summary>
public sealed class SchedulingTests
{
    public static TheoryData<string> Sabotages => [.. ScheduleSabotage.All.Select(sabotage => sabotage.Name)];

    [Fact]
    public void Every_occurrence_takes_effect_once_and_in_time_in_many_worlds()
    {
        var happened = new HashSet<string>();
        for (var seed = 1L; seed <= 100; seed++)
        {
            var world = new ScheduleWorld(new SchedulePlan(seed)).Run();
            Assert.True(world.Violation is null, $"Seed {seed}: {world.Violation}");
            happened.UnionWith(world.Counts.Keys);
        }
        Assert.Equal(
            "abandoned jobs, attempts, calendars, cancelled running, cancelled waiting, crashes, cuts, hung reporters, late results, "
                + "left out, pauses, removals, reports of guests, takes over, wrong clocks",
            string.Join(", ", happened.Order())
        );
    }

    [Theory]
    [MemberData(nameof(Sabotages))]
    public void A_mistake_is_caught(string name)
    {
        var sabotage = ScheduleSabotage.All.Single(sabotage => sabotage.Name == name);
        // One of the few worlds that catch this one. After a change of the rules it may be another.
        if (name == "keep-report" && new ScheduleWorld(new SchedulePlan(250), sabotage.Make()).Run().Violation is not null)
            return;
        Assert.NotNull(sabotage.Catch(worldsMax: 1000));
    }
}
