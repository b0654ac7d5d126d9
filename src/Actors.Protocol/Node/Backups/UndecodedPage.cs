using System.Buffers;
using System.IO.Hashing;
using System.Text;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Backups;

/// <summary>
/// The page that a backup has if all its sources hold the same proposals as one store, copied from that store without decoding. One source
/// gives the page, and the others its hash. If the hashes are equal, <see cref="BackupPages"/> could pick no other proposal, whatever
/// the ballots. Nor could it with fewer of these sources, so a chain's base has no <see cref="OpenRegisters"/> there.
/// </summary>
/// <remarks>All sources must be acceptors of every register, and in one purge cycle.</remarks>
internal sealed class UndecodedPage(int bytesMax) : IDisposable
{
    private static readonly byte[] Slots = Encoding.UTF8.GetBytes(KeySpace.Log),
        StateSlots = Encoding.UTF8.GetBytes(KeySpace.Log + GrainLogKinds.States),
        FenceSlots = Encoding.UTF8.GetBytes(KeySpace.Log + GrainLogKinds.Fences),
        StateFloors = Encoding.UTF8.GetBytes(KeySpace.LogFloor + GrainLogKinds.States);

    private readonly ArrayBufferWriter<byte> _rows = WireBuffer.Take(bytesMax + 2 * RegisterValue.MaxBytes);

    // The first slots of the logs whose floors must be read: a store deletes long ranges of trimmed slots in the background.
    private readonly List<RegisterKey> _doubtful = [];
    private Range _lastKey;
    private bool _lastBeginsLog;
    private int _count,
        _skippedBytes;

    private ReadOnlySpan<byte> LastKey => _rows.WrittenSpan[_lastKey];

    private bool IsFull => _rows.WrittenCount >= bytesMax;

    /// <summary>The page after a key, in the form of <see cref="PageCodec"/>; empty if the page must be merged.</summary>
    /// <exception cref="StoreException">The store cannot be read.</exception>
    public static byte[] Read(IStoreView store, RegisterKey? after, int bytesMax)
    {
        using var page = new UndecodedPage(bytesMax);
        return page.Fill(store, after) is { } header ? PageCodec.Encode(header, page._count, page._rows.WrittenSpan) : [];
    }

    /// <summary>The hash of the page after a key; empty if the page must be merged.</summary>
    /// <exception cref="StoreException">The store cannot be read.</exception>
    public static byte[] ReadHash(IStoreView store, RegisterKey? after, int bytesMax)
    {
        using var page = new UndecodedPage(bytesMax);
        return page.Fill(store, after) is { } header ? HashOf(header, page._rows.WrittenSpan) : [];
    }

    /// <summary>Whether one source's page is the backup's page, given the hashes of all other sources.</summary>
    public static bool IsConfirmed(byte[] page, IEnumerable<byte[]> hashes) =>
        page is not []
        && HashOf(PageCodec.DecodeHeader(page, out _, out var rows), rows) is var own
        && hashes.All(hash => hash.AsSpan().SequenceEqual(own));

    public void Dispose() => WireBuffer.Return(_rows);

    private static byte[] HashOf(StorePage header, ReadOnlySpan<byte> rows) => XxHash128.Hash(rows, seed: header.Upto is null ? 0 : 1);

    private StorePage? Fill(IStoreView store, RegisterKey? after)
    {
        if (store.Scan(after, Take) is not { } total || _skippedBytes >= bytesMax)
            return null;
        if (_lastBeginsLog)
            _doubtful.Add(RegisterKey.FromUtf8(LastKey));
        return _doubtful.Exists(key => SlotKey.TryParse(key, out var slot) && slot.Slot < TrimmedSlot.FloorOf(store.Read(slot.FloorKey)))
            ? null
            : new([], IsFull ? RegisterKey.FromUtf8(LastKey) : null, total);
    }

    private bool Take(ReadOnlySpan<byte> key, ReadOnlySpan<byte> state)
    {
        var proposal = PaxosCodec.HeldIn(state);
        // Skipped rows differ between stores, so they must not move the end of the page.
        if (proposal.IsEmpty || !IsBackedUp(key))
            return (_skippedBytes += key.Length + state.Length) < bytesMax;
        var continuesLog = SlotKey.AreOfOneLog(LastKey, key);
        // The floor of a state or a fence is a decided slot, which some source holds. So their only slot is not below the floor.
        if (_lastBeginsLog && (continuesLog || !(LastKey.StartsWith(StateSlots) || LastKey.StartsWith(FenceSlots))))
            _doubtful.Add(RegisterKey.FromUtf8(LastKey));
        _lastBeginsLog = !continuesLog && key.StartsWith(Slots);
        _rows.WriteBytes(key);
        _lastKey = (_rows.WrittenCount - key.Length).._rows.WrittenCount;
        PaxosCodec.WriteChosen(_rows, proposal);
        _count++;
        return !IsFull;
    }

    private static bool IsBackedUp(ReadOnlySpan<byte> key) =>
        key.StartsWith(StateSlots) || key.StartsWith(StateFloors) || BackupPages.IsBackedUp(RegisterKey.FromUtf8(key));
}
