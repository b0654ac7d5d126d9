using System.Buffers;
using Actors.Protocol.Register;

namespace Actors.Streaming.Queues;

/// <summary>
/// The last delivered event of each stream of a queue. A subscriber that resumes with its token lacks nothing, however much of the queue
/// was trimmed since. Only the most recently active streams are known, by their hashes: any other one may have events up to a floor.
/// </summary>
/// <param name="floor">Events before this position are unknown.</param>
internal sealed class LastEvents(long floor)
{
    /// <summary>So many fit into a register, with 16 bytes for each.</summary>
    public const int StreamsMax = 4000;

    /// <summary>If more events wait for a subscription, the oldest ones count as delivered here.</summary>
    private const int WaitingMax = 512 * 1024;

    private const byte Version = 1;

    private readonly Dictionary<uint, (long Position, int Place)> _last = [];
    private readonly Queue<(long Position, int Place, uint Stream)> _waiting = new();
    private long _floor = floor;

    /// <summary>The agent began here. Earlier events that still wait are not noted by <see cref="Add"/>: they must be read.</summary>
    public long Unread { get; set; }

    /// <summary>The events before this position count.</summary>
    public long Position { get; private set; } = floor;

    /// <summary>False if a stream has no delivered event from one on.</summary>
    public bool MayHave(StreamId stream, long position, long place) =>
        position < _floor
        || (
            _last.TryGetValue(HashOf(stream), out var last)
            && (last.Position > position || (last.Position == position && last.Place >= place))
        );

    /// <summary>Notes the next events of the queue. They count once they are delivered.</summary>
    public void Add(EventBatch events)
    {
        _waiting.Enqueue((events.Position, events.First + events.Count - 1, HashOf(events.StreamId)));
        if (_waiting.Count < WaitingMax)
            return;
        if (Position < Unread)
            OnMissed(Position = Unread);
        AdvanceTo(_waiting.Peek().Position + 1);
    }

    /// <summary>Takes the events from <see cref="Position"/> up to another one, which were delivered and have been read from the
    /// log.</summary>
    public void CatchUp(IEnumerable<EventBatch> read, long end)
    {
        foreach (var events in read.Where(events => events.Position >= Position && events.Position < end))
            Count(events.Position, events.First + events.Count - 1, HashOf(events.StreamId));
        Position = Math.Max(Position, end);
    }

    /// <summary>The events before a position were delivered.</summary>
    public void AdvanceTo(long position)
    {
        if (Position < Unread)
            return;
        Position = Math.Max(Position, position);
        while (_waiting.TryPeek(out var next) && next.Position < position)
            Count(next.Position, next.Place, _waiting.Dequeue().Stream);
    }

    /// <summary>Some events before a position could not be read.</summary>
    public void OnMissed(long position) => _floor = Math.Max(_floor, position);

    public byte[] Encode()
    {
        ForgetOldest();
        var output = new ArrayBufferWriter<byte>();
        output.WriteByte(Version);
        output.WriteNumber(_floor);
        output.WriteNumber(Position);
        foreach (var (stream, (position, place)) in _last)
        {
            output.WriteNumber(stream);
            output.WriteNumber(Position - position);
            output.WriteNumber(place);
        }
        return output.WrittenSpan.ToArray();
    }

    /// <summary>Reads them; null if the bytes are something else.</summary>
    public static LastEvents? Decode(ReadOnlySpan<byte> bytes)
    {
        try
        {
            var input = new WireReader(bytes);
            if (input.ReadByte() != Version)
                return null;
            var read = new LastEvents(input.ReadNumber()) { Position = input.ReadNumber() };
            while (!input.AtEnd)
                read._last[(uint)input.ReadNumber()] = (read.Position - input.ReadNumber(), (int)input.ReadNumber());
            return read;
        }
        catch (InvalidDataException)
        {
            return null;
        }
    }

    /// <summary>The same in all processes: Orleans finds the queue of a stream by it.</summary>
    private static uint HashOf(StreamId stream) => (uint)stream.GetHashCode();

    private void Count(long position, int place, uint stream)
    {
        _last[stream] = (position, place);
        if (_last.Count == 2 * StreamsMax)
            ForgetOldest();
    }

    private void ForgetOldest()
    {
        foreach (var (stream, last) in _last.OrderByDescending(static each => each.Value.Position).Skip(StreamsMax))
        {
            _last.Remove(stream);
            OnMissed(last.Position + 1);
        }
    }
}
