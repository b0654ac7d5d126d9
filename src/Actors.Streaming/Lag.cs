using System.Buffers;
using Actors.Protocol.Log;
using Actors.Protocol.Register;

namespace Actors.Streaming;

/// <summary>How far the subscriptions of a queue are.</summary>
/// <param name="Position">All of them have the events before this position.</param>
/// <param name="Replays">Those that read events which count as delivered.</param>
internal sealed record Delivery(long Position, IReadOnlyList<Lag> Replays);

/// <summary>A subscription may lack the events of its stream from a position on.</summary>
/// <param name="Stream">The stream.</param>
/// <param name="Subscription">Empty if Orleans only holds the place while it looks for the subscriptions of the stream.</param>
/// <param name="Position">The first event that it may lack.</param>
internal readonly record struct Lag(StreamId Stream, Guid Subscription, long Position)
{
    /// <summary>In Base64, they fit into a register beside the rest of the progress.</summary>
    private const int BytesMax = 40 * 1024;

    /// <summary>Writes as many as fit into the progress of a queue: 500 if the namespace and key of a stream have 55 bytes.</summary>
    /// <returns>Null if there are none.</returns>
    public static byte[]? Encode(IReadOnlyList<Lag> lags, out int leftOut)
    {
        var (output, length) = (new ArrayBufferWriter<byte>(), 0);
        leftOut = lags.Count;
        foreach (var lag in lags)
        {
            output.WriteBytes(lag.Stream.Namespace.Span);
            output.WriteBytes(lag.Stream.Key.Span);
            output.WriteBytes(lag.Subscription.ToByteArray());
            output.WriteNumber(lag.Position);
            if (output.WrittenCount > BytesMax)
                break;
            (length, leftOut) = (output.WrittenCount, leftOut - 1);
        }
        return length == 0 ? null : output.WrittenSpan[..length].ToArray();
    }

    public static List<Lag> Decode(byte[]? bytes)
    {
        var lags = new List<Lag>();
        for (var input = new WireReader(bytes); !input.AtEnd; )
        {
            var stream = StreamId.Create(input.ReadBytes(SlotBatch.BytesMax), input.ReadBytes(SlotBatch.BytesMax));
            lags.Add(new(stream, new Guid(input.ReadBytes(16)), input.ReadNumber()));
        }
        return lags;
    }
}
