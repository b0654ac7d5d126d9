using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Backups;

/// <summary>
/// Makes the pages of an increment: a backup like that of <see cref="BackupPages"/>, limited to what any source has noted since its cursor,
/// and to the <see cref="OpenRegisters"/>. Each of these is read from all sources. <see cref="ChainFold"/> says what the rows mean.
/// </summary>
/// <remarks>Driven by calls: have each source read <see cref="Spans"/> after <see cref="After"/>, and give the pages to <see cref="Take"/>,
/// until that returns the last page. Floors sort before slots, so no trimmed slot is asked for.</remarks>
internal sealed class Increment
{
    private const int SpansMax = 512;

    private static readonly RegisterKey Slots = new(KeySpace.Log);

    private readonly ClusterLayout _layout;
    private readonly HashSet<string> _states = [];
    private readonly Dictionary<string, long> _floors = [];

    // The keys that get a row, with a value or without; and what is to be read for them and for the states.
    private Queue<RegisterKey> _keys;
    private Queue<KeySpan> _spans;
    private bool _hasFloors;

    /// <param name="layout">The layout of the frozen nodes.</param>
    /// <param name="parent">The cut before, which has no <see cref="ChainPosition.Refusal"/>.</param>
    /// <param name="sources">The frozen nodes.</param>
    /// <param name="changed">What their notes say: see <see cref="NotePage.Changed"/>.</param>
    public Increment(ClusterLayout layout, ChainPosition parent, IReadOnlyCollection<string> sources, IEnumerable<string> changed)
    {
        RegisterKey[] open = [.. (parent.Open ?? []).Select(key => new RegisterKey(key))];
        (_layout, Open) = (layout, new(layout, parent.Cursors.Keys.All(sources.Contains) ? [] : open));
        var keys = new HashSet<RegisterKey>();
        foreach (var unit in changed.Select(key => new RegisterKey(key)).Concat(open.Select(ChangeNote.UnitOf)))
        {
            if (!BackupPages.IsBackedUp(unit) || !keys.Add(unit))
                continue;
            if (PurgeList.LogOf(unit) is { } log && _states.Add(log))
                keys.Add(new SlotKey(log, 0).Key);
            else if (SlotKey.TryParse(unit, out var slot))
                keys.Add(slot.FloorKey);
        }
        _keys = new(keys.Order());
        _spans = new(_keys.TakeWhile(key => key.CompareTo(Slots) < 0).Select(key => new KeySpan(key, key)));
        PlanSlotsAfterFloors();
    }

    /// <summary>Those of this cut; complete after the last page.</summary>
    public OpenRegisters Open { get; }

    /// <summary>The key after which the next page begins; null for the first.</summary>
    public RegisterKey? After { get; private set; }

    /// <summary>What the sources read for the next page: see <see cref="KeySpan.Read"/>.</summary>
    public IReadOnlyList<KeySpan> Spans => [.. _spans.Take(SpansMax)];

    /// <summary>Makes the next page.</summary>
    /// <param name="pages">Those of all sources, in one <see cref="StoreGeneration"/>.</param>
    public StorePage Take(IReadOnlyDictionary<string, StorePage> pages)
    {
        var merged = BackupPages.Merge(_layout, pages);
        var upto = After = merged.Upto ?? (Spans is [.., var last] ? last.Last : null);
        while (_spans.TryPeek(out var span) && upto?.CompareTo(span.Last) >= 0)
            _spans.Dequeue();
        var due = new HashSet<RegisterKey>();
        while (_keys.TryPeek(out var key) && upto?.CompareTo(key) >= 0)
            due.Add(_keys.Dequeue());

        var rows = merged.Registers.Where(row => !IsTrimmed(row.Key) && (due.Remove(row.Key) || IsOfState(row.Key))).ToList();
        Open.Take(pages, new(rows, upto));
        foreach (var (key, floor) in rows.Where(row => SlotKey.IsFloor(row.Key)))
            _floors[key.Value[KeySpace.LogFloor.Length..]] = TrimmedSlot.FloorOf(floor);
        rows.AddRange(due.Select(key => KeyValuePair.Create(key, AcceptorState.Initial)));
        PlanSlotsAfterFloors();
        return new([.. rows.OrderBy(row => row.Key)], _spans.Count == 0 ? null : upto);
    }

    private void PlanSlotsAfterFloors()
    {
        if (_hasFloors || _spans.Count > 0)
            return;
        Open.Forget(IsTrimmed);
        _keys = new(_keys.Where(key => IsOfState(key) || !IsTrimmed(key)));
        var spans = new List<KeySpan>();
        var singles = _keys.Where(key => !IsOfState(key)).Select(key => new KeySpan(key, key));
        foreach (var span in singles.Concat(_states.Select(SlotsOf)).OrderBy(span => span.First))
            if (spans is not [.., var last] || last.Last.CompareTo(span.First) < 0)
                spans.Add(span);
            else if (last.Last.CompareTo(span.Last) < 0)
                spans[^1] = last with { Last = span.Last };
        (_spans, _hasFloors) = (new(spans), true);
    }

    private KeySpan SlotsOf(string log) => new(new SlotKey(log, _floors.GetValueOrDefault(log)).Key, new SlotKey(log, SlotKey.SlotMax).Key);

    private bool IsOfState(RegisterKey key) =>
        SlotKey.TrySplit(key, out var log, out _) && _states.GetAlternateLookup<ReadOnlySpan<char>>().Contains(log);

    private bool IsTrimmed(RegisterKey key) => SlotKey.IsBelow(_floors, key);
}
