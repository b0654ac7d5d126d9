using Actors.Bench.Results;
using Actors.Bench.Systems;

namespace Actors.Bench.Places;

/// <summary>Compares decisions from three places.</summary>
internal static class PlaceComparison
{
    /// <summary>Callers while one place is cut off: in the place with the shorter median, and in the other one.</summary>
    public const string BetterPlace = "one cut off, better",
        WorsePlace = "one cut off, worse";

    // A fifth more than the least that the distances allow.
    private const double Slack = 1.2;

    /// <summary>Three places at the same distance from one another.</summary>
    public static readonly Distances Even = new("even", 40, 40, 40);

    /// <summary>Two places that are near, and one that is far.</summary>
    public static readonly Distances Uneven = new("uneven", 20, 80, 60);

    public static Comparison Comparison { get; } =
        new(
            "wan",
            SystemNames.Actors,
            [SystemNames.Etcd],
            [
                .. FromAll("40 ms apart", Even),
                .. FromAll("20, 60 and 80 ms apart", Uneven),
                new(
                    "p50 ms, 40 ms apart, one place cut off, better place",
                    BetterPlace,
                    1,
                    one => one.P50Ms,
                    1,
                    Target.AtMost(new Bound(45))
                ),
                new(
                    "p50 ms, 40 ms apart, one place cut off, worse place",
                    WorsePlace,
                    1,
                    one => one.P50Ms,
                    1,
                    Target.AtMost(new Bound(89))
                ),
            ]
        );

    /// <summary>The load of a caller in a place, from 0.</summary>
    public static string From(Distances distances, int place) => $"{distances.Name}, place {place + 1}";

    private static IEnumerable<Metric> FromAll(string distance, Distances distances) =>
        Enumerable
            .Range(0, Distances.Places)
            .Select(place => new Metric(
                $"p50 ms, {distance}, from place {place + 1}",
                From(distances, place),
                1,
                one => one.P50Ms,
                1,
                Target.AtMost(new Bound(Slack * distances.Least(place)))
            ));
}
