namespace Actors.Protocol.Node.Admitting;

/// <summary>The requests that wait for a node's acceptors. Senders take turns by bytes (self-clocked fair queueing, Golestani 1994), so a
/// flooding guest delays the lease of another process by one write.</summary>
/// <remarks>One caller at a time.</remarks>
internal sealed class AcceptorQueue<TRequest>
{
    /// <summary>Beyond this, a sender that has its share of the queue is refused.</summary>
    public const int WaitingBytesMax = 32 * 1024 * 1024;

    /// <summary>What a request or message costs beside its bytes. This bounds their number too.</summary>
    private const int Overhead = 256;

    private const int MessagesMax = 4096,
        WriteBytesMin = 128 * 1024,
        WriteBytesMax = 4 * 1024 * 1024;

    private static readonly TimeSpan SlowWrite = TimeSpan.FromMilliseconds(400);

    private readonly PriorityQueue<Entry, (long Turn, long Arrival)> _entries = new();
    private readonly Dictionary<AcceptorFlow, (long LastTurn, long Bytes)> _senders = [];
    private long _arrivals,
        _earliestTurn,
        _latestTurn,
        _ownTurn,
        _bytes,
        _takenBytes;
    private int _writeBytes = 2 * WriteBytesMin;

    public bool IsEmpty => _entries.Count == 0;

    /// <summary>False if the request is refused. Its sender counts a missing vote.</summary>
    public bool TryAdd(TRequest request, string from, int messages, int bytes)
    {
        // In a backlog, small requests overtake large ones, also their sender's: they renew leases, and show that the node is alive.
        var sender = new AcceptorFlow(from, IsSmall: bytes <= WireSize.SmallBatchMax && _bytes > _writeBytes);
        var (lastTurn, waiting) = _senders.GetValueOrDefault(sender);
        if (
            _bytes >= (sender.IsSmall ? 3 : 2) * WaitingBytesMax
            || (_bytes >= WaitingBytesMax && waiting >= WaitingBytesMax / _senders.Count)
        )
            return false;
        bytes += (1 + messages) * Overhead;
        var turn = Math.Max(Math.Max(_ownTurn, lastTurn), _earliestTurn - (sender.IsSmall ? WriteBytesMin : 0)) + bytes;
        // Memory first, so that a failed allocation changes nothing.
        _senders.EnsureCapacity(_senders.Count + 1);
        _entries.Enqueue(new(request, sender, messages, bytes), (turn, _arrivals++));
        (_senders[sender], _bytes, _latestTurn) = ((turn, waiting + bytes), _bytes + bytes, Math.Max(_latestTurn, turn));
        return true;
    }

    /// <summary>Adds what the node does for itself, such as a page of its inheritance. The step yields to all waiting requests, and no
    /// later one overtakes it. It is taken alone: a vote that was collected before the node moves must not be stored afterwards.</summary>
    public void AddOwn(TRequest step) => _entries.Enqueue(new(step, null, 0, 0), (_ownTurn = _latestTurn, _arrivals++));

    /// <summary>Moves the requests of the next write to an empty list.</summary>
    public void Take(List<TRequest> taken)
    {
        _takenBytes = 0;
        for (var messages = 0; messages < MessagesMax && _entries.TryPeek(out var next, out var place); )
        {
            if (taken.Count > 0 && (next.Sender is null || _takenBytes + next.Bytes > _writeBytes))
                return;
            taken.Add(_entries.Dequeue().Request);
            if (next.Sender is not { } sender)
                return;
            (messages, _takenBytes, _bytes) = (messages + next.Messages, _takenBytes + next.Bytes, _bytes - next.Bytes);
            // Each request moves the clock, so small ones cannot starve the others.
            _earliestTurn = Math.Max(_earliestTurn + (next.Bytes / _senders.Count), place.Turn);
            if (_senders.Remove(sender, out var rest) && rest.Bytes > next.Bytes)
                _senders[sender] = (rest.LastTurn, rest.Bytes - next.Bytes);
        }
    }

    /// <summary>The taken requests are answered. No request overtakes a write, so a slow disk gets smaller writes.</summary>
    public void OnWritten(TimeSpan duration)
    {
        if (duration > SlowWrite && _takenBytes > WriteBytesMin)
            _writeBytes = (int)Math.Clamp(_takenBytes / 2, WriteBytesMin, _writeBytes);
        else if (duration < SlowWrite / 4 && _takenBytes > _writeBytes / 2)
            _writeBytes = Math.Min(WriteBytesMax, 2 * _writeBytes);
    }

    private readonly record struct Entry(TRequest Request, AcceptorFlow? Sender, int Messages, int Bytes);
}

/// <summary>A flow of an <see cref="AcceptorQueue{TRequest}"/>. As a nested generic type, it would be a slow key.</summary>
internal readonly record struct AcceptorFlow(string Sender, bool IsSmall);
