using System.Threading.Channels;
using Actors.Log;
using Orleans.Serialization;
using Orleans.Streams;

namespace Actors.Streaming;

/// <summary>Reads events from the log for subscriptions that need earlier ones than memory has. Each gets a part, and more once it has
/// taken that. What was read serves all subscriptions that wait, because many fall behind together, for example while a database is
/// down.</summary>
internal sealed class HistoryReader(QueueLog log, EventCache cache, Serializer serializer) : IAsyncDisposable
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    private readonly Channel<EventCursor> _ready = Channel.CreateUnbounded<EventCursor>();
    private readonly CancellationTokenSource _stopping = new();
    private readonly List<EventCursor> _forgotten = [];
    private Task _running = Task.CompletedTask;
    private LogReader? _reader;

    public void Start() => _running = Task.Run(RunAsync);

    /// <summary>Completes when a subscription can go on.</summary>
    public Task WaitAsync(CancellationToken cancellationToken) => _ready.Reader.WaitToReadAsync(cancellationToken).AsTask();

    /// <summary>Batches without events, one for each stream with a subscription that can go on. Orleans wakes the subscriptions of the
    /// stream, or asks for them again if it has forgotten them.</summary>
    public IList<IBatchContainer> TakeReady()
    {
        // By now, Orleans has other cursors for their streams.
        _forgotten.ForEach(static cursor => cursor.Leave());
        _forgotten.Clear();
        var streams = new Dictionary<StreamId, long>();
        while (_ready.Reader.TryRead(out var cursor))
        {
            if (cursor.LacksFrom is not null)
                _forgotten.Add(cursor);
            else if (cursor.IsDisposed)
                continue;
            var from = cursor.LacksFrom ?? cache.End;
            streams[cursor.StreamId] = Math.Min(from, streams.GetValueOrDefault(cursor.StreamId, from));
        }
        return [.. streams.Select(stream => EventBatch.StandIn(stream.Key, EventPosition.Token(stream.Value, EventPosition.InTurn)))];
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync().ConfigureAwait(false);
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task RunAsync()
    {
        var waiting = new List<EventCursor>();
        while (waiting.Count > 0 || await cache.LogReads.WaitToReadAsync(_stopping.Token).ConfigureAwait(false))
        {
            while (cache.LogReads.TryRead(out var cursor))
                waiting.Add(cursor);
            waiting.RemoveAll(cursor => cursor.IsDisposed && _ready.Writer.TryWrite(cursor));
            if (waiting.Count > 0)
                await ReadForAsync(waiting).ConfigureAwait(false);
            if (waiting.Count == 0)
                _reader = null;
        }
    }

    /// <summary>Reads some slots, beginning with what the subscription needs that is farthest behind. Removes the subscriptions that can go
    /// on.</summary>
    private async Task ReadForAsync(List<EventCursor> waiting)
    {
        try
        {
            var from = log.Positions.SlotOf(waiting.Min(static cursor => cursor.Next));
            var reader = _reader?.Next == from ? _reader : log.ReadFrom(from);
            var (slots, next) = await log.ReadAsync(reader, from, log.Positions.EndOf(cache.Start), _stopping.Token).ConfigureAwait(false);
            // It may have jumped over trimmed slots.
            _reader = next == reader.Next ? reader : null;
            var read = log.EventsIn(slots, serializer).ToLookup(static events => events.StreamId);
            waiting.RemoveAll(cursor =>
                cache.Supply(cursor, read[cursor.StreamId], log.Positions.Of(next)) && _ready.Writer.TryWrite(cursor)
            );
        }
        catch (Exception) when (!_stopping.IsCancellationRequested)
        {
            // Too few nodes answer. The subscriptions wait.
            await Task.Delay(Pause, _stopping.Token).ConfigureAwait(false);
        }
    }
}
