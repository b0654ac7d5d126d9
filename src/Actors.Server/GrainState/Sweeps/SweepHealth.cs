using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Actors.Infrastructure;
using Actors.Runtime.Metrics;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Sweeps;

/// <summary>Measures the passes of a silo, and reports those that keep failing or do not end.</summary>
internal sealed partial class SweepHealth(IOptions<SiloOptions> silo, [OwnClock] TimeProvider time, ILogger<SweepHealth> logger)
    : IProblemSource
{
    /// <summary>Passes fail for a while when nodes restart.</summary>
    private static readonly TimeSpan FailingMax = TimeSpan.FromMinutes(5),
        DurationMax = TimeSpan.FromHours(12);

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
    private readonly ConcurrentDictionary<string, (long Since, string Reason)> _failing = new();

    private KeyValuePair<string, object?> Node => new(WriteOnceMeter.NodeTag, silo.Value.SiloName);

    /// <summary>Runs a pass, and throws what it throws.</summary>
    /// <param name="subject">What the pass is for, such as <c>trims</c>.</param>
    /// <param name="pass">Its rate and its failures.</param>
    /// <param name="run">Its work.</param>
    public async Task<T> WatchAsync<T>(string subject, Pass pass, Func<Task<T>> run)
    {
        _running[subject] = pass;
        pass.OnStall = reason =>
        {
            if (reason is null)
                Forget(subject);
            else
                OnFailed(subject, reason);
        };
        try
        {
            var result = await run();
            Duration.Record(pass.Elapsed.TotalSeconds, Node, new("write_once.sweep", subject));
            if (pass.Failure is { } failure)
                OnFailed(subject, failure);
            else
                Forget(subject);
            return result;
        }
        catch (Exception exception) when (!pass.Token.IsCancellationRequested)
        {
            OnFailed(subject, exception.Message);
            throw;
        }
        finally
        {
            _running.TryRemove(subject, out _);
            Count("failed", pass.Failed);
        }
    }

    /// <summary>Earlier failures no longer count: a pass has succeeded, or another silo runs them.</summary>
    public void Forget(string subject) => _failing.TryRemove(subject, out _);

    public void Count(string outcome, long logs) => Logs.Add(logs, Node, new(WriteOnceMeter.OutcomeTag, outcome));

    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken)
    {
        var failing =
            from each in _failing
            let age = time.GetElapsedTime(each.Value.Since)
            where age >= FailingMax
            select new Finding(
                ProblemNames.SweepBehind,
                each.Key,
                $"The sweep keeps failing, so data stays that should go. {each.Value.Reason}",
                "Remove that cause; 'actors status' shows the nodes. The sweep tries again by itself.",
                time.GetUtcNow() - age
            );
        var lagging =
            from each in _running
            where each.Value.Elapsed >= DurationMax
            select new Finding(
                ProblemNames.SweepBehind,
                each.Key,
                $"A pass of the sweep has run for {(int)each.Value.Elapsed.TotalHours} hours, so data stays that should go.",
                "Raise ListBytesPerSecond.",
                time.GetUtcNow() - (each.Value.Elapsed - DurationMax)
            );
        return Task.FromResult<IReadOnlyList<Finding>>([.. failing.UnionBy(lagging, finding => finding.Subject)]);
    }

    /// <summary>The health checks tell of a cluster that does not answer for a moment.</summary>
    public void OnFailed(string subject, string reason)
    {
        var since = _failing.TryGetValue(subject, out var before) ? before.Since : time.GetTimestamp();
        _failing[subject] = (since, reason);
        LogFailed(time.GetElapsedTime(since) >= FailingMax ? LogLevel.Warning : LogLevel.Debug, subject, reason);
    }

    [LoggerMessage(Message = "A pass of the sweep ({Subject}) has failed and will be retried: {Reason}")]
    private partial void LogFailed(LogLevel level, string subject, string reason);
}
