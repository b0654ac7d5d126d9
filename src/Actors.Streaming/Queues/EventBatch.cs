using System.Buffers;
using Actors.Protocol.Log;
using Actors.Protocol.Node;
using Actors.Protocol.Register;
using Orleans.Serialization;
using Orleans.Streams;

namespace Actors.Streaming.Queues;

/// <summary>An entry of a queue's log: events of one stream that were sent together. The events stay as they were written until a
/// subscriber reads them.</summary>
[GenerateSerializer, Immutable, Alias("actors.stream-events")]
internal sealed class EventBatch : IBatchContainer
{
    private const byte Version = 1;

    /// <summary>About what an object of this class takes in memory besides the events.</summary>
    private const int OverheadBytes = 256;

    [NonSerialized]
    private readonly Serializer _serializer;

    /// <summary>Made by the serializer too.</summary>
    [GeneratedActivatorConstructor]
    public EventBatch(Serializer serializer) => _serializer = serializer;

    [Id(0)]
    public StreamId StreamId { get; init; }

    /// <summary>The position in the log: see <see cref="EventPosition"/>.</summary>
    [Id(1)]
    public long Position { get; init; }

    /// <summary>The place in <see cref="SequenceToken"/>.</summary>
    [Id(2)]
    public int Place { get; init; }

    /// <summary>The first event of the entry that counts.</summary>
    [Id(3)]
    public int First { get; init; }

    /// <summary>How many events count. 0 if the batch only stands for its token.</summary>
    [Id(4)]
    public int Count { get; init; }

    /// <summary>The producer's request context; empty if there was none.</summary>
    [Id(5)]
    public ReadOnlyMemory<byte> Context { get; init; }

    [Id(6)]
    public ReadOnlyMemory<byte> Events { get; init; }

    /// <summary>The subscription that gets resent events; empty for all explicit ones, and null for all. Only agents know it.</summary>
    [field: NonSerialized]
    public Guid? Addressee { get; private init; }

    public StreamSequenceToken SequenceToken => EventPosition.Token(Position, Place);

    /// <summary>What the batch takes in memory.</summary>
    public int Bytes => OverheadBytes + Context.Length + Events.Length;

    /// <summary>The events of a type. Each has the same token for subscribers of all types.</summary>
    public IEnumerable<Tuple<T, StreamSequenceToken>> GetEvents<T>() =>
        ReadEvents().Where(static each => Is<T>(each.Event)).Select(static each => Tuple.Create((T)each.Event, each.Token));

    /// <summary>Reads them anew for each subscriber, because subscribers may change what they get.</summary>
    public IEnumerable<(object Event, StreamSequenceToken Token)> ReadEvents()
    {
        if (Count == 0)
            yield break;
        var events = _serializer.Deserialize<List<object>>(Events)!;
        for (var place = First; place < First + Count; place++)
            yield return (events[place], EventPosition.Token(Position, place));
    }

    public bool ImportRequestContext()
    {
        if (ReadContext() is not { } context)
            return false;
        RequestContextExtensions.Import(context);
        return true;
    }

    public Dictionary<string, object>? ReadContext() =>
        Context.IsEmpty ? null : _serializer.Deserialize<Dictionary<string, object>>(Context);

    /// <summary>Whether a subscription gets the events. An empty id stands for unknown subscriptions, which may get them.</summary>
    public bool IsFor(Guid subscription) =>
        Addressee is not { } addressee
        || subscription == addressee
        || subscription == Guid.Empty
        || (addressee == Guid.Empty && IsExplicit(subscription));

    /// <summary>Orleans marks the ids of implicit subscriptions in their last byte.</summary>
    public static bool IsExplicit(Guid subscription) => subscription.ToByteArray()[^1] < 0x80;

    /// <summary>The batch for another <see cref="Addressee"/>.</summary>
    public EventBatch For(Guid? addressee) => Part(Place, First, Count, addressee);

    /// <summary>The batch without the events before one of them; the whole batch for any other token.</summary>
    public EventBatch StartingAt(StreamSequenceToken? token) =>
        token?.SequenceNumber == Position && token.EventIndex > First && token.EventIndex < First + Count
            ? Part(Place, token.EventIndex, First + Count - token.EventIndex)
            : this;

