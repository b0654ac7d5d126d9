namespace Actors.Bench.Results;

/// <summary>The result of a run without rounds.</summary>
internal interface IFigures
{
    /// <summary>The headings of the columns before the target.</summary>
    string[] Figures();

    /// <summary>These columns, the target, and whether it is reached.</summary>
    IReadOnlyList<string[]> Rows();

    /// <summary>The same without the ratios that have fewer rounds than <see cref="Rounds.OfPage"/>.</summary>
    IReadOnlyList<string[]> PageRows() => Rows();
}
