using System.Text;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Row = System.Collections.Generic.KeyValuePair<Actors.Protocol.Register.RegisterKey, Actors.Protocol.Register.AcceptorState>;

namespace Actors.Protocol.Node.Repairing;

/// <summary>Reads a live store for a comparison. A <see cref="ChangeNote.UnitOf">unit</see> is a register, a floor, or the whole log of a
/// state.</summary>
internal static class ReplicaPages
{
    private const int PageBytes = 256 * 1024,
        UnitsBytesMax = 1024 * 1024,
        FewSlots = 4;

    /// <summary>Local records differ on purpose, and proposers pass the lists of purges on.</summary>
    public static bool IsCompared(RegisterKey key) =>
        !NodeKeys.IsOwn(key) && PurgeList.GenerationOf(key) is null && key.Value != KeySpace.LogFloor + PurgeList.Log;

    /// <summary>Whether a unit is the log of a state.</summary>
    public static bool IsState(RegisterKey unit) => SlotKey.IsFloor(unit) && PurgeList.LogOf(unit) is not null;

    /// <summary>An application's own store may have no order.</summary>
    public static bool CanScan(IRegisterStore store)
    {
        try
        {
            store.ReadPage(null, 1);
            return true;
        }
        catch (NotSupportedException)
        {
            return false;
        }
    }

    /// <summary>The digests after a key, without the floors of states. <see cref="StorePage.Total"/> is the number of bytes read.</summary>
    public static StorePage Scan(IRegisterStore store, RegisterKey? after)
    {
        var page = store.ReadPage(after, PageBytes);
        var rows = page.Registers.Where(row => row.Value.Held is not null && IsCompared(row.Key) && !IsState(row.Key));
        return new([.. rows.Select(DigestOf)], page.Upto, page.Registers.Sum(PageCodec.SizeOf));
    }

    /// <summary>The digests and floors of the first <see cref="StorePage.Total"/> of some units.</summary>
    public static StorePage Digests(IRegisterStore store, RegisterKey[] units)
    {
        var (rows, count, bytes) = (new List<Row>(), 0, 0);
        while (count < units.Length && bytes < UnitsBytesMax)
            foreach (var row in RowsOf(store, units[count++]).Where(row => row.Value.Held is not null))
            {
                rows.Add(DigestOf(row));
                bytes += PageCodec.SizeOf(row);
            }
        return new([.. rows.DistinctBy(row => row.Key).OrderBy(row => row.Key)], null, count);
    }

    /// <summary>The rows of as many of the first keys as fit into a page.</summary>
    public static StorePage Values(IRegisterStore store, RegisterKey[] keys)
    {
        var rows = new List<Row>();
        for (var bytes = 0; rows.Count < keys.Length && bytes < PageBytes; bytes += PageCodec.SizeOf(rows[^1]))
            rows.Add(Read(store, keys[rows.Count]));
        return new(rows, null);
    }

    private static IEnumerable<Row> RowsOf(IRegisterStore store, RegisterKey unit)
    {
        var row = Read(store, unit);
        // The floor is read after the slots, so a slot that is trimmed meanwhile does not look missing.
        return IsState(unit) ? SlotsFrom(store, new(PurgeList.LogOf(unit)!, TrimmedSlot.FloorOf(row.Value))).Concat(Later(unit))
            : SlotKey.TryParse(unit, out var slot) ? [row, Read(store, slot.FloorKey)]
            : [row];

        IEnumerable<Row> Later(RegisterKey floor)
        {
            yield return Read(store, floor);
        }
    }

    private static IEnumerable<Row> SlotsFrom(IRegisterStore store, SlotKey floor)
    {
        if (store.FindLastSlot(floor) is { } last && last.Slot - floor.Slot < FewSlots)
        {
            for (var slot = floor.Slot; slot <= last.Slot; slot++)
                yield return new SlotKey(floor.Log, slot).Key is var key && slot == last.Slot ? new(key, last.State) : Read(store, key);
            yield break;
        }
        yield return Read(store, floor.Key);
        var end = new SlotKey(floor.Log, SlotKey.SlotMax).Key;
        for (RegisterKey? after = floor.Key; after?.CompareTo(end) < 0; )
        {
            var page = store.ReadPageBefore(Encoding.UTF8.GetBytes(end.Value), after, PageBytes);
            foreach (var row in page.Until(end).Where(row => SlotKey.AreOfOneLog(row.Key, end)))
                yield return row;
            after = page.Upto;
        }
    }

    private static Row Read(IRegisterStore store, RegisterKey key) => new(key, store.Read(key));

    private static Row DigestOf(Row row) => SlotKey.IsFloor(row.Key) ? row : new(row.Key, ValueDigest.Of(row.Value));
}
