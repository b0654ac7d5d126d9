using System.Text.Json.Serialization;
using static Actors.Bench.Results.TargetRows;

namespace Actors.Bench.Results;

/// <summary>Single numbers, each with a baseline of its own.</summary>
internal sealed record Ratios([property: JsonPropertyName("figures")] IReadOnlyList<Ratio> All) : IFigures
{
    public string[] Figures() => ["what", "measured", "compared with", "baseline", "ratio"];

    public IReadOnlyList<string[]> Rows() => Rows(roundsMin: 1);

    public IReadOnlyList<string[]> PageRows() => Rows(Rounds.OfPage);

    private IReadOnlyList<string[]> Rows(int roundsMin) =>
        [
            .. from one in All
            let decimals = (one.Other ?? one.Measured) < 100 ? 1 : 0
            let rounds = one.EachRound ?? (one.Other is { } other ? [one.Measured / other] : [])
            let ratio = rounds.Count < roundsMin ? ["", "", ""] : RatioRow("", rounds, one.Bound, one.AtLeast)[1..]
            let baseline = one.Other is { } other ? Number(other, decimals) : ""
            select (string[])[one.What, Number(one.Measured, decimals), one.Beside, baseline, .. ratio],
        ];
}

/// <summary>A number, and the one that it is compared with.</summary>
/// <param name="What">Its name and unit.</param>
/// <param name="Measured">The number.</param>
/// <param name="Beside">The name of the other one.</param>
/// <param name="Other">The other one; null if there is none.</param>
/// <param name="Bound">The target of their ratio.</param>
/// <param name="AtLeast">Whether the target is a lower bound.</param>
internal sealed record Ratio(
    [property: JsonPropertyName("what")] string What,
    [property: JsonPropertyName("measured")] double Measured,
    [property: JsonPropertyName("beside")] string Beside = "",
    [property: JsonPropertyName("other")] double? Other = null,
    [property: JsonPropertyName("bound")] double Bound = 0,
    [property: JsonPropertyName("at_least")] bool AtLeast = false
)
{
    /// <summary>The ratio in each round, if the two numbers are medians; null for a single measurement.</summary>
    [JsonPropertyName("rounds")]
    public IReadOnlyList<double>? EachRound { get; init; }
}
