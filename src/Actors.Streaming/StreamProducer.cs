using Actors.Protocol.Log;
using Actors.Streaming.Failures;
using Actors.Streaming.Queues;
using Orleans.Serialization;

namespace Actors.Streaming;

/// <summary>Makes entries of the events that a producer sends.</summary>
internal static class StreamProducer
{
    /// <summary>The most bytes of an entry: 59 KiB. It also fits into the log of failures.</summary>
    public const int BytesMax = SlotBatch.BytesMax - FailureLog.OverheadBytes;

    /// <summary>Appends events, all in one entry if they fit. Otherwise there are several, and the next one follows when the one before is
    /// durable.</summary>
    /// <exception cref="ArgumentException">An event is too large. Nothing was sent.</exception>
    public static async Task SendAsync<T>(
        Serializer serializer,
        StreamId stream,
        IEnumerable<T> events,
        Dictionary<string, object>? context,
        Func<ReadOnlyMemory<byte>, Task> append
    )
    {
        // Written at once, because the caller may change its events once this method returns.
        foreach (var entry in EntriesOf(serializer, stream, [.. events.Cast<object>()], context))
            await append(entry).ConfigureAwait(false);
    }

    private static List<ReadOnlyMemory<byte>> EntriesOf(
        Serializer serializer,
        StreamId stream,
        List<object> events,
        Dictionary<string, object>? context
    )
    {
        if (events.Count == 0)
            return [];
        var entry = EventBatch.Encode(serializer, stream, events, context);
        if (entry.Length <= BytesMax)
            return [entry];
        if (events.Count == 1)
            throw new ArgumentException(
                $"An event for stream {stream} has {entry.Length} bytes with its stream and its request context; at most {BytesMax} "
                    + "are allowed. Nothing was sent. Store the data elsewhere, for example in a grain's state, and send its key."
            );
        var half = events.Count / 2;
        return [.. EntriesOf(serializer, stream, events[..half], context), .. EntriesOf(serializer, stream, events[half..], context)];
    }
}
