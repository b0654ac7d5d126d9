using System.Buffers;
using Actors.Protocol.Log;
using Actors.Protocol.Register;

namespace Actors.Streaming.Queues;

/// <summary>How far the subscriptions of a queue are.</summary>
/// <param name="End">The position behind all events that were read.</param>
/// <param name="Lags">Those that lack some of these events.</param>
internal sealed record Delivery(long End, IReadOnlyList<Lag> Lags)
{
    /// <summary>If more subscriptions of a stream lag, they are stored as one.</summary>
    private const int LagsOfStreamMax = 16;

    /// <summary>All subscriptions have the events before this position.</summary>
    public long Position { get; } = Lags.Count == 0 ? End : Lags.Min(static lag => lag.Position);

    /// <summary>Finds where the next agent can begin, so that the other streams need not go back with those that wait.</summary>
    /// <param name="delivered">The stored progress. A subscription behind it is in a replay.</param>
    /// <param name="recent">Subscriptions that lack only events from this position on are not worth listing.</param>
    /// <returns>The position, the subscriptions that lack events before it, and how many replays did not fit.</returns>
    public (long Passed, byte[]? Lags, int LeftOut) Summarize(long delivered, long recent)
    {
        var passed = Lags.Where(lag => lag.Position >= recent).Select(static lag => lag.Position).Append(End).Min();
        var waiting = Lags.Where(lag => lag.Position >= delivered && lag.Position < passed)
            .GroupBy(static lag => lag.Stream)
            .SelectMany(static stream =>
                stream.Count() <= LagsOfStreamMax ? stream.ToList() : [new(stream.Key, Guid.Empty, stream.Min(static lag => lag.Position))]
            );
        List<Lag> listed = [.. Lags.Where(lag => lag.Position < delivered).Concat(waiting).OrderBy(static lag => lag.Position)];
        var bytes = Lag.Encode(listed, out var leftOut);
        return (leftOut == 0 ? passed : listed[^leftOut].Position, bytes, listed[^leftOut..].Count(lag => lag.Position < delivered));
    }
}

/// <summary>A subscription may lack the events of its stream from a position on.</summary>
/// <param name="Subscription">Empty for all subscriptions of the stream.</param>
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
