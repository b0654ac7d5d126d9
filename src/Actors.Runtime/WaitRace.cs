using Actors.Protocol;
using Actors.Protocol.Register;

namespace Actors.Runtime;

/// <summary>Waits for a winner here and at another node at the same time, because that node may learn of the decision sooner. The first to
/// end provides the winner.</summary>
internal static class WaitRace
{
    private static readonly TimeSpan PauseMax = TimeSpan.FromSeconds(1);

    /// <param name="own">Waits here until there is a winner.</param>
    /// <param name="elsewhere">Asks another node: returns the winner, or null after some seconds without one. Called repeatedly, and may
    /// ask a different node each time.</param>
    /// <param name="pauseAfterLoss">The pause after another node has failed to answer. It doubles while the failures last.</param>
    /// <param name="time">The clock.</param>
    /// <param name="cancellationToken">Ends both waits.</param>
    public static async Task<Proposal> RunAsync(
        Func<CancellationToken, Task<Proposal>> own,
        Func<CancellationToken, Task<Proposal?>> elsewhere,
        TimeSpan pauseAfterLoss,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var (here, pauses) = (own(ended.Token), new Backoff(pauseAfterLoss, PauseMax));
        try
        {
            // A cancellation may end the other wait first, and run this loop before it reaches the wait here.
            while (!ended.IsCancellationRequested)
            {
                var there = elsewhere(ended.Token);
                if (await Task.WhenAny((Task)here, there).ConfigureAwait(false) == here)
                    break;
                if (there.IsCompletedSuccessfully && there.Result is { } winner)
                    return winner;
                if (there.IsCompletedSuccessfully)
                    pauses.Reset();
                // A node that is gone fails at once. Without a pause, this would be a tight loop.
                else if (await Task.WhenAny(here, Task.Delay(pauses.Next(), time, ended.Token)).ConfigureAwait(false) == here)
                    break;
            }
            return await here.ConfigureAwait(false);
        }
        finally
        {
            await ended.CancelAsync().ConfigureAwait(false);
        }
    }
}
