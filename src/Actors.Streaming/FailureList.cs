using Actors.Log;
using Orleans.Serialization;

namespace Actors.Streaming;

/// <summary>What is left of the failures in a log. Each look reads on from where the one before has ended.</summary>
/// <param name="log">The log of failures.</param>
/// <param name="slotsMax">How many slots count.</param>
/// <param name="serializer">Reads the events.</param>
/// <param name="select">What to keep of a failure.</param>
internal sealed class FailureList<T>(QueueLog log, int slotsMax, Serializer serializer, Func<StreamFailure, T> select)
{
    private readonly SortedDictionary<long, T> _left = [];
    private LogReader? _reader;
    private long _next;

    /// <summary>Those that are left, the oldest first. Only one call at a time.</summary>
    public async Task<IReadOnlyList<T>> ReadAsync(CancellationToken cancellationToken)
    {
        var end = await log.NextAsync(cancellationToken).ConfigureAwait(false);
        var first = Math.Max(0, end - slotsMax);
        // With a reader, it goes on where the look before has ended, even if that was given up.
        if (_reader is null)
            _next = Math.Max(_next, first);
        while (_next < end)
        {
            _reader ??= log.ReadFrom(_next);
            (var slots, _next) = await log.ReadAsync(_reader, _next, end, cancellationToken).ConfigureAwait(false);
            // It may have jumped over trimmed slots.
            if (_reader.Next != _next)
                _reader = null;
            foreach (var (position, entry) in log.EntriesIn(slots))
                Apply(position, entry);
        }
        foreach (var forgotten in _left.Keys.TakeWhile(id => log.Positions.SlotOf(id) < first).ToList())
            _left.Remove(forgotten);
        return [.. _left.Values];
    }

    private void Apply(long id, ReadOnlyMemory<byte> bytes)
    {
        if (FailureEntry.Decode(serializer, bytes, id) is not { } entry)
            return;
        if (entry.Failure is { } failure)
            _left.Add(id, select(failure));
        else
            _left.Remove(entry.Over);
    }
}
