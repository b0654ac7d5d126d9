using Actors.Server.Background;
using Actors.Server.Node;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Compaction;

/// <summary>Logs the progress, the failures and the end of the conversion of a store of 0.6. The store converts by itself.</summary>
internal sealed partial class ConversionLog(NodeStore store, [OwnClock] TimeProvider time, JobHost host, ILogger<ConversionLog> logger)
    : ServingWork(host, Subject)
{
    private const string Subject = "conversion of the store";

    private static readonly TimeSpan Check = TimeSpan.FromSeconds(5),
        Interval = TimeSpan.FromMinutes(1);

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var failures = new Failures(time, failure => LogFailure(logger, failure.Reason), logger);
        var routine = new Routine(Subject, failures, _ => Task.FromResult(Report()))
        {
            Check = Check,
            Interval = Interval,
            Retry = _ => Interval,
            IsDue = (waited, pause) => store.Files?.Conversion is { } conversion && (conversion.IsOver || waited >= pause),
        };
        return store.Files is null ? Task.CompletedTask : new Runner(time, stoppingToken).RunAsync(routine);
    }

    private PassResult Report()
    {
        switch (store.Files!.Conversion)
        {
            case { IsOver: true, Converted: var converted }:
                if (converted > 0)
                    LogEnd(logger, converted);
                return new PassResult.Finished();
            case { Failure: { } failure }:
                return new PassResult.Failed(failure.Message);
            case { Converted: > 0 and var converted }:
                LogProgress(logger, converted);
                return new PassResult.Done();
            default:
                return new PassResult.Done(Check);
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "The conversion of the store is running: {States} grain states so far.")]
    private static partial void LogProgress(ILogger logger, long states);

    [LoggerMessage(Level = LogLevel.Information, Message = "The conversion of the store has finished, after {States} grain states.")]
    private static partial void LogEnd(ILogger logger, long states);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The conversion of the store has failed, and is retried each second. {Problem}")]
    private static partial void LogFailure(ILogger logger, string problem);
}
