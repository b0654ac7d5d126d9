using Actors.Simulation.Reminders;

namespace Actors.Simulation.Tests;

/// <summary>Reminders in made-up worlds with faults, and the mistakes that must not pass.</summary>
public sealed class ReminderWorldTests
{
    public static TheoryData<string> Mistakes => [.. Enum.GetNames<ReminderMistake>().Except([nameof(ReminderMistake.None)])];

    [Fact]
    public void No_tick_is_skipped_or_sent_after_its_removal_in_many_worlds()
    {
        var happened = new HashSet<string>();
        for (var seed = 1L; seed <= 150; seed++)
        {
            var world = new ReminderWorld(seed).Run();
            Assert.True(world.Violation is null, $"Seed {seed}: {world.Violation}");
            happened.UnionWith(world.Counts.Keys);
        }
        Assert.Equal(
            "announcements, confirmed changes, crashes, crashes of all, deadly ticks, delivered ticks, failed changes, hangs, joins, "
                + "lost ticks, outages, records of progress, refused ticks, repeats, several ticks as one, stops, woken dead silos",
            string.Join(", ", happened.Order(StringComparer.Ordinal))
        );
    }

    [Theory]
    [MemberData(nameof(Mistakes))]
    public void A_mistake_is_caught(string mistake) =>
        Assert.NotNull(ReminderWorld.Catch(Enum.Parse<ReminderMistake>(mistake), worldsMax: 2000));
}
