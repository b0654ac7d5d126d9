using Actors.Explorer.Search;
using Actors.Explorer.Worlds;

namespace Actors.Explorer.Steps;

/// <summary>Judges the state of a world.</summary>
internal static class Assessor
{
    public static Verdict Judge(Scenario scenario, World world)
    {
        if (world.Disagrees)
            return new Verdict(VerdictKind.Disagreement, $"Disagreement: {Beliefs(world)}.");
        if (world.IsStuck)
            return world.Algorithm.Hopeless(world);
        if (!world.Algorithm.IsOpenEnded && scenario.Graph.Of(world).HasFlag(Prospects.Hopeless))
            return world.Algorithm.Hopeless(world);
        if (world.IsSettled)
            return new Verdict(
                VerdictKind.Fine,
                $"The outcome is {world.Told.First(told => told is not null)}. Every caller knows it, and none believes anything else."
            );
        return world.Told.All(told => told is null)
            ? world.Algorithm.Undecided(world)
            : new Verdict(VerdictKind.Open, $"Decided, but not yet known to all: {Beliefs(world)}.");
    }

    private static string Beliefs(World world) =>
        string.Join(
            ", ",
            world
                .Algorithm.Lanes.Zip(world.Told, (lane, told) => (lane.Name, Told: told))
                .Where(caller => caller.Told is not null)
                .Select(caller => $"{caller.Name} believes {caller.Told}")
        );
}
