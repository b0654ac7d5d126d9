using Actors.Infrastructure;
using Actors.Operations;
using Actors.Server.Node;

namespace Actors.Server.Feeds;

/// <summary>A leader reports its own feeds, and the nodes those that no silo has.</summary>
internal sealed class FeedProblems(RunningFeeds running, StateFeeds feeds, SiloRegisters silo, [OwnClock] TimeProvider time)
    : IProblemSource
{
    public const string FixCause = "Fix that cause. The feed continues by itself.";

    private const int ReasonsMax = 3,
        SlowSeconds = 30,
        FailingSeconds = 5;

    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromMilliseconds(250);

    private Task _search = Task.CompletedTask;
    private volatile IReadOnlyList<FeedStatus> _orphans = [];

    public async Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken)
    {
        // The search needs a quorum, and the list of problems must not.
        if (silo.Host is { IsRunning: true } && _search.IsCompleted)
            await (_search = SearchAsync())
                .WaitAsync(AnswerTimeout, time, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return [.. running.All.SelectMany(leader => leader.FindProblems()), .. _orphans.SelectMany(Of)];
    }

    internal static IEnumerable<Finding> Of(FeedStatus feed)
    {
        var remedy = feed switch
        {
            { Phase: FeedPhase.Stopped } =>
                $"Start a silo that has the feed. If the feed is gone from the code, run: actors feed remove {feed.Name}",
            { Phase: FeedPhase.Paused } => $"Run: actors feed resume {feed.Name}",
            { Detail: not null, LagSeconds: >= FailingSeconds } => FixCause,
            { LagSeconds: >= SlowSeconds } =>
                $"Find out why the handler is slow or hangs. To cancel its call, which loses no change: actors feed pause {feed.Name}",
            _ => null,
        };
        if (remedy is not null)
            yield return new(
                ProblemNames.FeedBehind,
                feed.Name,
                $"The feed's target gets changes and erasures late. {feed.Hindrance}",
                remedy
            );
        if (feed.SetAside is not [])
            yield return new(
                ProblemNames.FeedRefused,
                feed.Name,
                $"The feed has dead-lettered {Amounts.Of(feed.SetAsideCount, "state")}: "
                    + $"{string.Join("; ", feed.SetAside.Select(state => state.Reason).Distinct().Take(ReasonsMax))}.",
                "'actors feed list' names them, and the silo's log has the errors. Fix the handler or the states; the feed retries them."
            );
    }

    private async Task SearchAsync()
    {
        try
        {
            _orphans = await feeds.ListOrphansAsync(CancellationToken.None);
        }
        catch (Exception)
        {
            // Other problems tell why the cluster does not answer.
        }
    }
}
