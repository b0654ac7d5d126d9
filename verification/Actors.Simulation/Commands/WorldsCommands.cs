using System.CommandLine;
using Actors.Simulation.Chains;
using Actors.Simulation.Sabotages;
using Actors.Simulation.Worlds;
using Actors.Simulation.Zones;

namespace Actors.Simulation.Commands;

/// <summary>The commands for worlds that no seed has by itself, and for the mistakes that must be caught in them.</summary>
internal static class WorldsCommands
{
    public static Command Purges() =>
        Make<PurgeWorlds>("purges", "states that are cleared, purged and written again", plan => plan.HavePurges());

    public static Command Zones() => Make<ZoneWorlds>("zones", "clusters that move to zones and lose them", ZonePlan.Draw);

    public static Command Chains() => Make<ChainWorlds>("chains", "clusters with continuous backups", ChainPlan.Draw);

    private static Command Make<TMistakes>(string name, string worlds, Action<WorldPlan> prepare) =>
        new SeedsCommand(
            name,
            worlds,
            (seed, traced) => Run(seed, prepare, new Boundary(), traced),
            Sabotage
                .All.Where(sabotage => sabotage.Make() is TMistakes)
                .Select(sabotage => (sabotage.Name, (Func<int, SeedsCommand.Outcome?>)(count => Catch(sabotage, count))))
        ).Make();

    private static SeedsCommand.Outcome? Catch(Sabotage sabotage, int worlds) =>
        Enumerable
            .Range(1, worlds)
            .Select(seed => Run(seed, _ => { }, sabotage.Make(), traced: false))
            .FirstOrDefault(world => world.Violation is not null);

    private static SeedsCommand.Outcome Run(long seed, Action<WorldPlan> prepare, Boundary boundary, bool traced)
    {
        var plan = new WorldPlan(seed);
        prepare(plan);
        var world = new World(plan, boundary, traced).Run();
        return new(seed, world.Violations.FirstOrDefault(), world.Counts, world.Trace);
    }
}
