using Actors.Infrastructure;
using Actors.Log.Locks;
using Actors.Protocol.Scheduling;
using Actors.Runtime;
using Actors.Server.Background;
using Actors.Server.Scheduling;
using Actors.Server.Sharing;
using Actors.Server.Timelines;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Scheduling;

/// <summary>The part of this process in all schedules of its application: tells the others what is due by its clock, and makes
/// attempts.</summary>
internal sealed partial class ScheduleService(
    IEnumerable<AddedJob> jobs,
    ScheduleStore store,
    IServiceProvider services,
    IOptionsMonitor<ScheduleOptions> options,
    DrillGate drill,
    JobHost host,
    ILoggerFactory loggers
) : ServingWork(host, "schedules")
{
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromSeconds(1);

    private readonly ILogger _logger = new SafeLogger(loggers.CreateLogger<ScheduleService>());

    /// <summary>Null in a client.</summary>
    private readonly KnownSilos? _silos = services.GetService<KnownSilos>();

    private NodeTime NodeTime => field ??= ActivatorUtilities.CreateInstance<NodeTime>(services);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await drill.PassAsync(stoppingToken);
        store.Serve();
        _silos?.Follow(_ => store.Wake());
        await Task.WhenAll(jobs.Select(job => RunAsync(job, stoppingToken)));
    }

    private async Task RunAsync(AddedJob job, CancellationToken stopping)
    {
        var open = new Dictionary<TimeSpan, Task>();
        await RestartingLoop.RunAsync(() => FollowAsync(job, open, stopping), _logger.RestartsOf($"schedule {job.Name}"), stopping);
        await Task.WhenAll(open.Values);
    }

    private async Task FollowAsync(AddedJob job, Dictionary<TimeSpan, Task> open, CancellationToken stopping)
    {
        var (value, failed) = (options.Get(job.Name), new LogThrottle(store.Time));
        var calendar = new CronCalendar(value.Expression, value.TimeZone);
        var node = new ScheduleNode(job.Name, store.Nodes.Own, calendar, value.Missed, value.MayOverlap);
        var logger = new SafeLogger(loggers.CreateLogger<Attempts>());
        var attempts = new Attempts(
            job.Name,
            () => SilosOf(job, value).ForAttempts(),
            new JobCalls(job, Host, services, logger),
            store,
            logger
        );
        long? outvotedAt = null;
        while (!stopping.IsCancellationRequested)
        {
            try
            {
                var changed = store.ChangedAsync();
                var seen = await store.FindAsync(job.Name, stopping);
                SeeThrough(seen, open, planned => attempts.SeeThroughAsync(planned, stopping));
                var lookedAt = store.Time.GetTimestamp();
                var (now, all, up, oneSuffices) = await FindClocksAsync(SilosOf(job, value), node.IsInForce(seen), stopping);
                if (node.Tell(seen, now, all, up, oneSuffices) is { } news)
                {
                    if (await store.AskAsync(news, stopping))
                        continue;
                    if (news.Knows is { } knows && seen?.Known.GetValueOrDefault(news.Node)?.Calendar == knows.Calendar)
                        LogNoTime(_logger, job.Name, Schedule.Agreement.TotalMinutes, Times.ToUtc(now));
                }
                var tooFew = node.CountTooFew(seen, all);
                outvotedAt = tooFew is null ? null : outvotedAt ?? store.Time.GetTimestamp();
                // A rolling upgrade takes some time.
                if (outvotedAt is { } since && store.Time.GetElapsedTime(since) > Schedule.Agreement)
                {
                    LogOutvoted(_logger, job.Name, calendar.Id, tooFew!.Value, all.Count);
                    outvotedAt = null;
                }
                var delay = node.NextAfter(seen, now) - now is { } left && left < ScheduleStore.LookAgain ? left : ScheduleStore.LookAgain;
                await store.Time.PauseUntilAsync(store.Time.After(lookedAt, delay), changed, stopping);
            }
            catch (RegisterException)
            {
                // No quorum answers. When one does, something else may be due.
                await Task.Delay(PauseAfterFailure, store.Time, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
            catch (Exception exception) when (!stopping.IsCancellationRequested)
            {
                // Whatever it is, this node must go on, or too few clocks may count.
                if (failed.IsDue(exception.Message))
                    LogCannotTell(_logger, exception, job.Name, exception.Message);
                await Task.Delay(PauseAfterFailure, store.Time, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
            catch (Exception)
            {
                // This node stops.
            }
        }
    }

    private ScheduleSilos SilosOf(AddedJob job, ScheduleOptions own) =>
        new(
            _silos?.Current ?? new([], IsComplete: false),
            services.GetRequiredService<IOptions<ClusterOptions>>().Value.ServiceId,
            job.Name,
            own
        );

    /// <summary>The time by which this silo reports, the silos whose reports count, those of them that are up, and whether one
    /// report suffices.</summary>
    private async Task<(TimeSpan Now, IReadOnlyList<string> All, IReadOnlyList<string> Up, bool OneSuffices)> FindClocksAsync(
        ScheduleSilos silos,
        bool isInForce,
        CancellationToken stopping
    )
    {
        if (!silos.CountsHolders)
            return (store.Now, store.Nodes.All, store.Nodes.Up, false);
        var (holders, oneSuffices) = silos.HoldersFor(services.GetRequiredService<ILocalSiloDetails>().SiloAddress, isInForce);
        return (await NodeTime.NowAsync(stopping), holders, holders, oneSuffices);
    }

    private static void SeeThrough(Schedule? seen, Dictionary<TimeSpan, Task> open, Func<TimeSpan, Task> begin)
    {
        foreach (var (planned, _) in open.Where(each => each.Value.IsCompleted).ToList())
            open.Remove(planned);
        foreach (var occurrence in seen?.Occurrences ?? [])
            if (occurrence.IsOpen() && !open.ContainsKey(occurrence.Planned))
                open[occurrence.Planned] = begin(occurrence.Planned);
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Schedule '{Schedule}' has not begun: the clocks of too few nodes agree within {Minutes} minutes. This one shows "
            + "{Now:u}. Set the clocks."
    )]
    private static partial void LogNoTime(ILogger logger, string schedule, double minutes, DateTime now);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Schedule '{Schedule}' does not run by '{Calendar}': {Count} of {Nodes} silos have this one, and more than half must. "
            + "Give the schedule the same expression and time zone everywhere."
    )]
    private static partial void LogOutvoted(ILogger logger, string schedule, string calendar, int count, int nodes);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Schedule '{Schedule}': this node cannot tell the others what is due, and tries again: {Problem}"
    )]
    private static partial void LogCannotTell(ILogger logger, Exception exception, string schedule, string problem);
}
