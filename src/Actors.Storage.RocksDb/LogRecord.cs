using System.Buffers.Binary;
using System.Numerics;

namespace Actors.Storage.RocksDb;

/// <summary>
/// A record of a write-ahead log: masked CRC-32C (4 bytes), length (2), type (1) and content. A file consists of blocks of 32 KiB. A batch
/// is one record, or several if it crosses the end of a block. If a block has fewer bytes left than a header needs, they are padding.
/// </summary>
internal static class LogRecord
{
    internal const int BlockBytes = 32 * 1024,
        SectorBytes = 512,
        HeaderBytes = 7;

    private const byte Full = 1,
        FirstPart = 2,
        MiddlePart = 3,
        LastPart = 4;

    internal static bool Begins(ReadOnlySpan<byte> record) => record[6] is Full or FirstPart;

    internal static bool Ends(ReadOnlySpan<byte> record) => record[6] is Full or LastPart;

    /// <summary>The length that the header at the start of the bytes claims; null if there are fewer bytes than a header.</summary>
    internal static int? ClaimedLength(ReadOnlySpan<byte> bytes) =>
        bytes.Length < HeaderBytes ? null : HeaderBytes + BinaryPrimitives.ReadUInt16LittleEndian(bytes[4..]);

    /// <summary>The length of the good record at the start of the bytes; null if there is none.</summary>
    internal static int? Length(ReadOnlySpan<byte> bytes)
    {
        if (ClaimedLength(bytes) is not { } length || length > bytes.Length || bytes[6] is < Full or > LastPart)
            return null;
        return MatchesChecksum(bytes[..length]) ? length : null;
    }

    /// <summary>The checksum does not cover the length.</summary>
    internal static bool MatchesChecksum(ReadOnlySpan<byte> record) =>
        Checksum(record[6..]) == BinaryPrimitives.ReadUInt32LittleEndian(record);

    /// <summary>The checksum of a record's type and content.</summary>
    internal static uint Checksum(ReadOnlySpan<byte> typeAndContent) => Masked(Crc32C(typeAndContent));

    /// <summary>How many bytes of a part of a log are whole records and padding. The part begins with a block.</summary>
    internal static int WholeLength(ReadOnlySpan<byte> blocks)
    {
        for (var offset = 0; offset < blocks.Length; )
        {
            var left = BlockBytes - (offset % BlockBytes);
            if ((left < HeaderBytes ? left : Length(blocks[offset..Math.Min(blocks.Length, offset + left)])) is not { } length)
                return offset;
            offset += length;
        }
        return blocks.Length;
    }

    /// <summary>The whole batches of a log, or entries of a manifest, before the first bad record.</summary>
    internal static IEnumerable<byte[]> WholeContents(byte[] log)
    {
        byte[] content = [];
        foreach (var block in log.Chunk(BlockBytes))
            for (var offset = 0; block.Length - offset >= HeaderBytes; )
            {
                if (Length(block.AsSpan(offset)) is not { } length)
                    yield break;
                var record = block.AsSpan(offset, length);
                content = [.. Begins(record) ? [] : content, .. record[HeaderBytes..]];
                offset += length;
                if (Ends(record))
                    yield return content;
            }
    }

    /// <summary>Appends the records of a batch, or of an entry of a manifest.</summary>
    internal static void Append(Stream log, ReadOnlySpan<byte> content)
    {
        for (var isFirst = true; !content.IsEmpty; isFirst = false)
        {
            if (Left() < HeaderBytes)
                log.Write(new byte[Left()]);
            var part = content[..Math.Min(content.Length, Left() - HeaderBytes)];
            content = content[part.Length..];
            byte[] record = [.. new byte[HeaderBytes], .. part];
            record[6] = content.IsEmpty ? (isFirst ? Full : LastPart) : (isFirst ? FirstPart : MiddlePart);
            BinaryPrimitives.WriteUInt16LittleEndian(record.AsSpan(4), (ushort)part.Length);
            BinaryPrimitives.WriteUInt32LittleEndian(record, Checksum(record.AsSpan(6)));
            log.Write(record);
        }

        int Left() => BlockBytes - (int)(log.Position % BlockBytes);
    }

    private static uint Masked(uint crc) => BitOperations.RotateRight(crc, 15) + 0xa282ead8;

    /// <summary>Continues the checksum of the bytes before.</summary>
    internal static uint Crc32C(ReadOnlySpan<byte> bytes, uint before = 0)
    {
        var crc = ~before;
        for (; bytes.Length >= sizeof(ulong); bytes = bytes[sizeof(ulong)..])
            crc = BitOperations.Crc32C(crc, BinaryPrimitives.ReadUInt64LittleEndian(bytes));
        foreach (var value in bytes)
            crc = BitOperations.Crc32C(crc, value);
        return ~crc;
    }
}
