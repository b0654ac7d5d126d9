using Actors.Simulation.Worlds;
using Actors.Simulation.Zones;

namespace Actors.Simulation.Chains;

/// <summary>The worlds that have a <see cref="Follower"/>.</summary>
internal static class ChainPlan
{
    /// <summary>Gives a plan a follower, and the callers of its seed.</summary>
    public static void Draw(WorldPlan plan)
    {
        plan.IsFollowed = true;
        switch (new SeededRandom(plan.Seed, "plan of the chains").Next(8))
        {
            case 0:
                ZonePlan.Draw(plan);
                break;
            case 1 or 2:
                plan.HavePurges();
                break;
            case 3 or 4:
                plan.HaveWriters();
                break;
            case 5:
                plan.Activations = 40;
                break;
        }
    }
}
