using Actors.Operations;
using Actors.Server.Background;
using Actors.Storage.RocksDb.Pacing;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Reminders;

/// <summary>Converts the state machine of the reminders to rows, once the cluster has their format: see <see cref="ReminderStore"/>. One
/// silo copies the reminders, and the others wait for the end.</summary>
internal sealed partial class ReminderConversion(
    WriteOnceReminderTable table,
    Scheduler scheduler,
    JobHost host,
    ILogger<ReminderConversion> logger
) : ServingWork(host, Subject)
{
    private const string Subject = "conversion of the reminders";
    private const int StepMax = 512;

    private static readonly TimeSpan LogInterval = TimeSpan.FromMinutes(1);

    /// <summary>The most reminders in a second; null for no limit. Tests slow the conversion down.</summary>
    internal double? RowsPerSecond { get; set; }

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var failures = new Failures(
            scheduler.Budget.Time,
            failure => LogFailure(failure.IsNews ? LogLevel.Warning : LogLevel.Debug, failure.Reason),
            logger
        );
        var routine = new Routine(Subject, failures, ConvertAsync) { IsDue = (_, _) => table.Store.MayConvert };
        return scheduler.Until(stoppingToken).RunAsync(routine);
    }

    private async Task<PassResult> ConvertAsync(CancellationToken stopping)
    {
        var store = table.Store;
        await store.OpenAsync(stopping);
        if (!await store.IsCopiedAsync(stopping) && (table.Share is not { } share || await share.IsFirstAsync(stopping)))
            await CopyAsync(stopping);
        if (!await store.IsCopiedAsync(stopping))
            return new PassResult.Done();
        if (await store.EraseMachineAsync(stopping) is > 0 and var reminders)
            LogEnd(reminders);
        return new PassResult.Finished();
    }

    private async Task CopyAsync(CancellationToken stopping)
    {
        using var job = scheduler.Begin(Subject, JobPriority.Urgent);
        var logAt = TimeSpan.Zero;
        await table.Store.CopyAllAsync(() => (int)Math.Clamp(RowsPerSecond / 4 ?? StepMax, 1, StepMax), RestAsync, stopping);

        Task RestAsync(int copied, long done, long all)
        {
            (job.RateLimit, job.Progress) = (RowsPerSecond, () => $"{Amounts.Of(done, "reminder")} of {all:N0} converted");
            if (job.Elapsed >= logAt)
            {
                LogProgress(done, all);
                logAt = job.Elapsed + LogInterval;
            }
            return job.RestAsync(copied, stopping);
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "The conversion of the reminders is running: {Done} of {Reminders} so far.")]
    private partial void LogProgress(long done, long reminders);

    [LoggerMessage(Level = LogLevel.Information, Message = "The conversion of the reminders has finished, after {Reminders} reminders.")]
    private partial void LogEnd(int reminders);

    [LoggerMessage(Message = "The conversion of the reminders has failed, and is retried each second. {Problem}")]
    private partial void LogFailure(LogLevel level, string problem);
}
