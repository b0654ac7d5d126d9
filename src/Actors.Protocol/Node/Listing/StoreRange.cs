using Actors.Protocol.Register;
using Row = System.Collections.Generic.KeyValuePair<Actors.Protocol.Register.RegisterKey, Actors.Protocol.Register.AcceptorState>;

namespace Actors.Protocol.Node.Listing;

/// <summary>Reads one store's answer to a <see cref="RangeRequest"/>, while the store is written. It freezes nothing, so it disturbs no
/// backup.</summary>
/// <param name="store">The store.</param>
/// <param name="request">What to read.</param>
internal sealed class StoreRange(IRegisterStore store, RangeRequest request)
{
    /// <summary>About how much one page reads: so little that calls beside it are not delayed noticeably.</summary>
    private const int BytesMax = 256 * 1024;

    private const int StepBytesMin = 2 * 1024,
        StepBytesMax = 64 * 1024;

    /// <summary>How many bytes of keys and values it has read.</summary>
    public int Scanned { get; private set; }

    /// <exception cref="StoreException">The store cannot be read.</exception>
    public StorePage Read() => request.Kind is RangeKind.Heads ? ReadHeads() : ReadRows();

    private StorePage ReadRows()
    {
        var rows = new List<Row>();
        RegisterKey? last = null;
        foreach (var row in Scan(request.Prefix, request.After))
        {
            if (last is { } upto && (rows.Count >= request.RowsMax || Scanned > BytesMax))
                return new StorePage(rows, upto, request.Kind is RangeKind.Rows ? Estimate(rows.Count, upto) : 0);
            last = row.Key;
            if (HasValue(row.Value) && KeySpace.KindOfAny(row.Key) != KeyKind.Identity)
                rows.Add(row);
        }
        return new StorePage(rows, null);
    }

    /// <summary>How many rows there are from this page on, if the others are like its own; 0 if the store cannot tell.</summary>
    private long Estimate(int rows, RegisterKey upto)
    {
        var from = request.After?.Value ?? request.Prefix;
        return store.SizeBetween(from, upto.Value) is > 0 and { } page && store.SizeBetween(from, $"{request.Prefix}\U0010FFFF") is { } all
            ? (long)((double)rows * all / page)
            : 0;
    }

    private StorePage ReadHeads()
    {
        var heads = new Dictionary<string, Head>();
        // In this order. A log that is written on other nodes and trimmed here has no slot by now, but then it has a floor.
        var upto = AddSlots(heads);
        upto = AddFloors(heads, upto);
        return new StorePage(
            [.. heads.Values.Select(head => head.Row).Where(row => IsWithin(row.Key, upto)).OrderBy(row => row.Key)],
            upto
        );
    }

    /// <summary>Adds the last slots of whole logs, and returns the key up to which it has come; null at the end.</summary>
    private RegisterKey? AddSlots(Dictionary<string, Head> heads)
    {
        string? log = null;
        foreach (var row in Scan(request.Prefix, request.After))
        {
            if (!SlotKey.TrySplit(row.Key, out var name, out var slot))
                continue;
            if (!name.SequenceEqual(log))
            {
                if (log is not null && (heads.Count >= request.RowsMax || Scanned > BytesMax))
                    return new SlotKey(log, SlotKey.SlotMax).Key;
                log = name.ToString();
            }
            if (HasValue(row.Value))
                heads[log!] = new(slot, row);
        }
        return null;
    }

    /// <summary>Adds the floors that lie beyond the slots. If they are too many, the page ends earlier.</summary>
    private RegisterKey? AddFloors(Dictionary<string, Head> heads, RegisterKey? upto)
    {
        var (prefix, after) = (request.Prefix[KeySpace.Log.Length..], FloorsBegin());
        foreach (var log in EarlierNames(prefix, after))
            AddFloor(heads, log, store.Read(new SlotKey(log, 0).FloorKey));
        foreach (var (key, floor) in Scan(KeySpace.LogFloor + prefix, after is "" ? null : new RegisterKey(KeySpace.LogFloor + after)))
        {
            // Every slot of this log and of those that follow sorts after this key.
            var before = new RegisterKey(string.Concat(KeySpace.Log, key.Value.AsSpan(KeySpace.LogFloor.Length)));
            if (upto?.CompareTo(before) <= 0)
                break;
            if ((heads.Count > 2L * request.RowsMax || Scanned > 2 * BytesMax) && IsWithin(before, upto))
                return before;
            AddFloor(heads, key.Value[KeySpace.LogFloor.Length..], floor);
        }
        return upto;
    }

    /// <summary>The name after which the floors of this page are.</summary>
    private string FloorsBegin() =>
        request.After is not { } after ? ""
        : SlotKey.TryParse(after, out var slot) ? $"{slot.Log}/"
        : after.Value[KeySpace.Log.Length..];

    /// <summary>A slash follows the name of a log in its slots, and nothing in its floor. So the floor of <c>a</c> sorts before that of
    /// <c>a-b</c>, and its slots after. These are the names whose floors a scan would have passed.</summary>
    private static IEnumerable<string> EarlierNames(string prefix, string after)
    {
        if (prefix is [_, .., '/'])
            yield return prefix[..^1];
        for (var end = Math.Max(1, prefix.Length); end <= Math.Min(after.Length, SlotKey.LogBytesMax); end++)
            if ((end == after.Length || after[end] < '/') && after.StartsWith(prefix, StringComparison.Ordinal))
                yield return after[..end];
    }

    private static void AddFloor(Dictionary<string, Head> heads, string log, AcceptorState record)
    {
        if (TrimmedSlot.FloorOf(record) is > 0 and var floor && !(heads.TryGetValue(log, out var head) && head.Slot >= floor))
            heads[log] = new(floor, new(new SlotKey(log, floor).Key, AcceptorState.Initial));
    }

    private bool IsWithin(RegisterKey key, RegisterKey? upto) => !(request.After?.CompareTo(key) >= 0) && !(upto?.CompareTo(key) < 0);

    private IEnumerable<Row> Scan(string prefix, RegisterKey? after)
    {
        if (prefix.Length > 0 && new RegisterKey(prefix) is var first && !(after?.CompareTo(first) >= 0))
        {
            after = first;
            if (store.Read(first) is var state && state != AcceptorState.Initial)
                yield return Count(new(first, state));
        }
        var step = StepBytesMin;
        do
        {
            var page = store.ReadPage(after, step);
            (after, step) = (page.Upto, Math.Min(4 * step, StepBytesMax));
            foreach (var row in page.Registers)
            {
                if (!row.Key.Value.StartsWith(prefix, StringComparison.Ordinal))
                    yield break;
                if (request.Kind is RangeKind.Registers && KeySpace.KindOfAny(row.Key) != KeyKind.Free)
                {
                    (after, step) = (PastSystem(row.Key), StepBytesMin);
                    break;
                }
                yield return Count(row);
            }
        } while (after is not null);
    }

    private Row Count(Row row)
    {
        Scanned += row.Key.Value.Length + row.Value.ValueBytes;
        return row;
    }

    private static RegisterKey PastSystem(RegisterKey key) =>
        RangeRequest.Past(KeySpace.System.First(system => key.Value.StartsWith(system, StringComparison.Ordinal))) is var past
        && past.CompareTo(key) > 0
            ? past
            : key;

    /// <summary>A read of an undecided register may leave a promise.</summary>
    private static bool HasValue(AcceptorState state) => state.Chosen is not null || state.Accepted is not null;

    private readonly record struct Head(long Slot, Row Row);
}
