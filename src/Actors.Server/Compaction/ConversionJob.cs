using Actors.Operations;
using Actors.Server.Background;
using Actors.Server.Node;
using Actors.Storage.RocksDb.Pacing;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Compaction;

/// <summary>Converts the grain states in a store of 0.6 to rows. After a restore or an inheritance, it converts the floors that
/// have got no slot.</summary>
internal sealed partial class ConversionJob(NodeStore store, Scheduler scheduler, JobHost host, ILoggerFactory loggers)
    : ServingWork(host, Subject)
{
    private const string Subject = "conversion of the store";

    /// <summary>The writes are not synced, so their time does not show the load on the disk.</summary>
    private const double StatesPerSecond = 32_000;

    private static readonly TimeSpan LogInterval = TimeSpan.FromMinutes(1);

    // Users filter by this category.
    private readonly ILogger _logger = loggers.CreateLogger("Actors.Server.Compaction.ConversionLog");
    private long _converted;

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var failures = new Failures(
            scheduler.Budget.Time,
            failure => LogFailure(_logger, failure.IsNews ? LogLevel.Warning : LogLevel.Debug, failure.Reason),
            _logger
        );
        var routine = new Routine(Subject, failures, token => ConvertAsync(failures, token))
        {
            IsDue = (_, _) => store.Files!.IsConverted == false,
        };
        return store.Files is null ? Task.CompletedTask : scheduler.Until(stoppingToken).RunAsync(routine);
    }

    private async Task<PassResult> ConvertAsync(Failures failures, CancellationToken stopping)
    {
        using var job = scheduler.Begin(Subject, JobPriority.Low);
        (job.RateLimit, job.Progress) = (StatesPerSecond, () => $"{Amounts.Of(_converted, "state")} converted");
        for (var logAt = TimeSpan.Zero; store.Files!.IsConverted != true; )
        {
            var states = store.Files.ConvertPiece();
            failures.Forget(Subject);
            _converted += states;
            if (states > 0 && job.Elapsed >= logAt)
            {
                LogProgress(_logger, _converted);
                logAt = job.Elapsed + LogInterval;
            }
            await job.RestAsync(states, stopping);
        }
        if (_converted > 0)
            LogEnd(_logger, _converted);
        return new PassResult.Done();
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "The conversion of the store is running: {States} grain states so far.")]
    private static partial void LogProgress(ILogger logger, long states);

    [LoggerMessage(Level = LogLevel.Information, Message = "The conversion of the store has finished, after {States} grain states.")]
    private static partial void LogEnd(ILogger logger, long states);

    [LoggerMessage(Message = "The conversion of the store has failed, and is retried each second. {Problem}")]
    private static partial void LogFailure(ILogger logger, LogLevel level, string problem);
}
