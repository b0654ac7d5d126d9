using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;

namespace Actors.Protocol.Node.Backups;

/// <summary>Where a chain of backups stands after a cut: all that the next <see cref="Increment"/> must know of it. A chain is a full
/// backup, its <i>base</i>, and the increments that follow.</summary>
/// <param name="Epoch">That of the base.</param>
/// <param name="Generation">That of the cut: see <see cref="StoreGeneration"/>.</param>
/// <param name="Cursors">For each node whose store the chain has seen whole, its note at the last cut of which it was a source. No other
/// node can be a source: it may hold votes that no note tells of.</param>
/// <param name="Open">See <see cref="OpenRegisters"/>; null if they are too many.</param>
/// <param name="IsProvisional">Whether the base was still being read, so that its open registers are missing.</param>
internal sealed record ChainPosition(
    long Epoch,
    long Generation,
    IReadOnlyDictionary<string, NoteCursor> Cursors,
    IReadOnlyList<string>? Open,
    bool IsProvisional
)
{
    /// <summary>Why no increment can follow; null if one can.</summary>
    /// <param name="layout">The present layout.</param>
    /// <param name="sources">The nodes that have all notes since their cursors.</param>
    /// <param name="generation">The latest generation of these.</param>
    public string? Refusal(ClusterLayout layout, IReadOnlyCollection<string> sources, long generation) =>
        layout.Epoch != Epoch ? "The nodes, zones or format of the cluster have changed."
        : !layout.Covers(sources) ? "Too few of the nodes that answer have a complete change log since the last backup."
        : (Open is null || IsProvisional) && Cursors.Keys.Except(sources).FirstOrDefault() is { } missing
            ? $"{missing} is missing, and it is not known which values only that node holds."
        // The earlier life of a purged log would come back, and its decisions would settle the open slots of the next.
        : generation < Generation ? "The only nodes that have applied the last purge are missing."
        : null;

    /// <summary>The same, once the base is whole. A node that has dropped out of the base leaves the chain. If it is not known which
    /// values came from that node alone, the chain ends.</summary>
    public ChainPosition With(ChainPosition whole)
    {
        if (!IsProvisional)
            return this;
        var cursors = Cursors.Where(cursor => whole.Cursors.ContainsKey(cursor.Key)).ToDictionary();
        string[]? open = Open is null || whole.Open is null ? null : [.. Open.Union(whole.Open)];
        if (open is null && cursors.Count < Cursors.Count)
            cursors.Clear();
        return new(Epoch, Generation, cursors, open, IsProvisional: false);
    }

    /// <summary>The position after an increment. A node that was no source keeps its cursor, unless the registers that its return would
    /// change are too many.</summary>
    public ChainPosition After(IReadOnlyDictionary<string, NoteCursor> sources, long generation, OpenRegisters open)
    {
        var keys = Open is null ? null : open.Keys;
        var cursors = Cursors
            .Where(cursor => keys is not null || sources.ContainsKey(cursor.Key))
            .ToDictionary(cursor => cursor.Key, cursor => sources.GetValueOrDefault(cursor.Key, cursor.Value));
        return new(Epoch, generation, cursors, keys, IsProvisional);
    }
}
