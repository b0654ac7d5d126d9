using System.Buffers.Binary;
using Actors.Protocol.Register;

namespace Actors.Protocol.Log;

/// <summary>
/// The entry with which a log continues after it was restored from a backup. Decisions made after the backup are lost, but callers may know
/// them. So a machine that gives out numbers continues with greater ones than any before. All other readers ignore the entry.
/// </summary>
internal static class RestoreMark
{
    /// <summary>No JSON begins with this byte, and all machines and logs use JSON.</summary>
    private const byte First = 0xFF;

    private const int Length = 1 + sizeof(long);

    /// <summary>The register with the mark of the last restore. No log has it as a slot. A log that is empty after the restore may have had
    /// entries after the backup, so it begins with this mark.</summary>
    public static RegisterKey Key { get; } = new($"{KeySpace.Log}restored");

    /// <summary>The batch of a slot with only this entry.</summary>
    /// <param name="least">A number greater than any that a machine can have given out before. Each restore has another one.</param>
    public static SlotBatch At(long slot, long least)
    {
        var payload = new byte[Length];
        payload[0] = First;
        BinaryPrimitives.WriteInt64BigEndian(payload.AsSpan(1), least);
        // A log that is restored twice has two such entries. Their ids differ, so neither counts as a repetition.
        var id = new byte[16];
        payload.CopyTo(id, 0);
        return new SlotBatch([new LogEntry(new EntryId(new Guid(id), slot), payload)]);
    }

    /// <summary>The number in the entry; null if it is another entry.</summary>
    public static long? Find(ReadOnlySpan<byte> payload) =>
        payload.Length == Length && payload[0] == First ? BinaryPrimitives.ReadInt64BigEndian(payload[1..]) : null;
}
