using Actors.Bench.Plots;

namespace Actors.Bench.Results;

/// <summary>What a run compares.</summary>
/// <param name="Name">The section of docs/benchmarks.md that shows it.</param>
/// <param name="Own">The system whose numbers have targets.</param>
/// <param name="Others">Those beside it.</param>
/// <param name="Metrics">The numbers, in the order of the tables.</param>
/// <param name="Plots">What to draw.</param>
internal sealed record Comparison(
    string Name,
    string Own,
    IReadOnlyList<string> Others,
    IReadOnlyList<Metric> Metrics,
    params IReadOnlyList<Plot> Plots
)
{
    /// <summary>Further tables of the same measurements, with other systems.</summary>
    public IReadOnlyList<Comparison> Further { get; init; } = [];

    /// <summary>For a baseline that another table already shows.</summary>
    public bool ShowsOnlyRatios { get; init; }
}
