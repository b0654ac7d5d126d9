using Actors.Bench.Results;

namespace Actors.Bench.Maps;

/// <summary>What lists and watches of a map cost its writers.</summary>
internal static class MapComparison
{
    /// <summary>The ways: only changes; also 10,000 watchers; also 100 lists a second.</summary>
    public const string Alone = "alone",
        Watched = "watched",
        Listed = "listed";

    /// <summary>The load: set one of 10,000 items.</summary>
    public const string Set = "set";

    public const int Callers = 64;

    public static Comparison Comparison { get; } =
        new(
            "maps",
            Alone,
            [Watched, Listed],
            [
                new("changes/s, 64 callers", Set, Callers, one => one.OpsS, 0),
                new("p50 ms of a change, 64 callers", Set, Callers, one => one.P50Ms, 1),
                new("CPU ms per change, 64 callers", Set, Callers, one => one.CpuSPer1000, 2),
            ]
        );
}
