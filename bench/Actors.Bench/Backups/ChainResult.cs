using System.Text.Json.Serialization;
using static Actors.Bench.Results.TargetRows;

namespace Actors.Bench.Backups;

/// <summary>What can be measured alone of continuous backups.</summary>
internal enum ChainPart
{
    Writes,
    Increment,
    Full,
    Fold,
    Revert,
}

/// <summary>The figures of the measured parts.</summary>
internal sealed record ChainResult([property: JsonPropertyName("figures")] IReadOnlyList<ChainFigure> Figures)
{
    public static string[] Columns => ["what", "measured", "compared with", "baseline", "ratio"];

    /// <summary>The <see cref="Columns"/>, the target of the ratio, and whether it is reached.</summary>
    public IEnumerable<string[]> Rows() =>
        from one in Figures
        let decimals = one.Other < 100 ? 1 : 0
        let ratio = Row("", one.Measured / one.Other, 2, one.Bound, atLeast: one.Bound < 1 && !one.IsCost)[1..]
        select (string[])[one.What, Number(one.Measured, decimals), one.Beside, Number(one.Other, decimals), .. ratio];
}

/// <summary>A number, and the one that it is compared with.</summary>
/// <param name="What">Its name and unit.</param>
/// <param name="Measured">The number.</param>
/// <param name="Beside">The name of the other one.</param>
/// <param name="Other">The other one.</param>
/// <param name="Bound">The target of their ratio: below 1 a floor, otherwise a ceiling.</param>
internal sealed record ChainFigure(
    [property: JsonPropertyName("what")] string What,
    [property: JsonPropertyName("measured")] double Measured,
    [property: JsonPropertyName("beside")] string Beside,
    [property: JsonPropertyName("other")] double Other,
    [property: JsonPropertyName("bound")] double Bound
)
{
    /// <summary>Whether a bound below 1 is a ceiling too.</summary>
    [JsonPropertyName("cost"), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsCost { get; init; }
}
