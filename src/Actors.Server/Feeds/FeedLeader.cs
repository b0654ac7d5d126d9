using Actors.GrainState.Versions;
using Actors.Protocol.Feeds;
using Actors.Server.Background;
using Actors.Server.Timelines;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Actors.Server.Feeds;

/// <summary>Runs a feed for one term. After a failure or an operator's command, it begins again at the stored place.</summary>
internal sealed partial class FeedLeader(
    IServiceProvider services,
    RunningFeeds running,
    FeedNodes nodes,
    FeedReader reader,
    GrainLogs logs,
    ILocalSiloDetails local,
    FeedSelections selections,
    ClusterTimeline timelines,
    IOptions<DisposableCluster> disposable,
    IOptionsMonitor<StateFeedOptions> options,
    [OwnClock] TimeProvider time,
    ILogger<FeedLeader> logger
) : IClusterSingleton
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250),
        LeaveMax = TimeSpan.FromSeconds(3);

    private readonly FeedLoop _loop = new(nodes, time);
    private readonly Failures _failures = new(time);
    private FeedDefinition _feed = null!;
    private FeedLog _log = null!;
    private volatile FeedRun? _run;
    private volatile HandlerCalls? _calls;
    private volatile FeedDelivery? _delivery;
    private volatile UnmatchedSelection? _unmatched;
    private bool _isListing,
        _isForeign,
        _hasWritten;

    public async Task ExecuteAsync(Leadership term, CancellationToken lost)
    {
        _feed = services.GetServices<FeedDefinition>().First(feed => FeedDefinition.Prefix + feed.Name == term.Name);
        _log = new(logs, _feed.Name);
        running.Add(_feed.Name, this);
        try
        {
            while (_log.Record.Term <= term.Token && await TryAsync(term.Token, lost) is { } pause)
                await Task.Delay(pause, time, lost);
        }
        finally
        {
            running.Remove(_feed.Name);
        }
    }

    /// <returns>The pause before the next attempt; null to leave the feed to another silo.</returns>
    private async Task<TimeSpan?> TryAsync(long term, CancellationToken lost)
    {
        try
        {
            var record = await _log.ReadAsync().WaitAsync(lost);
            if (!record.IsPaused && record.Term <= term)
            {
                if (await CompareAsync(lost) is not { Yields: false, Query: var query })
                    return null;
                await RequireMatchAsync(query, lost);
                await RunAsync(term, query, lost);
            }
            _failures.Forget(_feed.Name);
            return 2 * Pause;
        }
        catch (FeedChangedException)
        {
            return TimeSpan.Zero;
        }
        catch (Exception exception) when (!lost.IsCancellationRequested)
        {
            _isForeign = exception is ForeignTargetException;
            var failure = _failures.Add(_feed.Name, exception.Message);
            if (failure.IsNews)
                LogFails(logger, exception, _feed.Name, failure.Reason);
            return Pause * Math.Min(20, Math.Pow(2, failure.Count - 1));
        }
    }

    private Task<SelectionView> CompareAsync(CancellationToken lost) => selections.CompareAsync(_feed, _log.Record.Place?.Selection, lost);

    /// <summary>A new selection without any match would only empty the target. A new feed may just be ahead of its class.</summary>
    private async Task RequireMatchAsync(StateQuery query, CancellationToken lost)
    {
        var (unmatched, stored) = (_unmatched = await selections.FindUnmatchedAsync(query, lost), _log.Record.Place?.Selection);
        if (unmatched is not null && stored != FeedDefinition.SelectionOf(query) && (unmatched.IsTypo || stored is not null))
            throw new InvalidOperationException($"{unmatched.Detail} The feed leaves its target unchanged.");
    }

    private async Task RunAsync(long term, StateQuery query, CancellationToken lost)
    {
        await using var scope = services.CreateAsyncScope();
        var handler = _feed.Create(scope.ServiceProvider);
        await using var disposal = handler as IAsyncDisposable;
        using var plainDisposal = disposal is null ? handler as IDisposable : null;
        using var calls = _calls = new(handler, _log, options.Get(_feed.Name).HandlerTimeout, time, lost);
        var target = await ClaimAsync(term, FeedDefinition.SelectionOf(query), calls, lost);
        // A handler upgrades only a target that it has written, and may then need a list.
        if (calls.Mark?.Upgrade is not null && !await target.IsIntactAsync())
            return;
        var end = new ListEnd(target, _delivery!, () => CompareAsync(lost));
        var run = _run = new(_feed.Name, query, _log, target, _delivery!, end, nodes, reader, time);
        try
        {
            OnList(run);
            await _loop.RunAsync(run, CheckAsync, () => OnRound(run), lost);
        }
        finally
        {
            await LeaveAsync(run, term, lost);
            _run = null;
        }

        async Task CheckAsync()
        {
            await target.RequireIntactAsync();
            if ((await CompareAsync(lost)).Yields)
                throw new FeedChangedException();
            await RequireMatchAsync(query, lost);
        }
    }

    /// <summary>Takes the record from its last leader, and then the target.</summary>
    private async Task<FeedTarget> ClaimAsync(long term, FeedSelection selection, HandlerCalls calls, CancellationToken lost)
    {
        var (ofTarget, before) = (await calls.GetVersionAsync(), _log.Record);
        var timeline = calls.Mark is null ? null : await timelines.ReadAsync(lost);
        var (owner, lists) = timeline is null
            ? default
            : new TargetClaim(timeline, disposable.Value.Kind, before, _hasWritten, options.Get(_feed.Name).AdoptsTarget).Decide(
                calls.Mark!
            );
        if (before.Place?.Selection != selection)
            _delivery = null;
        lists |= before.Adopts;
        lists |= _delivery is null && before.Place?.Placement.EndsWith(FeedRecord.Unfinished, StringComparison.Ordinal) == true;
        // A restore brings an old record back. Then the clock keeps the versions rising, as it does for fencing tokens.
        var floor = Math.Max((calls.Mark?.Version ?? 0) + 1, time.GetUtcNow().ToUnixTimeMilliseconds() * 1000);
        var (record, version) = before.Claim(term, selection, ofTarget, floor, lists);
        await _log.WriteAsync(record).WaitAsync(lost);
        _delivery ??= new(_feed.Name, new(record.Aside), time, logger);
        var target = new FeedTarget(_feed.Name, calls, _log, version, owner);
        await target.SendAsync([]);
        _hasWritten = true;
        if (timeline is not null || record.Adopts)
            await _log.WriteAsync(record with { Timeline = timeline?.Id, Adopts = false, Delivered = version }).WaitAsync(lost);
        return target;
    }

    /// <summary>Stores how far the run has come. If its last batch may have overwritten the next leader's, that one repeats it.</summary>
    private async Task LeaveAsync(FeedRun run, long term, CancellationToken lost)
    {
        var leaving = StoreAndReopenAsync();
        await leaving.WaitAsync(lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await leaving.WaitAsync(LeaveMax, time, CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        async Task StoreAndReopenAsync()
        {
            await run.StoreAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (run.Unconfirmed is [_, ..] late)
                await new FeedLog(logs, _feed.Name)
                    .ChangeAsync(
                        record => record.Term > term ? record with { Place = record.Place!.Reopen(late) } : record,
                        CancellationToken.None
                    )
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private void OnRound(FeedRun run)
    {
        _failures.Forget(_feed.Name);
        OnList(run);
    }

    private void OnList(FeedRun run)
    {
        if (_isListing == run.IsListing)
            return;
        _isListing = run.IsListing;
        LogList(
            logger,
            _feed.Name,
            _isListing ? "starts a backfill of all its states" : "has finished its backfill, and follows the changes"
        );
        if (!_isListing && run.Nameless > 0)
            LogNameless(logger, _feed.Name, run.Nameless);
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Feed '{Feed}' {Step}.")]
    private static partial void LogList(ILogger logger, string feed, string step);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Feed '{Feed}' has failed, and retries: {Reason}")]
    private static partial void LogFails(ILogger logger, Exception exception, string feed, string reason);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Feed '{Feed}' may lack up to {Count} states. Release 0.4 stored only a hash of their long names. Each arrives when its "
            + "grain next writes it."
    )]
    private static partial void LogNameless(ILogger logger, string feed, long count);
}
