using Actors.Protocol.Register;

namespace Actors.Log;

/// <summary>
/// Backoff between appends. A node that has won a slot leaves the next one to the other nodes for a moment; otherwise a node that is always
/// a little slower would lose every slot. It does so only while others append: they won a slot, or an acceptor had accepted their proposal.
/// A slow decision proves nothing, because the machine may be busy.
/// </summary>
internal sealed class AppendBackoff(TimeProvider time, CancellationToken stopping)
{
    private static readonly TimeSpan PauseMin = TimeSpan.FromMilliseconds(1),
        PauseMax = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan ContentionLasts = TimeSpan.FromSeconds(1);

    private long _contendedAt;
    private int _active;

    /// <summary>Whether to propose nothing now.</summary>
    public bool IsActive => Volatile.Read(ref _active) != 0;

    /// <summary>A slot for which this node proposed is decided.</summary>
    /// <param name="won">Whether this node's proposal won.</param>
    /// <param name="isContested">Whether an acceptor had accepted another proposal: see <see cref="Outcome.IsContested"/>.</param>
    /// <param name="took">The time from the proposal to the decision.</param>
    /// <param name="then">Called at the end of a pause, if one begins now.</param>
    public void OnDecided(bool won, bool isContested, TimeSpan took, Action then)
    {
        if (!won || isContested)
            Volatile.Write(ref _contendedAt, time.GetTimestamp());
        if (!won || !OthersAppend || Interlocked.Exchange(ref _active, 1) != 0)
            return;
        _ = PauseAsync(PauseMin + (2 * Random.Shared.NextDouble() * took), then);
    }

    private bool OthersAppend => Volatile.Read(ref _contendedAt) is not 0 and var at && time.GetElapsedTime(at) <= ContentionLasts;

    private async Task PauseAsync(TimeSpan pause, Action then)
    {
        try
        {
            await Task.Delay(pause < PauseMax ? pause : PauseMax, time, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        finally
        {
            Volatile.Write(ref _active, 0);
        }
        then();
    }
}
