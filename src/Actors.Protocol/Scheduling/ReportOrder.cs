using System.IO.Hashing;
using System.Numerics;
using System.Text;

namespace Actors.Protocol.Scheduling;

/// <summary>The order of silos of which any one can open an occurrence. The first reports at once, and each other silo only if the report
/// is still missing after its delay. The order only saves writes: silos may disagree on it.</summary>
internal static class ReportOrder
{
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(1);

    /// <summary>How long a silo waits for the report of another one. After each step, twice as many silos have had their turn.</summary>
    /// <param name="schedule">The name of the schedule. It orders the silos, so that schedules spread over them.</param>
    /// <param name="seen">The schedule as the silo knows it.</param>
    public static TimeSpan DelayOf(string silo, IReadOnlyList<string> silos, string schedule, Schedule? seen)
    {
        // Otherwise a first silo that hangs would delay every occurrence, and a frequent schedule would fall behind.
        if (seen?.Occurrences is [.., var latest] && latest.Node == silo)
            return TimeSpan.Zero;
        var seed = Hash(schedule, seed: 0);
        var own = Hash(silo, seed);
        return Step * (32 - BitOperations.LeadingZeroCount((uint)silos.Count(other => Hash(other, seed) < own)));
    }

    private static long Hash(string name, long seed) => (long)XxHash64.HashToUInt64(Encoding.UTF8.GetBytes(name), seed);
}
