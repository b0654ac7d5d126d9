using System.Buffers;
using Actors.Protocol.Register;
using Actors.Streaming.Queues;
using Orleans.Serialization;

namespace Actors.Streaming.Failures;

/// <summary>An entry in the log of failures: a failure, or the end of an earlier one.</summary>
/// <param name="Failure">The failure; null if it is an end.</param>
/// <param name="Over">The failure that was sent again or removed.</param>
internal readonly record struct FailureEntry(StreamFailure? Failure, long Over)
{
    private const byte Failed = 1,
        Ended = 2;

    public static ReadOnlyMemory<byte> Encode(Guid subscription, DateTimeOffset at, EventBatch events, FailureCause? cause = null)
    {
        var output = new ArrayBufferWriter<byte>();
        output.WriteByte(Failed);
        output.WriteBytes(subscription.ToByteArray());
        output.WriteNumber(at.ToUnixTimeMilliseconds());
        output.WriteNumber(events.Position);
        output.Write(events.Encode().Span);
        cause?.AppendTo(output);
        return output.WrittenMemory;
    }

    public static ReadOnlyMemory<byte> EncodeEnd(long id)
    {
        var output = new ArrayBufferWriter<byte>();
        output.WriteByte(Ended);
        output.WriteNumber(id);
        return output.WrittenMemory;
    }

    /// <summary>Reads an entry; null if it is of another kind.</summary>
    /// <param name="serializer">Reads the events.</param>
    /// <param name="id">Its position.</param>
    public static FailureEntry? Decode(Serializer serializer, ReadOnlyMemory<byte> entry, long id)
    {
        var input = new WireReader(entry.Span);
        switch (input.ReadByte())
        {
            case Failed:
                var subscription = new Guid(input.ReadBytes(16));
                var at = DateTimeOffset.FromUnixTimeMilliseconds(input.ReadNumber());
                var position = input.ReadNumber();
                var rest = entry[^input.Left..];
                var cause = FailureCause.TakeFrom(ref rest);
                return EventBatch.Decode(serializer, rest, position) is { } events
                    ? new(new StreamFailure(id, subscription, at, events, cause), 0)
                    : null;
            case Ended:
                return new(null, input.ReadNumber());
            default:
                return null;
        }
    }
}
