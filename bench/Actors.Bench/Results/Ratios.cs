using System.Text.Json.Serialization;
using static Actors.Bench.Results.TargetRows;

namespace Actors.Bench.Results;

/// <summary>Single numbers, each with a baseline of its own.</summary>
internal sealed record Ratios([property: JsonPropertyName("figures")] IReadOnlyList<Ratio> All) : IFigures
{
    public string[] Figures() => ["what", "measured", "compared with", "baseline", "ratio"];

    public IReadOnlyList<string[]> Rows() =>
        [
            .. from one in All
            let decimals = one.Other < 100 ? 1 : 0
            let ratio = Row("", one.Measured / one.Other, 2, one.Bound, one.AtLeast)[1..]
            select (string[])[one.What, Number(one.Measured, decimals), one.Beside, Number(one.Other, decimals), .. ratio],
        ];
}

/// <summary>A number, and the one that it is compared with.</summary>
/// <param name="What">Its name and unit.</param>
/// <param name="Measured">The number.</param>
/// <param name="Beside">The name of the other one.</param>
/// <param name="Other">The other one.</param>
/// <param name="Bound">The target of their ratio.</param>
/// <param name="AtLeast">Whether the target is a lower bound.</param>
internal sealed record Ratio(
    [property: JsonPropertyName("what")] string What,
    [property: JsonPropertyName("measured")] double Measured,
    [property: JsonPropertyName("beside")] string Beside,
    [property: JsonPropertyName("other")] double Other,
    [property: JsonPropertyName("bound")] double Bound,
    [property: JsonPropertyName("at_least")] bool AtLeast = false
);
