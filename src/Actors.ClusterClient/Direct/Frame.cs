using System.Buffers;
using System.Buffers.Binary;
using System.Runtime.InteropServices;

namespace Actors.ClusterClient.Direct;

/// <summary>What a direct connection carries, in both directions: the length of the body and the number of the request (4 bytes each,
/// little-endian), the kind (1 byte), and the body.</summary>
/// <param name="Number">An answer has the number of its request.</param>
/// <param name="Kind">What the body is.</param>
/// <param name="Body">At most <see cref="BodyBytesMax"/>.</param>
internal readonly record struct Frame(uint Number, FrameKind Kind, ReadOnlyMemory<byte> Body)
{
    /// <summary>The most bytes of a body: 2 MiB. Batches and answers have at most 1 MiB plus one value.</summary>
    public const int BodyBytesMax = 2 * 1024 * 1024;

    private const int HeaderBytes = 9;

    /// <summary>Takes the first frame off a buffer.</summary>
    /// <param name="buffer">What has come.</param>
    /// <param name="bytesMax">The most bytes that its body may have.</param>
    /// <param name="frame">The frame.</param>
    /// <param name="pool">Lends the memory of the body, until <see cref="Return"/>; null for memory that stays valid.</param>
    /// <returns>False if the buffer does not have all of it.</returns>
    /// <exception cref="InvalidDataException">It is longer.</exception>
    public static bool TryRead(ref ReadOnlySequence<byte> buffer, int bytesMax, out Frame frame, ArrayPool<byte>? pool = null)
    {
        frame = default;
        if (buffer.Length < HeaderBytes)
            return false;
        Span<byte> header = stackalloc byte[HeaderBytes];
        buffer.Slice(0, HeaderBytes).CopyTo(header);
        var length = BinaryPrimitives.ReadUInt32LittleEndian(header);
        if (length > bytesMax)
            throw new InvalidDataException($"A frame says that it has {length} bytes. It may have {bytesMax}.");
        if (buffer.Length < HeaderBytes + length)
            return false;
        var number = BinaryPrimitives.ReadUInt32LittleEndian(header[4..]);
        var body = pool?.Rent((int)length) ?? GC.AllocateUninitializedArray<byte>((int)length);
        buffer.Slice(HeaderBytes, length).CopyTo(body);
        frame = new Frame(number, (FrameKind)header[8], body.AsMemory(0, (int)length));
        buffer = buffer.Slice(HeaderBytes + length);
        return true;
    }

    /// <summary>Gives the memory of the body back to its pool. Nothing may refer to it any more.</summary>
    public void Return(ArrayPool<byte> pool)
    {
        if (MemoryMarshal.TryGetArray(Body, out var body))
            pool.Return(body.Array!);
    }

    /// <summary>Appends the frame to a buffer.</summary>
    public void WriteTo(IBufferWriter<byte> output) => Write(output, Number, Kind, Body.Span);

    /// <summary>Appends a frame to a buffer.</summary>
    public static void Write(IBufferWriter<byte> output, uint number, FrameKind kind, ReadOnlySpan<byte> body)
    {
        // Room for all of it at once: a buffer that grows step by step is copied each time.
        var frame = output.GetSpan(HeaderBytes + body.Length);
        BinaryPrimitives.WriteInt32LittleEndian(frame, body.Length);
        BinaryPrimitives.WriteUInt32LittleEndian(frame[4..], number);
        frame[8] = (byte)kind;
        body.CopyTo(frame[HeaderBytes..]);
        output.Advance(HeaderBytes + body.Length);
    }
}

/// <summary>What the body of a <see cref="Frame"/> is.</summary>
internal enum FrameKind : byte
{
    /// <summary>A batch for the acceptors of the node.</summary>
    Batch,

    /// <summary>The answer to a batch.</summary>
    Answer,

    /// <summary>Nothing: the node belongs to another cluster or epoch than the sender says.</summary>
    Foreign,

    /// <summary>Why the node could not answer, as text.</summary>
    Failure,

    /// <summary>Entries of a log for the node to append.</summary>
    Entries,
}
