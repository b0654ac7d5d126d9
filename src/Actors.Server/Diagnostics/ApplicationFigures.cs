namespace Actors.Server.Diagnostics;

/// <summary>What the application has done on one node or guest in a span of time: since the silo's start, or since a moment.</summary>
/// <param name="Span">The length of that time.</param>
/// <param name="Reads">Reads of grain state.</param>
/// <param name="Writes">Writes and clears of grain state.</param>
/// <param name="LateTicks">Ticks of reminders that were late at any moment of the span.</param>
/// <param name="EndedLateTicks">Those of them whose delivery has ended.</param>
/// <param name="StreamLag">The age of the oldest undelivered event at the end of the span; null if the silo delivers no queue.</param>
[GenerateSerializer, Immutable, Alias("actors.application-figures")]
internal sealed record ApplicationFigures(
    [property: Id(0)] TimeSpan Span,
    [property: Id(1)] StateCalls Reads,
    [property: Id(2)] StateCalls Writes,
    [property: Id(3)] long LateTicks,
    [property: Id(4)] long EndedLateTicks,
    [property: Id(5)] TimeSpan? StreamLag
)
{
    /// <summary>The figures of a silo at its start.</summary>
    public static readonly ApplicationFigures None = new(TimeSpan.Zero, new([], 0), new([], 0), 0, 0, null);

    /// <summary>What has happened between two figures that both count from the silo's start.</summary>
    public ApplicationFigures Since(ApplicationFigures earlier) =>
        new(
            Span - earlier.Span,
            Reads.Since(earlier.Reads),
            Writes.Since(earlier.Writes),
            LateTicks - earlier.EndedLateTicks,
            EndedLateTicks - earlier.EndedLateTicks,
            StreamLag
        );
}

/// <summary>Calls of one kind on grain state.</summary>
/// <param name="Durations">How long the successful calls took.</param>
/// <param name="Failed">The number of calls that threw.</param>
[GenerateSerializer, Immutable, Alias("actors.state-calls")]
internal sealed record StateCalls([property: Id(0)] IReadOnlyList<DurationBucket> Durations, [property: Id(1)] long Failed)
{
    public StateCalls Since(StateCalls earlier) => new(DurationBucket.Between(earlier.Durations, Durations), Failed - earlier.Failed);
}
