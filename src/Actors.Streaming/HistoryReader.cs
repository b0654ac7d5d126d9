using Actors.Log;
using Orleans.Serialization;

namespace Actors.Streaming;

/// <summary>Reads events from the log for subscriptions that need earlier ones than memory has. Each gets a part, and more once it has
/// taken that. What was read serves all subscriptions that wait, because many fall behind together, for example while a database is
/// down.</summary>
internal sealed class HistoryReader(QueueLog log, EventCache cache, Serializer serializer) : IAsyncDisposable
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    private readonly CancellationTokenSource _stopping = new();
    private Task _running = Task.CompletedTask;
    private LogReader? _reader;

    public void Start() => _running = Task.Run(RunAsync);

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
            waiting.RemoveAll(static cursor => cursor.IsDisposed);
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
            var read = await log.ReadAsync(reader, from, log.Positions.EndOf(cache.Start), _stopping.Token).ConfigureAwait(false);
            // It may have jumped over trimmed slots.
            _reader = read.Next == reader.Next ? reader : null;
            var events = log.EventsIn(read.Slots, serializer).ToLookup(static events => events.StreamId);
            waiting.RemoveAll(cursor => cursor.Supply(events[cursor.StreamId], log.Positions.Of(read.Next), read.AreTrimmed));
        }
        catch (Exception) when (!_stopping.IsCancellationRequested)
        {
            // Too few nodes answer. The subscriptions wait.
            await Task.Delay(Pause, _stopping.Token).ConfigureAwait(false);
        }
    }
}
