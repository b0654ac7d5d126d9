using Actors.Streaming.Orleans10;
using Actors.Streaming.Queues;
using Orleans.Serialization;

namespace Actors.Streaming.Agents;

/// <summary>Reads events from the log for subscriptions that need earlier ones than memory has. Many fall behind together, for example
/// while a database is down, and then catch up at different speeds. So a read begins when one of them waits, and serves all that lag at
/// that place: the slower ones keep their events until they get to them. No subscription waits for another one to make room.</summary>
internal sealed class HistoryReader(QueueLog log, EventCache cache, Serializer serializer)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>Those of <see cref="EventCache.Lagging"/> that have asked for a read.</summary>
    private readonly HashSet<EventCursor> _asking = [];

    /// <summary>Runs until the agent ends. Every other read is for the subscription that lags least, so that it waits for no long
    /// search of another.</summary>
    public async Task RunAsync()
    {
        QueueReader[] readers = [log.NewReader(), log.NewReader()];
        for (var turn = 0; ; turn ^= 1)
            if (FindStarts() is var (first, last))
                await (turn == 0 || first == last ? ReadAsync(readers[0], first) : ReadAsync(readers[1], last)).ConfigureAwait(false);
            else
                await cache.LogReads.WaitToReadAsync(cache.Ended).ConfigureAwait(false);
    }

    /// <summary>Where to read for the first and the last subscription that waits; null if none does.</summary>
    private (long First, long Last)? FindStarts()
    {
        lock (cache.Lock)
        {
            while (cache.LogReads.TryRead(out var cursor))
                _asking.Add(cursor);
            cache.Lagging.RemoveWhere(static cursor => !cursor.IsBehindMemory);
            _asking.IntersectWith(cache.Lagging);
            var places = _asking.Where(static cursor => cursor.IsWaiting).Select(static cursor => cursor.Next).ToList();
            return places.Count == 0 ? null : (StartFor(places.Min()), StartFor(places.Max()));
        }
    }

    /// <summary>A read begins a little earlier if other subscriptions can then come along.</summary>
    private long StartFor(long place)
    {
        var earliest = log.Positions.Of(Math.Max(0, log.Positions.SlotOf(place) - (QueueReader.BlockMax / 2)));
        return cache
            .Lagging.Where(cursor => cursor.Next >= earliest && cursor.Next < place && cursor.HasRoom(ShareOf(cursor)))
            .Aggregate(place, static (first, cursor) => Math.Min(first, cursor.Next));
    }

    /// <summary>All that lag share as much memory as the cache has. A quarter of it is for those that ask, so that many subscribers that
    /// hang leave enough for one that works.</summary>
    private long ShareOf(EventCursor cursor) =>
        (cache.BytesMax * 3 / 4 / cache.Lagging.Count) + (_asking.Contains(cursor) ? cache.BytesMax / 4 / _asking.Count : 0);

    private async Task ReadAsync(QueueReader reader, long from)
    {
        try
        {
            var read = await reader.ReadEventsAsync(from, cache.Start, serializer, cache.Ended).ConfigureAwait(false);
            var events = read.Events.ToLookup(static events => events.StreamId);
            lock (cache.Lock)
                foreach (var cursor in cache.Lagging.ToList())
                    cursor.Supply(from, events[cursor.StreamId], read.Next, read.AreTrimmed, ShareOf(cursor));
        }
        catch (Exception) when (!cache.Ended.IsCancellationRequested)
        {
            // Too few nodes answer. The subscriptions wait.
            await Task.Delay(Pause, cache.Ended).ConfigureAwait(false);
        }
    }
}
