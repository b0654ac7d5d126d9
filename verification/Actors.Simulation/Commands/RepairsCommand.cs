using System.CommandLine;
using Actors.Simulation.Repairs;

namespace Actors.Simulation.Commands;

/// <summary><c>repairs</c>: worlds of replicas that miss writes and are repaired, and mistakes that must be caught.</summary>
internal static class RepairsCommand
{
    public static Command Make() =>
        new SeedsCommand(
            "repairs",
            "replicas that miss writes and are repaired",
            (seed, _) => ToOutcome(new RepairWorld(seed).Run()),
            RepairSabotage.All.Select(sabotage =>
                (sabotage.Name, (Func<int, SeedsCommand.Outcome?>)(worlds => sabotage.Catch(worlds) is { } world ? ToOutcome(world) : null))
            )
        ).Make();

    private static SeedsCommand.Outcome ToOutcome(RepairWorld world) => new(world.Seed, world.Violation, world.Counts, null);
}
