using System.Net;
using System.Text.Json;
using Actors.Log;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Orleans.Serialization;
using Orleans.Streams;

namespace Actors.Streaming.Tests;

/// <summary>Does with a queue what Orleans' agent does, without a cluster.</summary>
internal sealed class QueueAgent : IAsyncDisposable
{
    public static readonly Serializer Serializer = new ServiceCollection()
        .AddSerializer()
        .BuildServiceProvider()
        .GetRequiredService<Serializer>();

    public const string Name = "streams/queue";

    private readonly CancellationTokenSource _timer = new();
    private readonly QueueLog _failures;

    public QueueAgent(IRegisters registers, WriteOnceStreamOptions options, TimeProvider? recordsBy = null, TimeProvider? waitsBy = null)
    {
        Log = new QueueLog(registers, Name, new(TimeSpan.FromSeconds(10), IsDefault: true), TimeProvider.System);
        _failures = new QueueLog(registers, "streams/failures", new(TimeSpan.FromSeconds(10), IsDefault: true), TimeProvider.System);
        Failures = new("events", _failures, () => options.FailuresMax, Serializer, TimeProvider.System, (_, _, _) => Task.CompletedTask);
        waitsBy ??= TimeProvider.System;
        var cache = new EventCache(options.CacheBytes, 1, waitsBy);
        var lastEvents = new LastEventsLog(new LogSlots(registers, $"{Name}/last"), Log, Serializer);
        var progress = ProgressOf(registers);
        var guard = new CrashGuard(progress, SiloAddress.New(IPAddress.Loopback, 1, 1), _ => true, waitsBy);
        var recorder = new ProgressRecorder(
            Log,
            progress,
            guard,
            lastEvents,
            cache,
            () => options,
            recordsBy ?? TimeProvider.System,
            NullLogger.Instance
        );
        var overdue = new OverdueEvents(Log, cache, Failures, TimeSpan.FromMinutes(1), Serializer, waitsBy, NullLogger.Instance);
        Queue = new StreamQueue(Log, recorder, guard, cache, overdue, Serializer, waitsBy, NullLogger.Instance)
        {
            Erasure = new("events", Log, progress, recorder, () => options.Retention, recordsBy ?? TimeProvider.System),
        };
    }

    public static StreamId A { get; } = StreamId.Create("tests", "a");

    public static StreamId B { get; } = StreamId.Create("tests", "b");

    public static GrainId Subscriber { get; } = GrainId.Create("subscriber", "1");

    public FailureLog Failures { get; }

    public QueueLog Log { get; }

    public StreamQueue Queue { get; }

    public EventCache Cache => Queue.Cache;

    public static ProgressLog ProgressOf(IRegisters registers) => new(new LogSlots(registers, $"{Name}/progress"));

    public static async Task<QueueProgress> StoredProgressAsync(IRegisters registers, string queue) =>
        (await new LogSlots(registers, $"{queue}/progress").FindLastAsync(0, 16, default)).Last is { } last
            ? JsonSerializer.Deserialize<QueueProgress>(last.Value.Bytes.Span)!
            : QueueProgress.None;

    /// <summary>Each event gets a slot of its own.</summary>
    public static async Task SendAsync(QueueAgent agent, StreamId stream, int from, int to)
    {
        for (var number = from; number < to; number++)
            await agent.Log.AppendAsync(EventBatch.Encode(Serializer, stream, [number], null));
    }

    public static StreamSequenceToken Token(long slot) => EventPosition.Token(EventPosition.Of(slot), EventPosition.InTurn);

    /// <summary>Attaches a subscription as Orleans does, without the skip that follows a subscriber's own token.</summary>
    public static IQueueCacheCursor Attach(EventCache cache, StreamId stream, Guid subscription, StreamSequenceToken? token)
    {
        cache.Subscriptions.OnJoining(stream, subscription, Subscriber);
        var cursor = cache.GetCacheCursor(stream, token);
        cache.Subscriptions.OnJoined(stream, subscription, Subscriber);
        return cursor;
    }

    /// <summary>The next events of a cursor, the last of which is under way.</summary>
    public static List<int> Take(IQueueCacheCursor cursor, int count)
    {
        var events = new List<int>();
        while (events.Count < count && ((EventCursor)cursor).MoveNext())
            events.AddRange(cursor.GetCurrent(out _)!.GetEvents<int>().Select(each => each.Item1));
        return events;
    }

    /// <summary>The next events of a cursor that may have to wait for the log.</summary>
    public async Task<List<int>> TakeAsync(IQueueCacheCursor cursor, int count)
    {
        var events = Take(cursor, count);
        while (events.Count < count)
        {
            await WakeAsync();
            events.AddRange(Take(cursor, count - events.Count));
        }
        return events;
    }

    public async Task ReadAsync(int count)
    {
        while (count > 0)
            count -= (await NextAsync()).Count(events => ((EventBatch)events).Count > 0);
        Assert.Equal(0, count);
    }

    /// <summary>Waits until the queue wakes a subscription.</summary>
    public async Task WakeAsync()
    {
        while ((await NextAsync()).Count == 0) { }
    }

    /// <summary>A turn of the agent.</summary>
    public async Task<IList<IBatchContainer>> NextAsync()
    {
        var events = await Queue.GetQueueMessagesAsync(1000, _timer.Token);
        Cache.AddToCache(events);
        return events;
    }

    public async Task EndAsync()
    {
        await _timer.CancelAsync();
        await Queue.Shutdown(TimeSpan.FromSeconds(10));
    }

    public async ValueTask DisposeAsync()
    {
        await EndAsync();
        await Log.DisposeAsync();
        await _failures.DisposeAsync();
        _timer.Dispose();
    }
}
