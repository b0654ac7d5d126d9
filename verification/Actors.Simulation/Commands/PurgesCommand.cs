using System.CommandLine;
using Actors.Simulation.Sabotages;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Commands;

/// <summary><c>purges</c>: worlds in which states are cleared, purged and written again, and mistakes that must be caught.</summary>
internal static class PurgesCommand
{
    public static Command Make() =>
        new SeedsCommand(
            "purges",
            "states that are cleared, purged and written again",
            (seed, traced) => Run(seed, new Boundary(), traced),
            Sabotage
                .All.Where(sabotage => sabotage.Make() is PurgeWorlds)
                .Select(sabotage => (sabotage.Name, (Func<int, SeedsCommand.Outcome?>)(worlds => Catch(sabotage, worlds))))
        ).Make();

    private static SeedsCommand.Outcome? Catch(Sabotage sabotage, int worlds) =>
        Enumerable
            .Range(1, worlds)
            .Select(seed => Run(seed, sabotage.Make(), traced: false))
            .FirstOrDefault(world => world.Violation is not null);

    private static SeedsCommand.Outcome Run(long seed, Boundary boundary, bool traced)
    {
        var plan = new WorldPlan(seed);
        plan.HavePurges();
        var world = new World(plan, boundary, traced).Run();
        return new(seed, world.Violations.FirstOrDefault(), world.Purges!.Counts, world.Trace);
    }
}
