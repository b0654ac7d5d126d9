using Actors.Streaming.Queues;

namespace Actors.Streaming.Orleans10;

/// <summary>What the cache has of one stream: its events in order, and the places of its subscriptions.</summary>
/// <param name="start">The first position from which memory has all its events.</param>
internal sealed class StreamEvents(long start)
{
    private const int HolesMin = 64;

    private readonly List<EventBatch> _events = [];
    private int _first;

    public List<EventCursor> Cursors { get; } = [];

    /// <summary>The subscriptions that have no cursor, by their ids. Null if there are none.</summary>
    public Dictionary<Guid, Hold>? Holds { get; set; }

    public IEnumerable<IPlace> Places => Holds is null ? Cursors : Cursors.Concat<IPlace>(Holds.Values);

    /// <summary>Memory has all its events from this position on.</summary>
    public long Start { get; private set; } = start;

    public bool IsUnused => Cursors.Count == 0 && Holds is null && _first == _events.Count;

    /// <summary>The first event at a position or behind it; null if there is none.</summary>
    public EventBatch? FirstFrom(long position)
    {
        var (low, high) = (_first, _events.Count);
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (_events[middle].Position < position)
                low = middle + 1;
            else
                high = middle;
        }
        return low < _events.Count ? _events[low] : null;
    }

    public void Add(EventBatch events) => _events.Add(events);

    /// <summary>Forgets the first event.</summary>
    public void RemoveFirst()
    {
        var position = _events[_first].Position;
        foreach (var place in Places)
            place.OnEvicting(position);
        (_events[_first++], Start) = (null!, position + 1);
        if (_first < HolesMin || 2 * _first < _events.Count)
            return;
        _events.RemoveRange(0, _first);
        _first = 0;
    }
}
