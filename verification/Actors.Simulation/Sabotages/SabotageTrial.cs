using Actors.Simulation.Worlds;

namespace Actors.Simulation.Sabotages;

/// <summary>Looks for the first world in which a sabotage is caught.</summary>
internal static class SabotageTrial
{
    /// <summary>The violations that callers can notice, without a look into the nodes.</summary>
    private static readonly HashSet<string> Harms = ["Agreement", "Validity", "Winner", "Linearizability", "Table"];

    /// <summary>Tries seeds 1, 2, 3 and so on, with a number of acceptors.</summary>
    /// <param name="sabotage">The mistake.</param>
    /// <param name="acceptors">1, 3 or 5.</param>
    /// <param name="worldsMax">The number of worlds after which to give up.</param>
    /// <param name="harm">Whether only harm to callers counts: two values of one register, two winners, stale reads.</param>
    /// <returns>The violation and its seed, which is the number of worlds needed; null if the mistake was not caught.</returns>
    public static (long Seed, Violation Violation)? Run(Sabotage sabotage, int acceptors, int worldsMax, bool harm = false)
    {
        for (var seed = 1L; seed <= worldsMax; seed++)
            if (Run(sabotage, seed, acceptors, harm) is { } violation)
                return (seed, violation);
        return null;
    }

    /// <summary>Tries one seed.</summary>
    /// <returns>The violation; null if the mistake was not caught.</returns>
    public static Violation? Run(Sabotage sabotage, long seed, int acceptors, bool harm = false) =>
        MakeWorld(sabotage, seed, acceptors, harm, traced: false)
            .Run()
            .Violations.FirstOrDefault(violation => !harm || Harms.Contains(violation.Checker));

    public static World MakeWorld(Sabotage sabotage, long seed, int acceptors, bool harm, bool traced)
    {
        var plan = (PlanChanges.None with { Acceptors = acceptors }).Apply(seed);
        return new World(plan, sabotage.Make(), traced) { Ends = violation => !harm || Harms.Contains(violation.Checker) };
    }
}
