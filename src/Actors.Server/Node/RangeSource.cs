using Actors.Protocol.Node;
using Actors.Protocol.Node.Listing;
using Actors.Runtime;
using Actors.Server.Background;
using Actors.Storage.RocksDb.Pacing;

namespace Actors.Server.Node;

/// <summary>Reads pages of lists from this node's store: one at a time, and at a rate that leaves the disk and the cores to the
/// callers.</summary>
/// <param name="bytesPerSecond">How much all lists together may read.</param>
internal sealed class RangeSource(Func<int> bytesPerSecond, Scheduler scheduler)
{
    private readonly RequestThrottle _pages = new(scheduler.Begin("lists", JobPriority.Urgent), bytesPerSecond);

    /// <summary>Reads a page.</summary>
    /// <param name="node">Has the store.</param>
    /// <param name="request">What to read.</param>
    /// <param name="epoch">The epoch of the node that merges the pages.</param>
    /// <param name="layout">The fingerprint of its layout.</param>
    /// <exception cref="NotVotingException">What the store has does not count.</exception>
    /// <exception cref="OtherConfigurationException">This node has another layout.</exception>
    /// <exception cref="StoreException">The store cannot be read.</exception>
    public async Task<NodeRange> ReadAsync(PaxosNode node, RangeRequest request, long epoch, long layout)
    {
        await node.Epochs.ReachAsync(epoch).ConfigureAwait(false);
        var inherits = await RequireVotingAsync(node, epoch, layout).ConfigureAwait(false);
        var range = node.Range(request);
        var page = request.IsLookup
            ? range.Read()
            : await _pages.RunAsync(() => Task.FromResult(range.Read()), CancellationToken.None, () => range.Scanned).ConfigureAwait(false);
        // The votes of a later epoch must not be counted by the quorums of this one.
        await RequireVotingAsync(node, epoch, layout).ConfigureAwait(false);
        return new(page, inherits);
    }

    /// <summary>Returns whether the store has yet to inherit registers.</summary>
    private static async Task<bool> RequireVotingAsync(PaxosNode node, long epoch, long layout)
    {
        var (own, inherits) = (0L, false);
        await node.DoAsync(acceptors =>
            {
                // Reads a store back whose last write has failed, and refuses one that is behind.
                acceptors.Process([], default);
                (own, inherits) = (acceptors.Epoch, !acceptors.Inheritance.IsOver);
            })
            .ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        if (node.NotVotingReason is { } reason)
            throw new NotVotingException(node.Name, reason);
        return own == epoch && node.Layout.Fingerprint == layout
            ? inherits
            : throw new OtherConfigurationException($"Node '{node.Name}' has {node.Layout}, and the list has another configuration.");
    }
}
