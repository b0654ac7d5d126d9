using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;

namespace Actors.Server.Node;

/// <summary>Lists the names of logs: see <see cref="Data.ISiloData.ListLogsAsync"/>.</summary>
internal static class LogListing
{
    /// <summary>A list of logs goes on after this slot of each. Further on, it would skip logs such as <c>queue/0</c> after
    /// <c>queue</c>.</summary>
    private const long LastLikelySlot = 999_999_999_999;

    private static readonly string[] OfGrains = [GrainLogNames.States, .. UsageKey.Families];

    public static async Task<LogPage> ReadAsync(Func<RangeRequest, Task<StorePage>> read, string prefix, string? after, int limit)
    {
        Paging.Require(limit);
        var (names, range) = (new List<string>(), new RegisterKey(KeySpace.Log + prefix).Value);
        var position = new RegisterKey(Paging.PositionOf(after, KeySpace.Log));
        while (true)
        {
            var page = await read(new(RangeKind.Rows, range, position, RowsMax: 16));
            foreach (var (key, _) in page.Registers)
            {
                if (key.CompareTo(position) <= 0 || !SlotKey.TryParse(key, out var slot))
                    continue;
                if (Array.Find(OfGrains, family => slot.Log.StartsWith(family, StringComparison.Ordinal)) is { } family)
                    position = RangeRequest.Past(KeySpace.Log + family);
                else if (names.Count == limit)
                    return new(names, Paging.TokenOf(position.Value));
                else
                {
                    position = new SlotKey(slot.Log, slot.Slot > LastLikelySlot ? SlotKey.SlotMax : LastLikelySlot).Key;
                    if (slot.Log.StartsWith(prefix, StringComparison.Ordinal))
                        names.Add(slot.Log);
                }
            }
            if (page.Upto is not { } upto)
                return new(names, null);
            position = upto.CompareTo(position) > 0 ? upto : position;
        }
    }
}

/// <summary>A part of a list of logs.</summary>
/// <param name="Next">The token for the next page; null if this is the last one.</param>
internal sealed record LogPage(IReadOnlyList<string> Names, string? Next);
