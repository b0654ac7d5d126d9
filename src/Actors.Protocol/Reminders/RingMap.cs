namespace Actors.Protocol.Reminders;

/// <summary>A value for each hash of the ring, at first the default. Neighbours with equal values take no extra room.</summary>
internal sealed class RingMap<T>
{
    private readonly List<uint> _firsts = [0];
    private readonly List<T?> _values = [default];

    public T? this[uint hash] => _values[IndexOf(hash)];

    public IEnumerable<(RingPart Part, T? Value)> All => In(RingPart.Whole[0]);

    /// <summary>The runs of equal values, cut to a part, in order. The map must not change meanwhile.</summary>
    public IEnumerable<(RingPart Part, T? Value)> In(RingPart part)
    {
        for (var i = IndexOf(part.First); i < _firsts.Count && _firsts[i] <= part.Last; i++)
        {
            var last = i + 1 < _firsts.Count ? _firsts[i + 1] - 1 : uint.MaxValue;
            yield return (new(Math.Max(_firsts[i], part.First), Math.Min(last, part.Last)), _values[i]);
        }
    }

    /// <summary>The run that has a hash.</summary>
    public RingPart Around(uint hash) => In(new(_firsts[IndexOf(hash)], uint.MaxValue)).First().Part;

    public void Set(RingPart part, T? value)
    {
        var (first, end) = (Split(part.First), part.Last == uint.MaxValue ? _firsts.Count : Split(part.Last + 1));
        _values[first] = value;
        Remove(first + 1, end - first - 1);
        JoinWithEarlier(first + 1);
        JoinWithEarlier(first);
    }

    private int IndexOf(uint hash) => _firsts.BinarySearch(hash) is var found && found >= 0 ? found : ~found - 1;

    private int Split(uint first)
    {
        var at = IndexOf(first);
        if (_firsts[at] == first)
            return at;
        _firsts.Insert(at + 1, first);
        _values.Insert(at + 1, _values[at]);
        return at + 1;
    }

    private void JoinWithEarlier(int at)
    {
        if (at > 0 && at < _firsts.Count && EqualityComparer<T?>.Default.Equals(_values[at - 1], _values[at]))
            Remove(at, 1);
    }

    private void Remove(int at, int count)
    {
        _firsts.RemoveRange(at, count);
        _values.RemoveRange(at, count);
    }
}
