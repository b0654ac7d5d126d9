using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Listing;

/// <summary>One node's answer to a <see cref="RangeRequest"/>. The node has voted in one epoch before and after it read the page.</summary>
/// <param name="Page">See <see cref="StoreRange"/>.</param>
/// <param name="Inherits">Whether the node has yet to inherit registers. It may lack these, or have a copy from long ago.</param>
internal sealed record NodeRange(StorePage Page, bool Inherits);

/// <summary>
/// Makes one page of a list from the pages of several nodes. A quorum had accepted each register that was decided before the list began,
/// and the nodes include a quorum of its acceptors. So one of them shows it, or the floor that has passed it. Only
/// pages of one generation count: the last slot of a purged life of a log would hide the first one of the next.
/// </summary>
internal static class RangeMerge
{
    /// <summary>Whether the nodes that have answered include a classic quorum of the acceptors of every register. Its heirs do not
    /// count, and it has at most as many as it can do without.</summary>
    public static bool IsEnough(ClusterLayout layout, IReadOnlyDictionary<string, NodeRange> answers) =>
        answers.GroupBy(answer => answer.Value.Page.Generation).Any(some => AcceptorsAmong(layout, some) >= layout.Quorums.Classic);

    /// <summary>The list of purges that some of the nodes have applied and others lack; null if there is none. A proposer that reads it
    /// tells all nodes.</summary>
    public static RegisterKey? MissingPurge(IReadOnlyCollection<NodeRange> answers) =>
        answers.Select(answer => answer.Page.Generation).Distinct().Order().ToList() is [var lowest, _, ..]
            ? PurgeList.KeyOf(lowest + 1)
            : null;

    /// <summary>Merges the answers of one epoch to one request.</summary>
    /// <returns>The rows in order. One without <see cref="AcceptorState.Chosen"/> is open: only a read tells whether it is decided. It has
    /// the pair of some node, if there is one.</returns>
    public static StorePage Merge(ClusterLayout layout, RangeKind kind, IReadOnlyDictionary<string, NodeRange> answers)
    {
        var generation = answers
            .GroupBy(answer => answer.Value.Page.Generation)
            .MaxBy(some => (AcceptorsAmong(layout, some), some.Count()))!
            .Key;
        var counted = answers.Where(answer => answer.Value.Page.Generation == generation).ToDictionary();
        return MergeAllLives(layout, kind, counted) with { Generation = generation };
    }

    /// <summary>Like <see cref="Merge"/>, with the pages of every generation. Its rows are only hints: they may be of a purged
    /// life.</summary>
    public static StorePage MergeAllLives(ClusterLayout layout, RangeKind kind, IReadOnlyDictionary<string, NodeRange> answers)
    {
        StorePage[] pages = [.. answers.Values.Select(answer => answer.Page)];
        int[] voters = [.. answers.Select(answer => answer.Value.Inherits ? -1 : layout.IndexOf(answer.Key))];
        var upto = StorePage.EndOf(pages);
        var rows = new List<KeyValuePair<RegisterKey, AcceptorState>>();
        foreach (var (key, states) in StorePage.ByKey(pages))
            if (kind is RangeKind.Heads)
                AddHead(rows, new(key, Judge(layout, key, voters, states)));
            else
                rows.Add(new(key, Judge(layout, key, voters, states)));
        var shortest = pages.First(page => page.Upto == upto);
        return new StorePage(rows, upto, shortest.Total * rows.Count / Math.Max(1, shortest.Registers.Count));
    }

    /// <summary>Adds the next slot, in the place of an earlier one of its log.</summary>
    public static void AddHead(List<KeyValuePair<RegisterKey, AcceptorState>> heads, KeyValuePair<RegisterKey, AcceptorState> slot)
    {
        if (heads is [.., var earlier] && SlotKey.AreOfOneLog(earlier.Key, slot.Key))
            heads[^1] = slot;
        else
            heads.Add(slot);
    }

    /// <summary>The fewest acceptors of any register that have answered, and are not its heirs.</summary>
    private static int AcceptorsAmong(ClusterLayout layout, IEnumerable<KeyValuePair<string, NodeRange>> answers) =>
        layout.FewestAcceptorsAmong(answers.Select(answer => answer.Key))
        - Math.Min(answers.Count(answer => answer.Value.Inherits), layout.Quorums.Acceptors - layout.Quorums.Classic);

    private static AcceptorState Judge(ClusterLayout layout, RegisterKey key, int[] voters, AcceptorState?[] states)
    {
        if (Array.Find(states, state => state?.Chosen is not null) is { } decided)
            return decided;
        var acceptors = layout.AcceptorsOf(key);
        // A former acceptor has its row until its cleanup, and an inherited pair is no vote. Either could complete a quorum that never was.
        var votes = new AcceptedPair?[states.Length];
        for (var i = 0; i < states.Length; i++)
            if (states[i]?.Accepted is { Inherited: false } vote && acceptors.Contains(voters[i]))
                votes[i] = vote;
        foreach (var vote in votes)
            if (vote is not null && votes.AsSpan().Count(vote) >= layout.Quorums.SizeAt(vote.Ballot))
                return AcceptorState.Initial with { Chosen = vote.Proposal };
        return Array.Find(states, state => state?.Accepted is not null) ?? AcceptorState.Initial;
    }
}
