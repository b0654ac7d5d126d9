using Actors.GrainState.Versions;
using Actors.Log;
using Actors.Operations;
using Actors.Protocol.Register;
using Actors.Protocol.Reminders;
using Actors.Runtime;
using Actors.Server.Background;
using Actors.Server.Declarations;
using Actors.Server.Upgrades;
using Actors.Storage.RocksDb.Pacing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Reminders;

/// <summary>Slows the conversion down. Only tests add it to a silo.</summary>
internal sealed record ConversionPace(double RowsPerSecond);

/// <summary>
/// Comes before the first use of a service's rows: freezes its <see cref="ReminderMachine"/>, proposes each reminder for the first slot of
/// its row, erases the machine, and records the <see cref="ReminderStages"/>. It may stop at any point, and several silos may run it at
/// once. Meanwhile a silo of 0.9 may change rows, each after it has copied that row itself.
/// </summary>
/// <param name="services">Those of the silo.</param>
/// <param name="serviceId">Names the table.</param>
/// <param name="ranges">Finds the rows that have begun.</param>
/// <param name="isOnlyShown">Whether this silo opens the table for an operator. It then changes no log without reminders, because the
/// name may be that of any log.</param>
/// <param name="countEarlier">Returns how many silos have their turns before this one.</param>
internal sealed partial class ReminderConversion(
    IServiceProvider services,
    string serviceId,
    ReminderRanges ranges,
    bool isOnlyShown,
    Func<CancellationToken, Task<int>> countEarlier
) : IDisposable
{
    /// <summary>For each silo before it, a silo waits this long before it helps. So few silos load the machine, and no silo depends on
    /// another one.</summary>
    public static readonly TimeSpan TurnTime = TimeSpan.FromSeconds(30);

    private const string Subject = "conversion of the reminders";
    private const int StepRows = 512;

    private static readonly TimeSpan LookPause = TimeSpan.FromMilliseconds(250),
        RetryPause = TimeSpan.FromSeconds(1),
        LogInterval = TimeSpan.FromSeconds(10);

    private readonly ReminderLogNames _names = ReminderLogNames.OfService(serviceId);
    private readonly GrainLogs _logs = services.GetRequiredService<GrainLogs>();
    private readonly ILogger _logger = services.GetRequiredService<ILogger<ReminderConversion>>();
    private readonly CancellationTokenSource _stopping = new();
    private readonly Lock _lock = new();
    private volatile Task? _run;

    public bool HasEnded => _run is { IsCompletedSuccessfully: true };

    /// <summary>Waits for the end. All callers share one run, which outlives their waits. After a failure, the next call begins
    /// another.</summary>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public Task EndAsync(CancellationToken cancellationToken)
    {
        lock (_lock)
        {
            if (_run is null or { IsFaulted: true })
                (_run = Task.Run(() => RunAsync(_stopping.Token), CancellationToken.None)).Ignore();
            return _run.WaitAsync(cancellationToken);
        }
    }

    public void Dispose() => _stopping.Cancel();

    /// <summary>The text of a grain's id does not tell where a type with a slash ends, but its hash does.</summary>
    private static GrainId IdOf(string grain, uint hash) =>
        GrainId.Parse(grain) is var parsed && parsed.GetUniformHashCode() == hash
            ? parsed
            : GrainTypes.ReadingsOf(grain).FirstOrDefault(id => id.GetUniformHashCode() == hash, parsed);

    private static List<ReminderRow> RowsOf(ReminderState state) =>
        [
            .. from grain in state.Grains
            let id = IdOf(grain.Key, grain.Value.Hash)
            from named in grain.Value.Reminders
            let stored = named.Value
            select new ReminderRow(id, named.Key, new(stored.Schedule.StartAt, stored.Schedule.Period), stored.Version, stored.IsNew),
        ];

    private async Task RunAsync(CancellationToken stopping)
    {
        await Detached.FromCaller();
        if (await HasReachedAsync(ReminderStages.Erased, stopping))
            return;
        var (registers, loggers) = (services.GetRequiredService<IRegisters>(), services.GetRequiredService<ILoggerFactory>());
        // No reminder of this silo ticks meanwhile, so the job does not yield to callers.
        using var job = services.GetRequiredService<Scheduler>().Begin(Subject, JobPriority.Unthrottled);
        var machine = new ReminderMachine(registers, serviceId, loggers);
        List<ReminderRow> rows = [];
        await using (machine)
            if (
                !await HasReachedAsync(ReminderStages.Copied, stopping)
                && (!await machine.HasBegunAsync(stopping) || await AwaitTurnAsync(job, stopping))
            )
                rows = await FreezeAsync(machine, job, stopping);
        if (isOnlyShown && rows is [])
            return;
        await CopyAsync(rows, job, stopping);
        await ReachAsync(ReminderStages.Copied, stopping);
        await machine.EraseAsync(stopping);
        await ReachAsync(ReminderStages.Erased, stopping);
        if (rows is not [])
            LogEnd(_logger, rows.Count);
    }

    /// <returns>False if other silos have copied all reminders.</returns>
    private async Task<bool> AwaitTurnAsync(BackgroundJob job, CancellationToken stopping)
    {
        var logAt = job.Elapsed + LogInterval;
        while (job.Elapsed < await countEarlier(stopping) * TurnTime)
        {
            job.Progress = static () => "waits for another silo";
            if (job.Elapsed >= logAt)
            {
                LogWait(_logger);
                logAt += TurnTime;
            }
            await job.WaitAsync(LookPause, stopping);
            if (await HasReachedAsync(ReminderStages.Copied, stopping))
                return false;
        }
        return true;
    }

    /// <returns>The reminders of the machine; none if it is erased.</returns>
    private async Task<List<ReminderRow>> FreezeAsync(ReminderMachine machine, BackgroundJob job, CancellationToken stopping)
    {
        List<ReminderRow> rows = [];
        job.Progress = static () => "loads the reminders";
        try
        {
            await RetryAsync(job, async () =>
            {
                if (!isOnlyShown || !(await machine.ReadAsync(stopping)).Grains.IsEmpty)
                    rows = RowsOf(await machine.FreezeAsync(stopping));
            });
        }
        catch (LogTrimmedException)
        {
            // Another silo is erasing the machine, or the stages were lost with a majority of the nodes.
            if (!await HasReachedAsync(ReminderStages.Copied, stopping) && !await machine.IsErasedAsync(stopping))
                throw;
        }
        return rows;
    }

    /// <summary>Takes the steps in a random order, so that several silos share the work.</summary>
    private async Task CopyAsync(List<ReminderRow> rows, BackgroundJob job, CancellationToken stopping)
    {
        var steps = rows.GroupBy(row => _names.SectionOf(row.Grain.Type))
            .SelectMany(section => section.OrderBy(row => row.Grain.GetUniformHashCode()).Chunk(StepRows));
        var (done, logAt) = (0, TimeSpan.Zero);
        job.RateLimit = services.GetService<ConversionPace>()?.RowsPerSecond;
        foreach (var step in steps.Shuffle())
        {
            // Silos that start together learn of each other only later.
            if (!await AwaitTurnAsync(job, stopping))
                return;
            job.Progress = () => $"{Amounts.Of(done, "reminder")} of {rows.Count:N0} converted";
            var (missing, goesOn) = (step, true);
            await RetryAsync(job, async () => goesOn = await TryProposeAsync(missing = await FindMissingAsync(step, stopping), stopping));
            if (!goesOn)
                return;
            done += step.Length;
            if (job.Elapsed >= logAt)
            {
                LogProgress(_logger, done, rows.Count);
                logAt = job.Elapsed + LogInterval;
            }
            await job.RestAsync(missing.Length, stopping);
        }
    }

    /// <param name="step">Reminders of one class, in the order of the ring.</param>
    /// <param name="stopping">Ends the read.</param>
    private async Task<ReminderRow[]> FindMissingAsync(ReminderRow[] step, CancellationToken stopping)
    {
        var (begun, part) = (new HashSet<string>(), new RingPart(step[0].Grain.GetUniformHashCode(), step[^1].Grain.GetUniformHashCode()));
        await ranges.ReadAsync(_names.SectionOf(step[0].Grain.Type), [part], (log, _) => begun.Add(log), stopping);
        return Array.FindAll(step, row => !begun.Contains(_names.Of(row.Grain, row.Name)));
    }

    /// <summary>Proposes each reminder for the first slot of its log, which changes no log that has begun.</summary>
    /// <returns>False if all reminders of the machine have been copied before.</returns>
    private async Task<bool> TryProposeAsync(ReminderRow[] rows, CancellationToken stopping)
    {
        while (rows is [var first, ..])
        {
            // In this order. A row is purged only after the copy has ended, and so in a later generation, which refuses these proposals.
            // Otherwise a slow copier would bring back a removed reminder.
            var read = (await _logs.StateOf(_names.Of(first.Grain, first.Name)).FindAsync(0).WaitAsync(stopping)).Life;
            if (await HasReachedAsync(ReminderStages.Copied, stopping))
                return false;
            await _logs.RequireRoomAsync();
            var outcomes = await Task.WhenAll(rows.Select(row => ProposeAsync(row, read))).WaitAsync(stopping);
            rows = [.. rows.Where((_, i) => outcomes[i].IsRefused)];
        }
        return true;

        Task<Outcome> ProposeAsync(ReminderRow row, LogLife read)
        {
            var life = read.Of(_names.Of(row.Grain, row.Name), read.Generation);
            return life.ProposeAsync(life.KeyAt(0), new(ProposalId.New(), StateRecord.Whole(row.Encode())!));
        }
    }

    /// <summary>An outage or a full disk delays a step, so that the machine is loaded only once.</summary>
    private Task RetryAsync(BackgroundJob job, Func<Task> step)
    {
        return job.RetryAsync(step, ShouldRetry, RetryPause, _stopping.Token);

        bool ShouldRetry(Exception exception, TimeSpan elapsed)
        {
            if (exception is RegisterException && job.Error is null)
                LogFailure(_logger, exception.Message);
            return exception is RegisterException;
        }
    }

    private async Task<bool> HasReachedAsync(long stage, CancellationToken stopping) =>
        await _logs.Of(_names.Stages).ReadAsync(stage).WaitAsync(stopping) is not null;

    private Task<Proposal> ReachAsync(long stage, CancellationToken stopping) =>
        _logs
            .Of(_names.Stages)
            .DecideAsync(stage, new(ProposalId.New(), new(ReadOnlyMemory<byte>.Empty, "application/octet-stream")))
            .WaitAsync(stopping);

    [LoggerMessage(Level = LogLevel.Information, Message = "The reminders of this silo wait until another silo has converted them.")]
    private static partial void LogWait(ILogger logger);

    [LoggerMessage(Level = LogLevel.Information, Message = "The conversion of the reminders is running: {Done} of {Reminders} so far.")]
    private static partial void LogProgress(ILogger logger, int done, int reminders);

    [LoggerMessage(Level = LogLevel.Information, Message = "The conversion of the reminders has finished, after {Reminders} reminders.")]
    private static partial void LogEnd(ILogger logger, int reminders);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The conversion of the reminders has failed, and is retried each second. {Problem}")]
    private static partial void LogFailure(ILogger logger, string problem);
}
