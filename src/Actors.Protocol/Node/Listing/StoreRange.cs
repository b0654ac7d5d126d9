using System.Text;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Register;
using Row = System.Collections.Generic.KeyValuePair<Actors.Protocol.Register.RegisterKey, Actors.Protocol.Register.AcceptorState>;

namespace Actors.Protocol.Node.Listing;

/// <summary>Reads one store's answer to a <see cref="RangeRequest"/>, while the store is written. It freezes nothing, so it disturbs no
/// backup.</summary>
/// <param name="request">What to read.</param>
internal sealed class StoreRange(IRegisterStore store, RangeRequest request)
{
    /// <summary>About how much one page reads. So calls beside it are not delayed noticeably, and its rows and its message are collected
    /// with the youngest generation: pages four times as large take more CPU time for each row.</summary>
    private const int BytesMax = 64 * 1024;

    private const int StepBytesMin = 2 * 1024;

    /// <summary>About how much a page of outlines reads. It keeps at most <see cref="BytesMax"/> of that.</summary>
    private const int OutlinedBytesMax = 16 * BytesMax;

    /// <summary>About how many bytes it has read.</summary>
    public int Scanned { get; private set; }

    /// <exception cref="StoreException">The store cannot be read.</exception>
    public StorePage Read() =>
        request.Kind switch
        {
            RangeKind.Registers => ReadRows(),
            RangeKind.Heads => StoreGeneration.Read(store, ReadHeads),
            RangeKind.NamedHeads => StoreGeneration.Read(store, ReadNamedHeads),
            RangeKind.Outlines => StoreGeneration.Read(store, ReadOutlines),
            RangeKind.Splits => new RangeSplits(store, request).Read(),
            _ => StoreGeneration.Read(store, ReadRows),
        };

    private StorePage ReadRows()
    {
        var rows = new List<Row>();
        RegisterKey? last = null;
        foreach (var row in Scan(request.Prefix, request.After))
        {
            if (request.Last?.CompareTo(row.Key) < 0)
                break;
            if (last is { } upto && (rows.Count >= request.RowsMax || Scanned > BytesMax))
                return new StorePage(rows, upto, request.Kind is RangeKind.Rows ? Estimate(rows.Count, upto) : 0);
            last = row.Key;
            if (HasValue(row.Value) && KeySpace.KindOfAny(row.Key) != KeyKind.Identity)
                rows.Add(row);
        }
        return new StorePage(rows, null);
    }

    private StorePage ReadOutlines()
    {
        var (rows, bytes) = (new List<Row>(), 0);
        foreach (var (key, state) in Scan(request.Prefix, request.After))
        {
            if (HasValue(state) && KeySpace.KindOfAny(key) != KeyKind.Identity)
            {
                rows.Add(new(key, OutlineOf(state)));
                bytes += PageCodec.SizeOf(rows[^1]);
            }
            if (rows.Count >= request.RowsMax || bytes > BytesMax || Scanned > OutlinedBytesMax)
                return new StorePage(rows, key, Scanned);
        }
        return new StorePage(rows, null, Scanned);
    }

    private static AcceptorState OutlineOf(AcceptorState state) =>
        state.Chosen is { } chosen
            ? AcceptorState.Initial with
            {
                Chosen = OutlineOf(chosen),
            }
            : state with
            {
                Accepted = state.Accepted! with { Proposal = OutlineOf(state.Accepted.Proposal) },
            };

    private static Proposal OutlineOf(Proposal proposal) =>
        proposal.Value is { Bytes.Length: > RangeRequest.OutlineBytes } value
            ? proposal with
            {
                Value = new(value.Bytes[..RangeRequest.OutlineBytes], value.ContentType),
            }
            : proposal;

    /// <summary>How many rows there are from this page on, if the others are like its own; 0 if the store cannot tell.</summary>
    private long Estimate(int rows, RegisterKey upto) => (long)(rows * request.TimesLargerThan(upto, store) ?? 0);

    private StorePage ReadHeads()
    {
        var (slots, floors) = (new List<Row>(), new List<Row>());
        // In this order. A log that is written on other nodes and trimmed here has no slot by now, but then it has a floor.
        var upto = AddSlots(slots) ?? request.Last;
        upto = AddFloors(floors, upto);
        if (floors.Count == 0)
            return new StorePage(slots, upto);
        var heads = new List<Row>(slots.Count);
        // The order is stable, so a slot that is the floor keeps its value.
        foreach (var row in floors.Concat(slots).Where(row => IsWithin(row.Key, upto)).OrderBy(row => row.Key))
            RangeMerge.AddHead(heads, row);
        return new StorePage(heads, upto);
    }

    private StorePage ReadNamedHeads()
    {
        var heads = new List<Row>(request.Logs.Count);
        foreach (var log in request.Logs)
        {
            if (HeadOf(log) is { } head)
                heads.Add(Count(head));
            if (Scanned > 4 * BytesMax)
                return new StorePage(heads, new SlotKey(log, SlotKey.SlotMax).Key);
        }
        return new StorePage(heads, null);
    }

