using System.Buffers;
using System.Buffers.Binary;

namespace Actors.Streaming.Queues;

/// <summary>Narrows an entry to some of its events, and to some subscriptions.</summary>
/// <remarks>It stands behind the events, where Orleans' serializer does not look, and has the form of an empty cause of a failure. So 0.9
/// delivers the whole entry to all, and drops the trailer from a dead letter, which may be that of another subscription.</remarks>
/// <param name="First">See <see cref="EventBatch.First"/>.</param>
/// <param name="Addressee">See <see cref="EventBatch.Addressee"/>.</param>
internal readonly record struct EventTrailer(int First, Guid? Addressee)
{
    private const byte BodyBytes = 24;

    private const int Bytes = BodyBytes + 3;

    public static bool Ends(ReadOnlySpan<byte> events) => events.Length >= Bytes && events[^Bytes..] is [0, 0, 0, .., BodyBytes, 0, 1];

    /// <summary>Takes it from the end of some events; the default if there is none.</summary>
    public static EventTrailer TakeFrom(ref ReadOnlyMemory<byte> events)
    {
        if (!Ends(events.Span))
            return default;
        var bytes = events.Span[^Bytes..];
        events = events[..^Bytes];
        return new(BinaryPrimitives.ReadInt32LittleEndian(bytes[4..]), bytes[3] == 0 ? null : new Guid(bytes[8..BodyBytes]));
    }

    /// <summary>Writes nothing if it narrows nothing.</summary>
    public void AppendTo(ArrayBufferWriter<byte> entry)
    {
        if (this == default)
            return;
        Span<byte> head = [0, 0, 0, Convert.ToByte(Addressee is not null), 0, 0, 0, 0];
        BinaryPrimitives.WriteInt32LittleEndian(head[4..], First);
        entry.Write([.. head, .. Addressee.GetValueOrDefault().ToByteArray(), BodyBytes, (byte)0, (byte)1]);
    }
}
