namespace Actors.Server.Scrubbing;

/// <summary>Another node, as a scrub sees it.</summary>
/// <param name="IsWhole">Whether the node votes, and has inherited everything.</param>
/// <param name="ClaimsTurn">Its <see cref="ScrubTurn.IsClaimed"/>.</param>
internal sealed record ScrubPeer(string Name, bool IsWhole, bool ClaimsTurn);

/// <summary>Lets a node scrub only while all other nodes vote and none of them scrubs, because a scrub may close a store.</summary>
/// <remarks>A node claims the turn before it asks the others. So of two nodes that begin together, at least one sees the other's claim,
/// and backs off. A claim ends with its process, and needs no stored state.</remarks>
internal sealed class ScrubTurn(Func<CancellationToken, Task<IReadOnlyList<ScrubPeer>>> askPeers, TimeProvider time)
{
    /// <summary>How long the answers of the other nodes count, and the longest back-off for each of them.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private volatile bool _isClaimed;
    private long? _confirmedAt;

    public bool IsClaimed => _isClaimed;

    /// <summary>Why the scrub waits; null if it does not.</summary>
    public string? WaitsBecause { get; private set; }

    /// <inheritdoc cref="Storage.RocksDb.ScrubPermit"/>
    public async Task WaitAsync(bool closesStore, CancellationToken cancellationToken)
    {
        if (!closesStore && _confirmedAt is { } at && time.GetElapsedTime(at) < Interval)
            return;
        while (true)
        {
            cancellationToken.ThrowIfCancellationRequested();
            _isClaimed = true;
            var peers = await askPeers(cancellationToken);
            cancellationToken.ThrowIfCancellationRequested();
            if ((WaitsBecause = FindObstacle(peers)) is null)
                break;
            Release();
            await Task.Delay(Interval * peers.Count * (1 + Random.Shared.NextDouble()) / 2, time, cancellationToken);
        }
        _confirmedAt = time.GetTimestamp();
    }

    public void Release() => (_isClaimed, _confirmedAt) = (false, null);

    private string? FindObstacle(IReadOnlyList<ScrubPeer> peers) =>
        peers.FirstOrDefault(peer => !peer.IsWhole) is { } absent ? $"The scrub pauses while {absent.Name} does not vote or inherits."
        : _confirmedAt is null && peers.FirstOrDefault(peer => peer.ClaimsTurn) is { } busy ? $"The scrub waits while {busy.Name} scrubs."
        : null;
}