    private Row? HeadOf(string log)
    {
        var floorKey = new SlotKey(log, 0).FloorKey;
        var floor = new SlotKey(log, TrimmedSlot.FloorOf(store.Read(floorKey)));
        var last = store.FindLastSlot(floor) ?? ScanLast(log);
        // The floor again, for the same reason as in a list.
        return TrimmedSlot.FloorOf(store.Read(floorKey)) is > 0 and var trimmed && trimmed > last.Slot
                ? new(new SlotKey(log, trimmed).Key, AcceptorState.Initial)
            : last.Slot >= 0 ? new(new SlotKey(log, last.Slot).Key, last.State)
            : null;
    }

    private LastSlot ScanLast(string log)
    {
        var last = LastSlot.None;
        foreach (var (key, state) in Scan($"{KeySpace.Log}{log}/", null))
            if (HasValue(state) && SlotKey.TrySplit(key, out var name, out var slot) && name.SequenceEqual(log))
                last = new(slot, state);
        return last;
    }

    /// <summary>Adds the last slots of whole logs, and returns the key up to which it has come; null at the end.</summary>
    private RegisterKey? AddSlots(List<Row> heads)
    {
        RegisterKey? last = null;
        foreach (var row in Scan(request.Prefix, request.After, request.Last?.Value))
        {
            if (request.Last?.CompareTo(row.Key) < 0)
                break;
            if (!SlotKey.TrySplit(row.Key, out _, out _))
                continue;
            var isFull = heads.Count >= request.RowsMax || Scanned > BytesMax;
            if (isFull && last is { } before && !SlotKey.AreOfOneLog(before, row.Key) && SlotKey.TryParse(before, out var slot))
                return new SlotKey(slot.Log, SlotKey.SlotMax).Key;
            last = row.Key;
            if (HasValue(row.Value))
                RangeMerge.AddHead(heads, row);
        }
        return null;
    }

    /// <summary>Adds the slot at each floor, without a value. If they are too many, the page ends earlier.</summary>
    private RegisterKey? AddFloors(List<Row> floors, RegisterKey? upto)
    {
        var (prefix, after, scanned) = (request.Prefix[KeySpace.Log.Length..], FloorsBegin(), Scanned);
        foreach (var log in EarlierNames(prefix, after))
            AddFloor(floors, log, store.Read(new SlotKey(log, 0).FloorKey));
        var end = upto is { } last ? KeySpace.LogFloor + last.Value[KeySpace.Log.Length..] : null;
        foreach (var (key, floor) in Scan(KeySpace.LogFloor + prefix, after is "" ? null : new RegisterKey(KeySpace.LogFloor + after), end))
        {
            // Every slot of this log and of those that follow sorts after this key.
            var before = new RegisterKey(string.Concat(KeySpace.Log, key.Value.AsSpan(KeySpace.LogFloor.Length)));
            if (upto?.CompareTo(before) <= 0)
                break;
            if ((floors.Count > 2L * request.RowsMax || Scanned - scanned > 2 * BytesMax) && IsWithin(before, upto))
                return before;
            AddFloor(floors, key.Value[KeySpace.LogFloor.Length..], floor);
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

    private static void AddFloor(List<Row> floors, string log, AcceptorState record)
    {
        if (TrimmedSlot.FloorOf(record) is > 0 and var floor)
            floors.Add(new(new SlotKey(log, floor).Key, AcceptorState.Initial));
    }

    private bool IsWithin(RegisterKey key, RegisterKey? upto) => !(request.After?.CompareTo(key) >= 0) && !(upto?.CompareTo(key) < 0);

    /// <param name="prefix">What the keys begin with.</param>
    /// <param name="after">The key after which they begin; null for the first one.</param>
    /// <param name="needless">A key with the prefix from which on it may omit rows; null for none.</param>
    private IEnumerable<Row> Scan(string prefix, RegisterKey? after, string? needless = null)
    {
        // No UTF-8 has this byte.
        byte[] bound = needless is null ? [.. Encoding.UTF8.GetBytes(prefix), 0xff] : Encoding.UTF8.GetBytes(needless);
        if (prefix.Length > 0 && new RegisterKey(prefix) is var first && !(after?.CompareTo(first) >= 0))
        {
            after = first;
            if (store.Read(first) is var state && state != AcceptorState.Initial)
                yield return Count(new(first, state));
        }
        var (step, end) = (StepBytesMin, Scanned + BytesMax);
        do
        {
            // Steps grow, and shrink towards the end of the page: what follows that is read in vain.
            var page = store.ReadPageBefore(bound, after, Math.Min(step, Math.Abs(end - Scanned) + StepBytesMin));
            (after, step) = (page.Upto, Math.Min(4 * step, BytesMax));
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
        Scanned += PageCodec.SizeOf(row);
        return row;
    }

    private static RegisterKey PastSystem(RegisterKey key) =>
        RangeRequest.Past(KeySpace.System.First(system => key.Value.StartsWith(system, StringComparison.Ordinal))) is var past
        && past.CompareTo(key) > 0
            ? past
            : key;

    /// <summary>A read of an undecided register may leave a promise.</summary>
    private static bool HasValue(AcceptorState state) => state.Held is not null;
}
