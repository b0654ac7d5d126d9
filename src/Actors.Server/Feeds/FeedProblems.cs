using Actors.Infrastructure;
using Actors.Operations;
using Actors.Server.Node;

namespace Actors.Server.Feeds;

/// <summary>A leader reports its own feeds, and the nodes those that no silo has.</summary>
internal sealed class FeedProblems(RunningFeeds running, StateFeeds feeds, SiloRegisters silo, [OwnClock] TimeProvider time)
    : IProblemSource
{
    private const int SlowSeconds = 30,
        FailingSeconds = 5;

    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(250);

    private Task _search = Task.CompletedTask;
    private volatile IReadOnlyList<FeedStatus> _orphans = [];

    public async Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken)
    {
        // The search needs a quorum, and the list of problems must not.
        if (silo.Host is { IsRunning: true } && _search.IsCompleted)
            await (_search = SearchAsync())
                .WaitAsync(Patience, time, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return [.. running.All.Concat(_orphans).SelectMany(Of)];
    }

    internal static IEnumerable<Finding> Of(FeedStatus feed)
    {
        var remedy = feed switch
        {
            { Phase: FeedPhase.Stopped } => $"Start a silo that has it. If it is gone from the code, run 'actors feed remove {feed.Name}'.",
            { Phase: FeedPhase.Paused } => $"Run 'actors feed resume {feed.Name}'.",
            { Detail: not null, LagSeconds: >= FailingSeconds } => "Fix that cause. The feed continues by itself.",
            { LagSeconds: >= SlowSeconds } => "Find out why its handler is slow or hangs. No change is lost meanwhile.",
            _ => null,
        };
        if (remedy is not null)
            yield return new(ProblemNames.FeedBehind, feed.Name, $"Its target gets changes and erasures late. {feed.Hindrance}", remedy);
        if (feed.SetAside is [var first, ..])
            yield return new(
                ProblemNames.FeedRefused,
                feed.Name,
                $"It has set aside {Amounts.Of(feed.SetAside.Count, "state")}: {first.Reason}.",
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
