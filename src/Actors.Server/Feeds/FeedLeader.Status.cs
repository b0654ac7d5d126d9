using Actors.Infrastructure;
using Actors.Operations;

namespace Actors.Server.Feeds;

// What a leader tells operators and the callers that wait.
internal sealed partial class FeedLeader
{
    /// <summary>How long one wait for the feed lasts: below Orleans' timeout of a call.</summary>
    public static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(10);

    public FeedStatus Status
    {
        get
        {
            var (run, failure, aside) = (_run, Failure, _delivery?.Aside);
            var phase =
                _log.Record.IsPaused ? FeedPhase.Paused
                : failure is not null ? FeedPhase.Failing
                : run is null ? FeedPhase.Waiting
                : run.IsListing ? FeedPhase.Listing
                : FeedPhase.Following;
            var record = run?.Record ?? _log.Record with { Aside = aside?.Named ?? _log.Record.Aside };
            return record.ToStatus(_feed.Name, phase) with
            {
                Silo = local.Name,
                LagSeconds = Math.Round(Math.Max(_loop.Lag.TotalSeconds, _delivery?.Failing?.TotalSeconds ?? 0), 3),
                SetAsideCount = aside?.Count ?? 0,
                Detail = failure ?? _unmatched?.Detail ?? Postponement,
            };
        }
    }

    private string? Failure =>
        _calls is { IsStuck: true }
            ? "A call of the handler was cancelled, and has not returned. If it ignores its token, restart its silo."
        : _failures.Find(_feed.Name) is { } failure ? failure.Reason
        : _delivery?.Failing is not null ? "The handler throws for every state tried."
        : _run?.RemovalFailure;

    private string? Postponement =>
        _delivery is { Aside.OwesRemoval: true }
            ? "The last backfill has removed no rows. The feed backfills again once all silos select the same states, and at most "
                + $"{AsideStates.NamedMax:N0} are dead-lettered."
            : null;

    public IEnumerable<Finding> FindProblems()
    {
        var (name, status) = (_feed.Name, Status);
        if (_isForeign && _failures.Find(name) is { } foreign)
            return
            [
                new(
                    ProblemNames.FeedForeign,
                    name,
                    foreign.Reason,
                    "Give the feed a target of its own. Or replace all data in the target with this cluster's states, as "
                        + $"StateFeedOptions.AdoptsTarget does at each start: actors feed adopt {name}"
                ),
            ];
        List<Finding> found = [.. FeedProblems.Of(status)];
        if (_run?.RemovalFailure is { } removal)
            found.Add(new(ProblemNames.FeedBehind, name, removal, FeedProblems.FixCause));
        if (_unmatched is { } unmatched)
            found.Add(new(ProblemNames.FeedUnmatched, name, unmatched.Detail, "Correct the feed's selection, or deploy the grain class."));
        if (_calls?.Mark?.Upgrade is { } upgrade)
            found.Add(new(ProblemNames.FeedTargetOutdated, name, "The feed continues, but cannot upgrade its target.", upgrade));
        return found.DistinctBy(problem => problem.Kind);
    }

    /// <param name="waited">See <see cref="FeedLoop.PassAsync"/>; null for only the status.</param>
    /// <param name="grain">The only grain whose states the status names; null for any.</param>
    public async Task<FeedProgress> ReportAsync(TimeSpan? waited, string? grain)
    {
        if (waited is null)
            return new(Status, HasPassed: false);
        var passed = _loop.PassAsync(waited.Value);
        await passed.WaitAsync(_run is null ? Pause : WaitMax, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        // In this order: the status must have what that round has set aside.
        return passed.IsCompleted && _delivery?.Aside is { HasForgotten: false } aside && _run?.Owes(grain) != true
            ? new(grain is null ? Status : Status with { SetAside = aside.Of(grain) }, HasPassed: true) { OwesRemoval = aside.OwesRemoval }
            : new(Status, HasPassed: false);
    }
}
