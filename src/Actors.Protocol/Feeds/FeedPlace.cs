using System.Collections.Immutable;
using Actors.Protocol.Node.Accepting;

namespace Actors.Protocol.Feeds;

/// <summary>
/// How far a feed has come. Each vote in a store is after that store's cursor, or its log is open, or the list has yet to reach it, or the
/// target has its slot or a later one. A decision has a quorum of votes, so the notes of any quorum and the open logs lead to it.
/// </summary>
/// <param name="Selection">The states of the feed.</param>
/// <param name="Placement">See <see cref="FeedNotes.Placement"/>.</param>
/// <param name="Cursors">The last note that is passed, by node.</param>
/// <param name="Open">The logs to read again, each with the last slot that had a vote and no known decision.</param>
/// <param name="List">The list that is under way; null if there is none.</param>
/// <param name="Gaps">The nodes that have missed a page of the list, each with the token of that page. Their votes from before their
/// first cursor are unseen from there on, so their notes do not count towards a quorum.</param>
internal sealed record FeedPlace(
    FeedSelection Selection,
    string Placement,
    ImmutableDictionary<string, NoteCursor> Cursors,
    ImmutableDictionary<string, long> Open,
    FeedList? List,
    ImmutableDictionary<string, string?> Gaps
)
{
    /// <summary>The place of a new feed, whose first batch will have the given version.</summary>
    public static FeedPlace Of(FeedSelection selection, long version) => new(selection, "", [], [], new(version), []);

    /// <summary>Begins a list anew. The cursors stay, so a node that is down causes no further list when it returns.</summary>
    /// <param name="version">Greater than that of every batch so far.</param>
    public FeedPlace Listing(long version) => this with { List = new(version), Gaps = [] };

    /// <summary>Where to begin again if some votes have no notes; null if the place holds. The caller stores it at once.</summary>
    /// <param name="notes">What the stores have answered.</param>
    /// <param name="version">Greater than that of every batch so far.</param>
    public FeedPlace? Regain(FeedNotes notes, long version)
    {
        var lost = notes.Stores.Where(store => store.Value.IsNew).ToDictionary(store => store.Key, store => store.Value.Upto);
        // A quorum of the new acceptors need not meet the votes of the old ones.
        return lost.Count == 0 && notes.Placement == Placement
            ? null
            : Listing(version) with
            {
                Placement = notes.Placement,
                Cursors = Cursors.SetItems(lost),
            };
    }

    /// <summary>The target has a log up to a slot. A later vote keeps the log open: the vote that completes its quorum may be on a node
    /// that goes down before its note is read.</summary>
    /// <param name="head">What the stores have shown of the log.</param>
    /// <param name="decided">That slot; -1 for none.</param>
    public FeedPlace Settle(FeedHead head, long decided)
    {
        // An earlier vote may be on a node that has not answered this time.
        var voted = head.IsOfAll ? head.Slot : Math.Max(head.Slot, Open.GetValueOrDefault(head.Log, -1));
        var open = voted > decided ? Open.SetItem(head.Log, voted) : Open.Remove(head.Log);
        return open == Open ? this : this with { Open = open };
    }

    /// <summary>Moves past notes whose logs are all settled.</summary>
    /// <param name="notes">Those that were read before the heads.</param>
    /// <param name="silent">The nodes that have not shown all of these heads. Their votes are unseen, so their notes stay.</param>
    public FeedPlace Pass(FeedNotes notes, IReadOnlySet<string> silent) =>
        this with
        {
            Cursors = Cursors.SetItems(
                from store in notes.Stores
                where !silent.Contains(store.Key)
                select KeyValuePair.Create(store.Key, store.Value.Upto)
            ),
        };

    /// <summary>Moves past pages of the list whose logs are all settled.</summary>
    /// <param name="next">The token of the next page; null at the end.</param>
    /// <param name="count">How many logs they have.</param>
    /// <param name="silent">The nodes that have not shown all of them.</param>
    public FeedPlace PassList(string? next, int count, IEnumerable<string> silent) =>
        this with
        {
            List = next is null ? null : new(List!.Since, next, List.Count + count),
            Gaps = Gaps.SetItems(silent.Except(Gaps.Keys).Select(node => KeyValuePair.Create(node, List!.After))),
        };

    /// <summary>Moves past pages of a gap, which its node has now shown. Its lone vote may have become a decision meanwhile, so the caller
    /// settles their logs like those of notes.</summary>
    public FeedPlace PassGap(string node, string? next) => this with { Gaps = next is null ? Gaps.Remove(node) : Gaps.SetItem(node, next) };

    /// <summary>Asks for the next notes.</summary>
    public FeedRequest Ask(string reader, FeedPlace stored) => new(reader, Selection, stored.Cursors, Cursors, [.. Gaps.Keys]);

    /// <summary>Has some logs delivered again.</summary>
    public FeedPlace Reopen(IEnumerable<string> logs) =>
        this with
        {
            Open = Open.SetItems(logs.Select(log => KeyValuePair.Create(log, Open.GetValueOrDefault(log, -1)))),
        };
}

/// <summary>A list of all states of a feed.</summary>
/// <param name="Since">At its end, the rows of the target with a lower version are gone from the cluster.</param>
/// <param name="After">The token of the next page; null for the first one.</param>
/// <param name="Count">How many states it has passed.</param>
internal sealed record FeedList(long Since, string? After = null, long Count = 0);
