using System.Text;
using Actors.Protocol.Register;

namespace Actors.Storage.RocksDb;

/// <summary>
/// The one row that answers for the log of a grain's state: its floor, and its small slots <i>inline</i>. Other slots have records of their
/// own, like any register. So a read of the state costs one block, a filter tells that there is no state, and a trim leaves no deletion.
/// </summary>
/// <remarks>
/// <para>The content is <see cref="Floor"/>, <see cref="OwnEnd"/>, <see cref="IsBusy"/>, and the number and state of each inline slot in
/// ascending order. No slot is both inline and in its own record, and none moves from its own record into an existing row.</para>
/// <para>Pages have all floors before all slots, and would read each value twice. So the floor has a record under its own key too. While
/// trims ride on writes, that record is <see cref="BusyFloor"/>, and each write changes the row alone.</para>
/// </remarks>
internal ref struct StateRow
{
    /// <summary>The key of a row is shorter than that of its floor.</summary>
    public const int KeyBytesMax = RegisterKey.MaxBytes;

    private WireReader _slots;

    /// <exception cref="InvalidDataException">The record is damaged.</exception>
    public StateRow(ReadOnlySpan<byte> key, ReadOnlySpan<byte> record)
    {
        _slots = new WireReader(SealedRecord.Unseal(key, record));
        (Floor, OwnEnd, IsBusy) = (_slots.ReadNumber(), _slots.ReadNumber(), _slots.ReadByte() != 0);
    }

    /// <summary>The slot below which the log is forgotten.</summary>
    public long Floor { get; }

    /// <summary>Only slots below this one may have their own records.</summary>
    public long OwnEnd { get; }

    /// <summary>Whether the record of the floor is <see cref="BusyFloor"/>.</summary>
    public bool IsBusy { get; }

    /// <summary>The record of a floor that only the row knows.</summary>
    public static AcceptorState BusyFloor { get; } = TrimmedSlot.FloorState(-1);

    /// <summary>Sorts directly before the digits of the slots. It is no UTF-8, so no register has the key of a row.</summary>
    public static ReadOnlySpan<byte> Suffix => [(byte)'/', 0, byte.MaxValue];

    private static ReadOnlySpan<byte> Prefix => "log/"u8;

    /// <summary>The key of a log's row, in a buffer of <see cref="KeyBytesMax"/>.</summary>
    public static ReadOnlySpan<byte> KeyOf(ReadOnlySpan<char> log, Span<byte> buffer)
    {
        Prefix.CopyTo(buffer);
        var length = Prefix.Length + Encoding.UTF8.GetBytes(log, buffer[Prefix.Length..]);
        Suffix.CopyTo(buffer[length..]);
        return buffer[..(length + Suffix.Length)];
    }

    public static bool IsKey(ReadOnlySpan<byte> key) => key.EndsWith(Suffix);

    /// <summary>Whether the record under a key is <see cref="BusyFloor"/>. No other floor ends with eight bytes of 255.</summary>
    public static bool IsBusyFloor(ReadOnlySpan<byte> key, ReadOnlySpan<byte> state) =>
        key.StartsWith("log-floor/"u8) && state.EndsWith(BusyFloor.Chosen!.Value.Bytes.Span);

    /// <summary>The first slot of the log whose row has a key.</summary>
    public static SlotKey LogOf(ReadOnlySpan<byte> key) => new(Encoding.UTF8.GetString(key[Prefix.Length..^Suffix.Length]), 0);

    /// <summary>Reads the next inline slot, with its state in the form of <see cref="PaxosCodec"/>; false at the end.</summary>
    /// <exception cref="InvalidDataException">The record is damaged.</exception>
    public bool TryRead(out long slot, out ReadOnlySpan<byte> state)
    {
        slot = _slots.AtEnd ? -1 : _slots.ReadNumber();
        state = slot < 0 ? default : _slots.ReadBytes(int.MaxValue);
        return slot >= 0;
    }
}
