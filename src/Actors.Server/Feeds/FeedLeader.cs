using Actors.GrainState.Versions;
using Actors.Operations;
using Actors.Protocol.Feeds;
using Actors.Server.Background;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Feeds;

/// <summary>Runs a feed for one term. After a failure or an operator's command, it begins again at the stored place.</summary>
internal sealed partial class FeedLeader(
    IServiceProvider services,
    RunningFeeds running,
    FeedNodes nodes,
    FeedReader reader,
    GrainLogs logs,
    SiloRegisters silo,
    ILocalSiloDetails local,
    IClusterManifestProvider manifests,
    [OwnClock] TimeProvider time,
    ILogger<FeedLeader> logger
) : IClusterSingleton
{
    /// <summary>How long one wait for the feed lasts: below Orleans' timeout of a call.</summary>
    public static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250),
        LeaveMax = TimeSpan.FromSeconds(3);

    private readonly FeedLoop _loop = new(nodes, time);
    private readonly Failures _failures = new(time);
    private FeedDefinition _feed = null!;
    private FeedLog _log = null!;
    private volatile FeedRun? _run;
    private bool _isListing;

    public FeedStatus Status
    {
        get
        {
            var (run, failure) = (_run, _failures.Find(_feed.Name));
            var phase =
                _log.Record.IsPaused ? FeedPhase.Paused
                : failure is not null ? FeedPhase.Failing
                : run is null ? FeedPhase.Waiting
                : run.IsListing ? FeedPhase.Listing
                : FeedPhase.Following;
            return (run?.Record ?? _log.Record).ToStatus(_feed.Name, phase) with
            {
                Silo = local.Name,
                LagSeconds = Math.Round(_loop.Lag.TotalSeconds, 3),
                Detail = failure?.Reason ?? FeedDefinition.TooEarly(silo.Registers.Format),
            };
        }
    }

    /// <param name="waited">See <see cref="FeedLoop.PassAsync"/>; null for only the status.</param>
    public async Task<FeedProgress> ReportAsync(TimeSpan? waited)
    {
        if (waited is null)
            return new(Status, HasPassed: false);
        var passed = _loop.PassAsync(waited.Value);
        await passed.WaitAsync(_run is null ? Pause : WaitMax, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        // In this order: the status must have what that round has set aside.
        return new(HasPassed: passed.IsCompleted, Status: Status);
    }

    public async Task ExecuteAsync(Leadership term, CancellationToken lost)
    {
        _feed = services.GetServices<FeedDefinition>().First(feed => FeedDefinition.Prefix + feed.Name == term.Name);
        _log = new(logs, _feed.Name);
        running.Add(_feed.Name, this);
        try
        {
            while (_log.Record.Term <= term.Token)
                await Task.Delay(await TryAsync(term.Token, lost), time, lost);
        }
        finally
        {
            running.Remove(_feed.Name);
        }
    }

    /// <returns>The pause before the next attempt.</returns>
    private async Task<TimeSpan> TryAsync(long term, CancellationToken lost)
    {
        try
        {
            var record = await _log.ReadAsync().WaitAsync(lost);
            if (!record.IsPaused && record.Term <= term && FeedDefinition.TooEarly(silo.Registers.Format) is null)
                await RunAsync(term, lost);
            _failures.Forget(_feed.Name);
            return 2 * Pause;
        }
        catch (FeedChangedException)
        {
            return TimeSpan.Zero;
        }
        catch (Exception exception) when (!lost.IsCancellationRequested)
        {
            var failure = _failures.Add(_feed.Name, exception.Message);
            if (failure.IsNews)
                LogFails(logger, exception, _feed.Name, failure.Reason);
            return Pause * Math.Min(20, Math.Pow(2, failure.Count - 1));
        }
    }

    private async Task RunAsync(long term, CancellationToken lost)
    {
        await using var scope = services.CreateAsyncScope();
        var handler = _feed.Create(scope.ServiceProvider);
        await using var disposal = handler as IAsyncDisposable;
        using var plainDisposal = disposal is null ? handler as IDisposable : null;
        var query = _feed.Resolve(manifests.Current, _log.Record.Place?.Selection);
        var version = await ClaimAsync(term, FeedDefinition.SelectionOf(query), await handler.GetVersionAsync(lost)).WaitAsync(lost);
        var target = new FeedTarget(_feed.Name, handler, _log, version, logger);
        await target.ProbeAsync(lost);
        var run = _run = new(_feed.Name, query, _log, target, nodes, reader, time);
        try
        {
            OnList(run);
            await _loop.RunAsync(run, () => OnRound(run), lost);
        }
        finally
        {
            await LeaveAsync(run, term, lost);
            _run = null;
        }
    }

    /// <summary>Takes the record from its last leader, and returns the first version of this run.</summary>
    private async Task<long> ClaimAsync(long term, FeedSelection selection, long? ofTarget)
    {
        var record = _log.Record;
        // A restore brings an old record back. Then the clock keeps the versions rising, as it does for fencing tokens.
        var version = Math.Max(Math.Max(record.Reserved, ofTarget ?? 0) + 1, time.GetUtcNow().ToUnixTimeMilliseconds() * 1000);
        if (record.Place?.Selection != selection)
            record = new(FeedPlace.Of(selection, version), []);
        else if (ofTarget > record.Reserved || ofTarget < record.Delivered)
            record = record with { Place = record.Place.Listing(version), Delivered = 0 };
        await _log.WriteAsync(record with { Term = term, Reserved = version + FeedRun.VersionsReserved });
        return version;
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
        LogList(logger, _feed.Name, _isListing ? "lists all its states" : "has listed its states, and follows their changes");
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
