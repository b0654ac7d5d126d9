using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Feeds;

/// <summary>Selects the logs of states by the percent-encoded parts of their names. Any hashed name may be of such a state.</summary>
/// <param name="Storage">Null for any storage.</param>
/// <param name="State">Null for any name of a state.</param>
/// <param name="Prefix">What the id of the grain begins with.</param>
internal sealed record FeedSelection(string? Storage, string? State, string Prefix)
{
    public bool MayHave(ReadOnlySpan<char> log)
    {
        Span<Range> parts = stackalloc Range[5];
        return log.StartsWith(GrainLogKinds.States)
            && !log.StartsWith(GrainLogKinds.Reminders)
            && log.Split(parts, '/') switch
            {
                3 => log.StartsWith(GrainLogKinds.States + GrainLogKinds.Hashed),
                4 => (Storage is null || log[parts[1]].SequenceEqual(Storage))
                    && (State is null || log[parts[2]].SequenceEqual(State))
                    && log[parts[3]].StartsWith(Prefix),
                _ => false,
            };
    }
}

/// <summary>Asks the stores which states of a feed have changed.</summary>
/// <param name="Reader">The name of the feed among the readers of notes.</param>
/// <param name="Selection">The states of the feed.</param>
/// <param name="Stored">The cursors of the stored place. The next leader begins there, so the stores keep all later notes.</param>
/// <param name="After">The cursors after which to read.</param>
/// <param name="Gaps">The nodes of <see cref="FeedPlace.Gaps"/>.</param>
internal sealed record FeedRequest(
    string Reader,
    FeedSelection Selection,
    IReadOnlyDictionary<string, NoteCursor> Stored,
    IReadOnlyDictionary<string, NoteCursor> After,
    IReadOnlyList<string> Gaps
)
{
    private const int PageBytesMax = 2 * 1024 * 1024,
        UnstoredBytesMax = 4 * 1024 * 1024;

    /// <summary>The first half of a store's answer, on the thread of its acceptors: how far its notes reach.</summary>
    /// <param name="node">The node of the store.</param>
    /// <param name="notes">Those of the store.</param>
    /// <param name="stamp">A new random id.</param>
    public StoreNotes Begin(string node, ChangeNotes notes, Guid stamp) =>
        Stored.TryGetValue(node, out var stored) && notes.Advance(Reader, stored)
            ? new([], notes.Durable, WantsPlace: notes.LastPurge > stored.Number || notes.Durable.Bytes - stored.Bytes > UnstoredBytesMax)
            : new([], notes.Bookmark(Reader, stamp), IsNew: true);

    /// <summary>The second half, on any thread.</summary>
    public StoreNotes Read(string node, StoreNotes begun, Func<RegisterKey, AcceptorState> read)
    {
        if (begun.IsNew)
            return begun;
        var after = After[node];
        // An older copy of the store may have the stored cursor, and other notes after it.
        var isKnown = after == Stored[node] || ChangeNote.Find(read, after.Number) == after;
        if (!isKnown || ChangeNote.ReadPage(read, after, begun.Upto.Number, PageBytesMax) is not { } page)
            return begun with { IsNew = true };
        var logs =
            from unit in page.Changed
            where unit.StartsWith(KeySpace.LogFloor, StringComparison.Ordinal) && Selection.MayHave(unit.AsSpan(KeySpace.LogFloor.Length))
            select unit[KeySpace.LogFloor.Length..];
        return begun with { Logs = [.. logs], Upto = page.Upto, HasMore = page.Upto.Number < begun.Upto.Number || Gaps.Contains(node) };
    }
}

/// <summary>One store's answer to a <see cref="FeedRequest"/>.</summary>
/// <param name="Logs">Those that have changed.</param>
/// <param name="Upto">The last note that was read.</param>
/// <param name="IsNew">Whether the feed had no place in this store, and begins after that note.</param>
/// <param name="HasMore">Whether the store has further notes, or a gap.</param>
/// <param name="WantsPlace">Whether the store keeps many notes, or the names of purged logs, until the feed stores its place.</param>
internal sealed record StoreNotes(
    IReadOnlyList<string> Logs,
    NoteCursor Upto,
    bool IsNew = false,
    bool HasMore = false,
    bool WantsPlace = false
);

/// <summary>The answers of nodes that include a quorum of every register.</summary>
/// <param name="Placement">Changes with the acceptors of any register, and not with the format.</param>
/// <param name="Stores">The answers by node, without their logs.</param>
/// <param name="Logs">The logs of all answers.</param>
/// <param name="IsComplete">Whether they have a vote of each decision that was made before the request.</param>
internal sealed record FeedNotes(
    string Placement,
    IReadOnlyDictionary<string, StoreNotes> Stores,
    IReadOnlyList<string> Logs,
    bool IsComplete
)
{
    public static FeedNotes Of(ClusterLayout layout, IReadOnlyDictionary<string, StoreNotes> stores) =>
        new(
            $"{layout.Quorums.Acceptors} of {string.Join(',', layout.Nodes.Select(node => $"{node}@{layout.ZoneOf(node)}"))}",
            stores.ToDictionary(store => store.Key, store => store.Value with { Logs = [] }),
            [.. stores.Values.SelectMany(store => store.Logs).Distinct()],
            layout.Covers(stores.Where(store => !store.Value.HasMore).Select(store => store.Key))
        );
}
