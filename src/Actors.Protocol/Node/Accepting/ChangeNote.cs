using System.Buffers;
using System.Globalization;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Accepting;

/// <summary>The stored form of <see cref="ChangeNotes"/>. A note is a local record with <see cref="NoteCursor.Bytes"/> and some keys. It
/// never changes, so any thread may read it.</summary>
internal static class ChangeNote
{
    /// <summary>So many keys of any length fit into a value.</summary>
    public const int KeysMax = 120;

    private const string ContentType = "application/vnd.actors.changes";
    private const int OverheadBytes = 100;

    /// <summary>In a note, it says that the store has taken none for a while before.</summary>
    public static RegisterKey Gap => NodeKeys.OwnChanges;

    public static RegisterKey KeyOf(long number) => new(string.Create(CultureInfo.InvariantCulture, $"{NodeKeys.OwnChanges}-{number:D16}"));

    /// <summary>The note that follows a cursor, and its own cursor.</summary>
    public static (AcceptorState Note, NoteCursor Cursor) After(
        NoteCursor last,
        Guid stamp,
        ReadOnlySpan<RegisterKey> keys,
        ArrayBufferWriter<byte> buffer
    )
    {
        var bytes = last.Bytes + OverheadBytes;
        foreach (var key in keys)
            bytes += key.Value.Length;
        buffer.ResetWrittenCount();
        buffer.WriteNumber(bytes);
        foreach (var key in keys)
            PaxosCodec.Write(buffer, key);
        var note = new Proposal(new ProposalId(stamp), new RegisterValue(buffer.WrittenSpan.ToArray(), ContentType));
        return (AcceptorState.Initial with { Chosen = note }, new(last.Number + 1, stamp, bytes));
    }

    /// <summary>The cursor of a note; null if the store lacks it.</summary>
    /// <exception cref="StoreException">The store cannot be read.</exception>
    public static NoteCursor? Find(Func<RegisterKey, AcceptorState> read, long number) => Read(read, number, changed: null);

    /// <summary>Reads the notes after a cursor that <see cref="ChangeNotes.Advance"/> has accepted.</summary>
    /// <param name="read">Reads the store.</param>
    /// <param name="after">The cursor.</param>
    /// <param name="upto">The last note to read, at most <see cref="ChangeNotes.Durable"/>.</param>
    /// <param name="bytesMax">About how many bytes of notes to read.</param>
    /// <returns>Null if the store has dropped one of them, or has not taken all.</returns>
    /// <exception cref="StoreException">The store cannot be read.</exception>
    public static NotePage? ReadPage(Func<RegisterKey, AcceptorState> read, NoteCursor after, long upto, int bytesMax)
    {
        var (changed, cursor) = (new HashSet<string>(), after);
        while (cursor.Number < upto && cursor.Bytes - after.Bytes < bytesMax)
            if (Read(read, cursor.Number + 1, changed) is { } next)
                cursor = next;
            else
                return null;
        return changed.Contains(Gap.Value) ? null : new([.. changed], cursor);
    }

    /// <summary>The key that stands for the change of a row. The log of a state changes as a whole, under the key of its floor: its
    /// versions replace each other, and a purge deletes them all.</summary>
    public static RegisterKey UnitOf(RegisterKey key) =>
        PurgeList.Covers(key) && SlotKey.TrySplit(key, out var log, out _) ? new(string.Concat(KeySpace.LogFloor, log)) : key;

    private static NoteCursor? Read(Func<RegisterKey, AcceptorState> read, long number, HashSet<string>? changed)
    {
        if (read(KeyOf(number)).Chosen is not { } note)
            return null;
        var input = new WireReader(note.Value.Bytes.Span);
        var cursor = new NoteCursor(number, note.Id.Value, input.ReadNumber());
        while (changed is not null && !input.AtEnd)
            changed.Add(UnitOf(PaxosCodec.ReadKey(ref input)).Value);
        return cursor;
    }
}

/// <summary>The place after a note of one store.</summary>
/// <param name="Number">The number of the note. They have no gaps.</param>
/// <param name="Stamp">Differs from that of the same number in another store, or in an older copy that has gone on.</param>
/// <param name="Bytes">About the size of all notes up to here.</param>
internal readonly record struct NoteCursor(long Number, Guid Stamp, long Bytes);

/// <summary>What some notes say.</summary>
/// <param name="Changed">Each changed <see cref="ChangeNote.UnitOf">unit</see> once.</param>
/// <param name="Upto">The last of the notes.</param>
internal sealed record NotePage(IReadOnlyList<string> Changed, NoteCursor Upto);
