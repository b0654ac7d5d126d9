using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;

namespace Actors.Protocol.Feeds;

/// <summary>The last slot of a log that has a vote in the stores of a quorum.</summary>
/// <param name="Log">The name of the log.</param>
/// <param name="Slot">-1 if there is none: the log is purged, or was never written.</param>
/// <param name="Winner">Null unless the stores prove that it is chosen.</param>
/// <param name="IsOfAll">Whether all nodes have answered.</param>
internal sealed record FeedHead(string Log, long Slot, Proposal? Winner, bool IsOfAll)
{
    /// <summary>Whether only a read tells the latest version.</summary>
    public bool IsOpen => Slot >= 0 && Winner is null;
}

/// <summary>A merged page of <see cref="RangeKind.Heads"/>.</summary>
/// <param name="Page">See <see cref="RangeMerge.Merge"/>.</param>
/// <param name="Silent">The nodes whose rows it lacks.</param>
internal sealed record FeedHeads(StorePage Page, string[] Silent)
{
    public static FeedHeads Of(ClusterLayout layout, IReadOnlyDictionary<string, NodeRange> answers)
    {
        var page = RangeMerge.Merge(layout, RangeKind.Heads, answers);
        return new(page, [.. layout.Nodes.Where(node => answers.GetValueOrDefault(node)?.Page.Generation != page.Generation)]);
    }

    /// <summary>Orders the ASCII names of logs as their slots are ordered.</summary>
    public static List<string> InOrder(IEnumerable<string> logs) => [.. logs.Distinct().OrderBy(log => log + '/', StringComparer.Ordinal)];

    /// <summary>The heads in the page.</summary>
    public IEnumerable<FeedHead> Listed()
    {
        foreach (var (key, row) in Page.Registers)
            if (SlotKey.TryParse(key, out var last))
                yield return new(last.Log, last.Slot, row.Chosen == TrimmedSlot.Proposal ? null : row.Chosen, Silent is []);
    }

    /// <summary>The heads of the first <see cref="RangeRequest.Logs"/>, as far as the page reaches.</summary>
    public List<FeedHead> Named(IEnumerable<string> logs)
    {
        var found = Listed().ToDictionary(head => head.Log);
        return
        [
            .. logs.TakeWhile(log => !(Page.Upto?.CompareTo(new SlotKey(log, 0).Key) < 0))
                .Select(log => found.GetValueOrDefault(log) ?? new(log, -1, null, Silent is [])),
        ];
    }
}
