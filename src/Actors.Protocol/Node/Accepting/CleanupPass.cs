using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Accepting;

/// <summary>Finds the registers that a store still holds although its node is no longer their acceptor, page by page in the order of the
/// keys.</summary>
/// <remarks>
/// Without clock or thread: wait until all <see cref="Proofs"/> are decided, then have each <see cref="Next"/> step taken
/// (<see cref="StoreCleanup.Take"/>) until there is none. The store has the progress, so after any failure the same calls go on.
/// </remarks>
internal sealed class CleanupPass
{
    private readonly ClusterLayout _layout;
    private readonly int _node;

    private CleanupPass(ClusterLayout layout, int node, IReadOnlyList<RegisterKey> proofs) =>
        (_layout, _node, Proofs) = (layout, node, proofs);

    /// <summary>The registers of the clustering that prove the configuration settled. Until all are decided, an heir may still read this
    /// store as an old acceptor, and would take a deleted register for one on which it has never voted.</summary>
    public IReadOnlyList<RegisterKey> Proofs { get; }

    /// <summary>
    /// The pass of a node in a configuration; null if it has none. A cluster that was never changed has no stale copies, nor has one whose
    /// nodes accept everything. A move to zones is cleaned up once, at its end. A removed node keeps its store as it is, for the operator
    /// to delete.
    /// </summary>
    /// <param name="configuration">The one that the store is in.</param>
    /// <param name="store">The name of the store: see <see cref="StoreIds"/>.</param>
    /// <param name="first">See <see cref="ClusterConfiguration.LayoutOf(string, ClusterLayout)"/>.</param>
    /// <param name="node">The name of its node.</param>
    public static CleanupPass? Of(ClusterConfiguration configuration, string store, ClusterLayout first, string node)
    {
        var layout = configuration.LayoutOf(store, first);
        if (configuration.Members is not { PlannedZones: null } || layout.AcceptorsOfAll is not null || layout.IndexOf(node) < 0)
            return null;
        return new(layout, layout.IndexOf(node), [.. configuration.ProofsOf(configuration.HeirsOf(first)).Select(proof => proof.Key)]);
    }

    /// <summary>How far a store has come in this pass. What it has kept in an earlier epoch may be stale in this one.</summary>
    /// <param name="noted">The record of the store; null if it has none.</param>
    public CleanupRecord ProgressOf(CleanupRecord? noted) =>
        noted?.Epoch == _layout.Epoch ? noted : new(_layout.Epoch, null, IsWhole: false, Deleted: 0, noted?.AwaitsCompaction == true);

    /// <summary>Reads the next page of the store, on any thread; null if the store has finished this pass.</summary>
    /// <exception cref="StoreException">The store cannot be read.</exception>
    public CleanupStep? Next(IRegisterStore store, int bytesMax)
    {
        var noted = CleanupRecord.Of(store.Read);
        var record = ProgressOf(noted);
        if (record.IsWhole)
            return null;
        var page = store.ReadPage(record.After is { } after ? new RegisterKey(after) : null, bytesMax);
        RegisterKey[] stale = [.. page.Registers.Select(row => row.Key).Where(key => !_layout.Keeps(_node, key))];
        var next = record with
        {
            After = page.Upto?.Value,
            IsWhole = page.Upto is null,
            Deleted = record.Deleted + stale.Length,
            AwaitsCompaction = record.AwaitsCompaction || stale.Length > 0,
        };
        return new(stale, next, noted);
    }
}

/// <summary>A part of a cleanup.</summary>
/// <param name="Keys">The registers to delete.</param>
/// <param name="Record">The progress of the store, this part included.</param>
/// <param name="Last">What the store had noted when the part was read; null if nothing.</param>
internal sealed record CleanupStep(IReadOnlyList<RegisterKey> Keys, CleanupRecord Record, CleanupRecord? Last);
