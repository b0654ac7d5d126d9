using System.Buffers;
using System.Buffers.Binary;
using System.IO.Hashing;
using System.Runtime.InteropServices;

namespace Actors.Storage.RocksDb;

/// <summary>The form of every value in the database: one byte of format, four of checksum, then the content. The checksum covers key and
/// content, so a record under a wrong key is detected like a flipped bit.</summary>
internal static class SealedRecord
{
    internal const byte Format = 1;
    internal const int HeaderBytes = 5;

    /// <summary>Starts a record in an empty buffer. The caller appends the content, then <see cref="Seal"/> completes the record.</summary>
    internal static void Begin(ArrayBufferWriter<byte> buffer, byte format = Format)
    {
        buffer.ResetWrittenCount();
        buffer.GetSpan(HeaderBytes)[0] = format;
        buffer.Advance(HeaderBytes);
    }

    internal static ReadOnlySpan<byte> Seal(ReadOnlySpan<byte> key, ArrayBufferWriter<byte> buffer)
    {
        var record = MemoryMarshal.AsMemory(buffer.WrittenMemory).Span;
        BinaryPrimitives.WriteUInt32LittleEndian(record[1..], Checksum(key, record[HeaderBytes..]));
        return record;
    }

    /// <summary>The content of a record.</summary>
    /// <exception cref="InvalidDataException">It is no record of this format and key.</exception>
    internal static ReadOnlySpan<byte> Unseal(ReadOnlySpan<byte> key, ReadOnlySpan<byte> record, byte format = Format)
    {
        if (record.Length < HeaderBytes)
            throw new InvalidDataException($"A record has at least {HeaderBytes} bytes; this one has {record.Length}.");
        if (record[0] != format)
            throw new InvalidDataException($"Expected record format {format}, found {record[0]}.");
        var content = record[HeaderBytes..];
        if (BinaryPrimitives.ReadUInt32LittleEndian(record[1..]) != Checksum(key, content))
            throw new InvalidDataException("The checksum does not match.");
        return content;
    }

    private static uint Checksum(ReadOnlySpan<byte> key, ReadOnlySpan<byte> content) =>
        (uint)XxHash3.HashToUInt64(content, (long)XxHash3.HashToUInt64(key));
}
