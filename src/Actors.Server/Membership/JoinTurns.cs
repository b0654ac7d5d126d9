using Actors.Server.Clustering;

namespace Actors.Server.Membership;

/// <summary>
/// Lets silos that start or stop at the same time join and leave one after the other. Orleans reads the table and then writes its next
/// version. If another silo was faster, it waits for 2 to 6 s before it tries again. So each silo first claims the next version, and waits
/// while another silo writes it.
/// </summary>
/// <remarks>This is a courtesy, not a lock: only the register of the version decides which change wins. A silo that claims a version and
/// then stops delays the others by <see cref="ClaimTimeout"/>. Each claim leaves a small register.</remarks>
internal sealed class JoinTurns(ISiloMembership membership, [OwnClock] TimeProvider time)
{
    /// <summary>How long a silo waits for a version that another silo has claimed.</summary>
    public static readonly TimeSpan ClaimTimeout = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(20);

    /// <summary>Completes when it is this silo's turn to change the table.</summary>
    public async Task TakeAsync(CancellationToken cancellationToken)
    {
        try
        {
            var (next, attempt) = (await NextAsync(cancellationToken), 0);
            while (!await membership.Versions.TryClaimAsync(next, attempt, cancellationToken))
                (next, attempt) = await FindLaterAsync(next, cancellationToken) is { } later ? (later, 0) : (next, attempt + 1);
        }
        catch (ClusteringException)
        {
            // Without a majority there are no turns. Orleans finds that out by itself, and waits for one.
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // A silo in a hurry waits for no turn. Orleans sees the same token.
        }
    }

    /// <summary>Waits until a version is written.</summary>
    /// <returns>The one after the latest; null if the silo that has claimed the version does not write it.</returns>
    private async Task<int?> FindLaterAsync(int claimed, CancellationToken cancellationToken)
    {
        for (var since = time.GetTimestamp(); time.GetElapsedTime(since) < ClaimTimeout; )
        {
            if (await NextAsync(cancellationToken) is var next && next != claimed)
                return next;
            await Task.Delay(Interval, time, cancellationToken);
        }
        return null;
    }

    private async Task<int> NextAsync(CancellationToken cancellationToken) =>
        (await membership.Versions.LatestAsync(cancellationToken)).Version + 1;
}
