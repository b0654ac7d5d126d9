namespace Actors.Protocol.Node.Proposing;

/// <summary>The items that need attention, soonest first.</summary>
internal sealed class Timers
{
    private readonly PriorityQueue<Timed, TimeSpan> _queue = new();

    /// <summary>When the next item is due; null if none is.</summary>
    public TimeSpan? Next
    {
        get
        {
            while (_queue.TryPeek(out var timed, out var due))
            {
                if (timed.Due == due)
                    return due;
                _queue.Dequeue();
            }
            return null;
        }
    }

    /// <summary>All items with a due time, each once.</summary>
    public IEnumerable<Timed> Waiting =>
        _queue.UnorderedItems.Where(item => item.Element.Due == item.Priority).Select(item => item.Element).Distinct();

    public void Set(Timed timed, TimeSpan due)
    {
        timed.Due = due;
        _queue.Enqueue(timed, due);
    }

    /// <summary>Takes one item that is due at <paramref name="now"/>; null if none is.</summary>
    public Timed? TryTake(TimeSpan now)
    {
        if (Next is not { } due || due > now)
            return null;
        var timed = _queue.Dequeue();
        timed.Due = null;
        return timed;
    }
}

/// <summary>An item that needs attention at some time. Setting a new time cancels the old one.</summary>
internal abstract class Timed
{
    /// <summary>When it needs attention; null if never.</summary>
    public TimeSpan? Due { get; set; }
}
