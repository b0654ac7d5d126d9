using System.Collections.Immutable;

namespace Actors.Protocol.Log;

/// <summary>What the failed calls of a process may still do to a log, and what its later entries therefore wait for. It outlasts the
/// <see cref="LogReplica"/> that has sent them.</summary>
/// <param name="Floor">The highest slot that a failed entry may have won. Later entries wait until all slots below are decided.</param>
/// <param name="Forwarded">Failed entries that another writer may append at any time. Later entries wait until these are decided.</param>
internal sealed record FailedEntries(long Floor, ImmutableList<LogEntry> Forwarded)
{
    /// <summary>The size that the entries take in slots, in bytes.</summary>
    public long Size { get; private init; } = Forwarded.Sum(SlotBatch.SizeOf);

    public FailedEntries With(FailedEntries more) =>
        this with
        {
            Floor = Math.Max(Floor, more.Floor),
            Forwarded = Forwarded.AddRange(more.Forwarded),
            Size = Size + more.Size,
        };

    /// <summary>What is left once all slots below <paramref name="next"/> are decided, and hold these entries; null for none.</summary>
    public FailedEntries? After(long next, IEnumerable<AppliedEntry> applied)
    {
        var ids = applied.Select(each => each.Entry.Id.Value).ToHashSet();
        var left = Forwarded.RemoveAll(entry => ids.Contains(entry.Id.Value));
        return left.IsEmpty && next >= Floor ? null
            : left == Forwarded ? this
            : new(Floor, left);
    }
}
