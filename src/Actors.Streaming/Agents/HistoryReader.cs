using Actors.Streaming.Orleans10;
using Actors.Streaming.Queues;
using Orleans.Serialization;

namespace Actors.Streaming.Agents;

/// <summary>Reads events from the log for subscriptions that need earlier ones than memory has. Each gets a part, and more once it has
/// taken that. What was read serves all subscriptions that wait, because many fall behind together, for example while a database is
/// down.</summary>
internal sealed class HistoryReader(QueueLog log, EventCache cache, Serializer serializer)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>All that have read from the log, and still may. They share as much memory as the cache has.</summary>
    private readonly HashSet<EventCursor> _lagging = [];

    private readonly List<EventCursor> _waiting = [];

    /// <summary>Runs until the agent ends. Every other read is for the subscription that lags least, so that it waits for no long
    /// search of another.</summary>
    public async Task RunAsync()
    {
        QueueReader[] readers = [log.NewReader(), log.NewReader()];
        for (var turn = 0; _waiting.Count > 0 || await cache.LogReads.WaitToReadAsync(cache.Ended).ConfigureAwait(false); turn ^= 1)
        {
            while (cache.LogReads.TryRead(out var cursor))
                _waiting.Add(cursor);
            _lagging.UnionWith(_waiting);
            _lagging.RemoveWhere(static cursor => cursor.IsDisposed || !cursor.IsBehindMemory);
            _waiting.RemoveAll(static cursor => cursor.IsDisposed);
            if (_waiting.Count == 0)
                continue;
            var places = _waiting.ConvertAll(static cursor => cursor.Next);
            var (first, last) = (places.Min(), log.Positions.SlotOf(places.Max()));
            var from = turn == 0 ? first : places.Where(place => log.Positions.SlotOf(place) > last - QueueReader.BlockMax).Min();
            await ReadAsync(readers[from == first ? 0 : 1], from).ConfigureAwait(false);
        }
    }

    /// <summary>Reads some slots, and removes the subscriptions that can go on.</summary>
    private async Task ReadAsync(QueueReader reader, long from)
    {
        try
        {
            var read = await reader.ReadEventsAsync(from, cache.Start, serializer, cache.Ended).ConfigureAwait(false);
            var (events, share) = (read.Events.ToLookup(static events => events.StreamId), cache.BytesMax / Math.Max(1, _lagging.Count));
            _waiting.RemoveAll(cursor => cursor.Supply(from, events[cursor.StreamId], read.Next, read.AreTrimmed, share));
        }
        catch (Exception) when (!cache.Ended.IsCancellationRequested)
        {
            // Too few nodes answer. The subscriptions wait.
            await Task.Delay(Pause, cache.Ended).ConfigureAwait(false);
        }
    }
}
