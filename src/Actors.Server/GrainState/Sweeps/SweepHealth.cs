using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Actors.Infrastructure;
using Actors.Runtime.Metrics;
using Actors.Server.Background;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Sweeps;

/// <summary>Measures the passes of a silo, and reports those that keep failing or do not end.</summary>
internal sealed partial class SweepHealth(IOptions<SiloOptions> silo, [OwnClock] TimeProvider time, ILogger<SweepHealth> logger)
    : IProblemSource
{
    private static readonly TimeSpan DurationMax = TimeSpan.FromHours(12);

    private static readonly Meter Instruments = new(WriteOnceMeter.Name);

    private static readonly Counter<long> Logs = Instruments.CreateCounter<long>(
        "write_once.sweep.logs",
        "{log}",
        "Logs that the sweep has worked on, by outcome."
    );

    private static readonly Histogram<double> Duration = Instruments.CreateHistogram(
        "write_once.sweep.duration",
        "s",
        "Time of a whole pass of the sweep.",
        advice: new InstrumentAdvice<double> { HistogramBucketBoundaries = [0.1, 1, 10, 60, 600, 3600, 21600, 86400] }
    );

    private readonly ConcurrentDictionary<string, Pass> _running = new();

    /// <summary>The health checks tell of a cluster that does not answer for a moment, so only a failure that lasts is a warning.</summary>
    public Failures Failures { get; } =
        new(
            time,
            failure =>
            {
                var level = time.GetElapsedTime(failure.Since) >= Failures.GracePeriod ? LogLevel.Warning : LogLevel.Debug;
                LogFailed(logger, level, failure.Subject, failure.Reason);
            },
            logger
        );

    private KeyValuePair<string, object?> Node => new(WriteOnceMeter.NodeTag, silo.Value.SiloName);

    /// <summary>Runs a pass, and throws what it throws.</summary>
    /// <param name="pass">Its rate and its failures.</param>
    /// <param name="run">Its work.</param>
    public async Task<T> MeasureAsync<T>(Pass pass, Func<Task<T>> run)
    {
        var subject = pass.Subject;
        _running[subject] = pass;
        pass.OnException = exception => Failures.Bugs.Note(subject, exception);
        pass.OnStall = reason => Failures.Note(subject, reason);
        try
        {
            var result = await run();
            Duration.Record(pass.Elapsed.TotalSeconds, Node, new("write_once.sweep", subject));
            return result;
        }
        finally
        {
            _running.TryRemove(subject, out _);
            Count("failed", pass.Failed);
        }
    }

    public void Count(string outcome, long logs) => Logs.Add(logs, Node, new(WriteOnceMeter.OutcomeTag, outcome));

    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken)
    {
        var failing = Failures.Lasting(Failures.GracePeriod, failure =>
            new(
                ProblemNames.SweepBehind,
                failure.Subject,
                $"The sweep keeps failing, so old versions and expired or cleared states are not deleted. {failure.Reason}",
                "Remove that cause; 'actors status' shows the nodes. The sweep tries again by itself."
            )
        );
        var lagging =
            from each in _running
            where each.Value.Elapsed >= DurationMax
            select new Finding(
                ProblemNames.SweepBehind,
                each.Key,
                $"A pass of the sweep has run for {(int)each.Value.Elapsed.TotalHours} hours, so old versions and expired or cleared "
                    + "states are not deleted.",
                "Raise ListBytesPerSecond.",
                time.GetUtcNow() - (each.Value.Elapsed - DurationMax)
            );
        return Task.FromResult<IReadOnlyList<Finding>>([.. failing.UnionBy(lagging, finding => finding.Subject)]);
    }

    [LoggerMessage(Message = "A pass of the sweep ({Subject}) has failed and will be retried: {Reason}")]
    private static partial void LogFailed(ILogger logger, LogLevel level, string subject, string reason);
}
