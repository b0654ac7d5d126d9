using System.Buffers;
using System.Buffers.Binary;
using System.Text;
using System.Text.Unicode;
using Actors.Protocol.Log;
using Actors.Protocol.Register;
using Actors.Streaming.Queues;

namespace Actors.Streaming.Failures;

/// <summary>Which subscriber did not take events, and why.</summary>
/// <remarks>It stands behind the events of a failure: Orleans' serializer stops at their end. Its last byte is none with
/// which they can end.</remarks>
/// <param name="Subscriber">Null if it is not known.</param>
/// <param name="Exception">As <see cref="TextOf"/> writes it; null if there was none.</param>
internal sealed record FailureCause(GrainId? Subscriber, string? Exception)
{
    private const byte Last = 1;

    private const int TextMax = 500,
        SubscriberBytesMax = 400,
        EndBytes = 3;

    /// <summary>For the lengths, and for greater numbers if the events are sent again and recorded anew.</summary>
    private const int SpareBytes = 32;

    /// <summary>The classes and messages of an exception and its causes, in one line.</summary>
    public static string TextOf(Exception exception)
    {
        var text = $"{exception.GetType().FullName}: {exception.Message.ReplaceLineEndings(" ")}";
        return exception.InnerException is { } inner
            ? $"{EventText.Cut(text, TextMax / 2)} ---> {EventText.Cut(TextOf(inner), TextMax / 2)}"
            : EventText.Cut(text, TextMax);
    }

    /// <summary>Writes as much of it as fits into the entry.</summary>
    public void AppendTo(ArrayBufferWriter<byte> entry)
    {
        var (start, room) = (entry.WrittenCount, SlotBatch.BytesMax - SpareBytes - entry.WrittenCount);
        var subscriber = Subscriber is { } known && BytesOf(known) <= Math.Min(room, SubscriberBytesMax) ? known : default;
        if (room < 0)
            return;
        var text = new byte[Math.Min(room - BytesOf(subscriber), 4 * TextMax)];
        Utf8.FromUtf16(Exception, text, out _, out var written);
        entry.WriteBytes(subscriber.Type.AsSpan());
        entry.WriteBytes(subscriber.Key.AsSpan());
        entry.WriteBytes(text.AsSpan(0, written));
        Span<byte> end = [0, 0, Last];
        BinaryPrimitives.WriteUInt16LittleEndian(end, (ushort)(entry.WrittenCount - start));
        entry.Write(end);
    }

    /// <summary>Takes the cause from the end of some events; null if there is none. Events that 0.4 has sent again still have their
    /// earlier cause, which is dropped.</summary>
    public static FailureCause? TakeFrom(ref ReadOnlyMemory<byte> events)
    {
        FailureCause? latest = null;
        while (
            events.Span is [.., var low, var high, Last]
            && !EventTrailer.Ends(events.Span)
            && low + (high << 8) + EndBytes is var length
            && length <= events.Length
        )
        {
            latest ??= Read(events.Span[^length..^EndBytes]);
            events = events[..^length];
        }
        return latest;
    }

    private static FailureCause? Read(ReadOnlySpan<byte> bytes)
    {
        try
        {
            var input = new WireReader(bytes);
            var (type, key) = (input.ReadBytes(bytes.Length).ToArray(), input.ReadBytes(bytes.Length).ToArray());
            var text = Encoding.UTF8.GetString(input.ReadBytes(bytes.Length));
            return new(type.Length > 0 ? new GrainId(new GrainType(type), new IdSpan(key)) : null, text.Length > 0 ? text : null);
        }
        catch (InvalidDataException)
        {
            // A foreign writer may have written anything.
            return null;
        }
    }

    private static int BytesOf(GrainId subscriber) => subscriber.Type.AsSpan().Length + subscriber.Key.AsSpan().Length;
}