    /// <summary>The batch under another token.</summary>
    public EventBatch At(int place) => place == Place ? this : Part(place, First, Count);

    /// <summary>The batch from one event on. That event comes alone, under its own token: Orleans sometimes skips what has the token that a
    /// subscriber asked for.</summary>
    public IEnumerable<EventBatch> From(int place)
    {
        var last = First + Count - 1;
        yield return Part(place, Math.Min(place, last), 1);
        if (place < last)
            yield return Part(Place, place + 1, last - place);
    }

    /// <summary>Each event alone, under its own token.</summary>
    public IEnumerable<EventBatch> Split() => Enumerable.Range(First, Count).Select(place => Part(place, place, 1));

    /// <summary>A batch without events. It only stands for a token.</summary>
    public static EventBatch StandIn(StreamId stream, StreamSequenceToken token) =>
        new(serializer: null!)
        {
            StreamId = stream,
            Position = token.SequenceNumber,
            Place = token.EventIndex,
        };

    /// <summary>An entry of the log.</summary>
    /// <param name="serializer">Writes the events.</param>
    /// <param name="events">One event or more.</param>
    /// <param name="context">The producer's request context, if there is one.</param>
    public static ReadOnlyMemory<byte> Encode(
        Serializer serializer,
        StreamId stream,
        List<object> events,
        Dictionary<string, object>? context
    )
    {
        var output = Begin(stream, events.Count, context is { Count: > 0 } ? serializer.SerializeToArray(context) : []);
        serializer.Serialize(events, output);
        return WireBuffer.Finish(output);
    }

    /// <summary>The entry of the log that the batch was read from.</summary>
    public ReadOnlyMemory<byte> Encode()
    {
        var output = Begin(StreamId, First + Count, Context.Span);
        output.Write(Events.Span);
        new EventTrailer(First, Addressee).AppendTo(output);
        return WireBuffer.Finish(output);
    }

    private static ArrayBufferWriter<byte> Begin(StreamId stream, int count, ReadOnlySpan<byte> context)
    {
        var output = WireBuffer.Take();
        output.WriteByte(Version);
        output.WriteBytes(stream.Namespace.Span);
        output.WriteBytes(stream.Key.Span);
        output.WriteNumber(count);
        output.WriteBytes(context);
        return output;
    }

    /// <summary>Reads an entry of the log; null if it holds no events.</summary>
    public static EventBatch? Decode(Serializer serializer, ReadOnlyMemory<byte> entry, long position)
    {
        try
        {
            return entry.IsEmpty || entry.Span[0] != Version ? null : Read(serializer, entry, position);
        }
        catch (Exception exception) when (exception is InvalidDataException or ArgumentException)
        {
            // A foreign writer may have written anything.
            return null;
        }
    }

    private static EventBatch Read(Serializer serializer, ReadOnlyMemory<byte> entry, long position)
    {
        var input = new WireReader(entry.Span[1..]);
        var stream = StreamId.Create(input.ReadBytes(SlotBatch.BytesMax), input.ReadBytes(SlotBatch.BytesMax));
        var count = (int)input.ReadNumber();
        var context = input.ReadBytes(SlotBatch.BytesMax).Length;
        var events = entry[^input.Left..];
        var (first, addressee) = EventTrailer.TakeFrom(ref events);
        return new EventBatch(serializer)
        {
            StreamId = stream,
            Position = position,
            Place = EventPosition.InTurn,
            First = first,
            Count = count - first,
            Context = entry[^(input.Left + context)..^input.Left],
            Events = events,
            Addressee = addressee,
        };
    }

    /// <summary>Whether a cast succeeds. It also does for null, and between an enum and its number.</summary>
    private static bool Is<T>(object? value) =>
        value is T || (value is null ? default(T) is null : Unboxed(value.GetType()) == Unboxed(typeof(T)));

    private static Type Unboxed(Type type) => type.IsEnum ? type.GetEnumUnderlyingType() : type;

    private EventBatch Part(int place, int first, int count) => Part(place, first, count, Addressee);

    private EventBatch Part(int place, int first, int count, Guid? addressee) =>
        new(_serializer)
        {
            StreamId = StreamId,
            Position = Position,
            Place = place,
            First = first,
            Count = count,
            Context = Context,
            Events = Events,
            Addressee = addressee,
        };
}
