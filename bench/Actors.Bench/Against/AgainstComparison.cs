using Actors.Bench.Results;

namespace Actors.Bench.Against;

/// <summary>Compares this build with an earlier one.</summary>
internal static class AgainstComparison
{
    public const string Now = "now";

    // Two runs of one build differ by a sixth, the medians of some rounds by less.
    private const double SpeedLeast = 0.95,
        CpuMost = 1.1,
        TailMost = 1.2;

    /// <param name="tag">The name of the earlier build.</param>
    public static Comparison With(string tag) => new("against", Now, [tag], [.. Of("decide", tag), .. Of("append", tag), Race(tag)]);

    private static Metric Race(string tag) =>
        new("race: keys/s, callers: 64", "race", 64, one => one.OpsS, 0, Target.AtLeast(new Bound(SpeedLeast, tag)));

    private static IEnumerable<Metric> Of(string load, string tag) =>
        [
            .. new[] { 1, 16, 64, 256 }.Select(callers => new Metric(
                $"{load}: calls/s, callers: {callers}",
                load,
                callers,
                one => one.OpsS,
                0,
                Target.AtLeast(new Bound(SpeedLeast, tag))
            )),
            new($"{load}: p99 ms, callers: 64", load, 64, one => one.P99Ms, 2, Target.AtMost(new Bound(TailMost, tag))),
            new($"{load}: CPU s per 1000, callers: 256", load, 256, one => one.CpuSPer1000, 3, Target.AtMost(new Bound(CpuMost, tag))),
        ];
}
