namespace Actors.Server.Diagnostics;

/// <summary>The application's view of any number of silos. Its size does not depend on that number.</summary>
/// <param name="LateReminders">The sum of <see cref="ApplicationFigures.LateTicks"/>.</param>
/// <param name="StreamLag">The greatest lag; null if no silo delivers a queue.</param>
[GenerateSerializer, Immutable, Alias("actors.application-rates")]
internal sealed record ApplicationRates(
    [property: Id(0)] StateRates Reads,
    [property: Id(1)] StateRates Writes,
    [property: Id(2)] long LateReminders,
    [property: Id(3)] TimeSpan? StreamLag
)
{
    /// <summary>Joins the figures of silos, each with a span of its own. Null if no silo has measured any time.</summary>
    public static ApplicationRates? Of(params IEnumerable<ApplicationFigures?> figures)
    {
        var silos = figures.OfType<ApplicationFigures>().Where(silo => silo.Span > TimeSpan.Zero).ToList();
        return silos is []
            ? null
            : new(
                RatesOf(silo => silo.Reads),
                RatesOf(silo => silo.Writes),
                silos.Sum(silo => silo.LateTicks),
                silos.Max(silo => silo.StreamLag)
            );

        StateRates RatesOf(Func<ApplicationFigures, StateCalls> calls)
        {
            var durations = silos.SelectMany(silo => calls(silo).Durations).OrderBy(bucket => bucket.UpTo).ToList();
            return new(
                silos.Sum(silo => calls(silo).Durations.Sum(bucket => bucket.Count) / silo.Span.TotalSeconds),
                silos.Sum(silo => calls(silo).Failed / silo.Span.TotalSeconds),
                DurationBucket.Percentile(durations, 0.5),
                DurationBucket.Percentile(durations, 0.99)
            );
        }
    }
}

/// <summary>Calls of one kind on grain state. The latencies are those of the successful calls, and null without any.</summary>
[GenerateSerializer, Immutable, Alias("actors.state-rates")]
internal sealed record StateRates(
    [property: Id(0)] double PerSecond,
    [property: Id(1)] double FailedPerSecond,
    [property: Id(2)] TimeSpan? Median,
    [property: Id(3)] TimeSpan? P99
);
