using System.CommandLine;
using Actors.Simulation.Feeds;

namespace Actors.Simulation.Commands;

/// <summary><c>feeds</c>: worlds of a feed of state and its target, and mistakes that must be caught.</summary>
internal static class FeedsCommand
{
    public static Command Make() =>
        new SeedsCommand(
            "feeds",
            "a feed of state and its target",
            (seed, traced) => ToOutcome(new FeedWorld(seed, traced: traced).Run()),
            FeedSabotage.All.Select(sabotage =>
                (sabotage.Name, (Func<int, SeedsCommand.Outcome?>)(worlds => sabotage.Catch(worlds) is { } world ? ToOutcome(world) : null))
            )
        ).Make();

    private static SeedsCommand.Outcome ToOutcome(FeedWorld world) => new(world.Seed, world.Violation, world.Counts, world.Trace);
}
