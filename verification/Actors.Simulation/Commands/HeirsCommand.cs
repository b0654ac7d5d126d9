using System.CommandLine;
using Actors.Simulation.Heirs;

namespace Actors.Simulation.Commands;

/// <summary><c>heirs</c>: worlds of nodes that differ in their stores and start during changes, and mistakes that must be caught.</summary>
internal static class HeirsCommand
{
    public static Command Make() =>
        new SeedsCommand(
            "heirs",
            "nodes that differ in their stores, and start during changes",
            (seed, traced) => ToOutcome(new HeirWorld(seed, traced: traced).Run()),
            HeirSabotage.All.Select(sabotage =>
                (sabotage.Name, (Func<int, SeedsCommand.Outcome?>)(worlds => sabotage.Catch(worlds) is { } world ? ToOutcome(world) : null))
            )
        ).Make();

    private static SeedsCommand.Outcome ToOutcome(HeirWorld world) => new(world.Seed, world.Violation, world.Counts, world.Trace);
}
