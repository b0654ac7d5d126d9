namespace Actors.Streaming.Queues;

/// <summary>For how long the events of a queue have waited. They have no time of their own, and clocks of silos may differ, so an age
/// counts from when an agent first saw the event. It is never too great.</summary>
internal sealed class EventAges(TimeProvider time)
{
    public const int MarksMax = 32;

    private readonly Lock _lock = new();
    private readonly long _begun = time.GetTimestamp();

    /// <summary>The events before each position were there at that time. Both rise.</summary>
    private readonly List<(long End, TimeSpan At)> _marks = [];

    private TimeSpan Now => time.GetElapsedTime(_begun);

    /// <summary>Goes on with what the agent before has stored.</summary>
    public void Begin(IEnumerable<AgeMark> stored)
    {
        lock (_lock)
            _marks.AddRange(stored.Select(mark => (mark.End, Now - TimeSpan.FromSeconds(mark.Seconds))));
    }

    /// <summary>The events from one position up to another wait now.</summary>
    public void Note(long first, long end)
    {
        lock (_lock)
        {
            _marks.RemoveAll(mark => mark.End <= first);
            if (end > (_marks is [.., var last] ? last.End : first))
                _marks.Add((end, Now));
            // The mark whose events lose the least part of their age. The oldest one stays exact.
            if (_marks.Count > MarksMax)
                _marks.RemoveAt(
                    Enumerable.Range(1, _marks.Count - 2).MinBy(i => (_marks[i + 1].At - _marks[i - 1].At) / (Now - _marks[i - 1].At))
                );
        }
    }

    public TimeSpan Of(long position)
    {
        lock (_lock)
            return _marks.FindIndex(mark => mark.End > position) is >= 0 and var first ? Now - _marks[first].At : TimeSpan.Zero;
    }

    /// <summary>The events before this position have at least some age.</summary>
    public long EndOf(TimeSpan age)
    {
        lock (_lock)
            return _marks.FindLast(mark => Now - mark.At >= age).End;
    }

    /// <summary>The ages of the events before a position, for the next agent.</summary>
    public AgeMark[] Before(long position)
    {
        lock (_lock)
            return [.. _marks.Where(mark => mark.End <= position).Select(mark => new AgeMark(mark.End, (int)(Now - mark.At).TotalSeconds))];
    }
}

/// <summary>The events before a position had waited for so many seconds.</summary>
internal readonly record struct AgeMark(long End, int Seconds);
