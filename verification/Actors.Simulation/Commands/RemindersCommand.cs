using System.CommandLine;
using Actors.Simulation.Reminders;

namespace Actors.Simulation.Commands;

/// <summary><c>reminders</c>: worlds of silos that change and tick reminders, and mistakes that must be caught.</summary>
internal static class RemindersCommand
{
    public static Command Make() =>
        new SeedsCommand(
            "reminders",
            "silos that change and tick reminders",
            (seed, traced) => ToOutcome(new ReminderWorld(seed, traced: traced).Run()),
            Enum.GetValues<ReminderMistake>()
                .Except([ReminderMistake.None])
                .Select(mistake =>
                    (
                        $"{mistake}",
                        (Func<int, SeedsCommand.Outcome?>)(
                            worlds => ReminderWorld.Catch(mistake, worlds) is { } world ? ToOutcome(world) : null
                        )
                    )
                )
        ).Make();

    private static SeedsCommand.Outcome ToOutcome(ReminderWorld world) => new(world.Seed, world.Violation, world.Counts, world.Trace);
}
