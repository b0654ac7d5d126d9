namespace Actors.Bench.Results;

/// <summary>One number that is compared.</summary>
/// <param name="What">What the tables call it.</param>
/// <param name="Workload">The load that it comes from.</param>
/// <param name="Callers">With how many callers.</param>
/// <param name="Of">Takes it from a measurement; null if it has none.</param>
/// <param name="Decimals">How many the tables show.</param>
/// <param name="Target">What it must be; null if nothing is said.</param>
/// <param name="OtherWorkload">The load that the others' numbers come from; null if it is the same.</param>
internal sealed record Metric(
    string What,
    string Workload,
    int Callers,
    Func<Measurement, double?> Of,
    int Decimals,
    Target? Target = null,
    string? OtherWorkload = null
)
{
    /// <summary>What it should be, beyond its target; null if nothing is said.</summary>
    public Target? Aim { get; init; }

    /// <summary>This number of a system in each round that has it.</summary>
    public IReadOnlyDictionary<int, double> Find(IEnumerable<Measurement> all, string system, string? workload) =>
        (
            from one in all
            where one.System == system && one.Workload == (workload ?? Workload) && one.Callers == Callers
            let number = Of(one)
            where number is not null
            select (one.Round, Number: number.Value)
        ).ToDictionary(found => found.Round, found => found.Number);
}
