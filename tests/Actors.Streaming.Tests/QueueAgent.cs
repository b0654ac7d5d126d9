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

    private const string Name = "streams/queue";

    private readonly CancellationTokenSource _timer = new();

    public QueueAgent(IRegisters registers, WriteOnceStreamOptions options)
    {
        Log = new QueueLog(registers, Name, TimeSpan.FromSeconds(10), TimeProvider.System);
        Queue = new StreamQueue(
            Log,
            ProgressOf(registers),
            new EventCache(options.CacheBytes, 1, TimeProvider.System),
            options,
            TimeSpan.FromMinutes(2),
            Serializer,
            TimeProvider.System,
            NullLogger.Instance
        );
    }

    public static StreamId A { get; } = StreamId.Create("tests", "a");

    public static StreamId B { get; } = StreamId.Create("tests", "b");

    public QueueLog Log { get; }

    public StreamQueue Queue { get; }

    public EventCache Cache => Queue.Cache;

    public static ProgressLog ProgressOf(IRegisters registers) => new(new LogSlots(registers, $"{Name}/progress"));

    /// <summary>Each event gets a slot of its own.</summary>
    public static async Task SendAsync(QueueAgent agent, StreamId stream, int from, int to)
    {
        for (var number = from; number < to; number++)
            await agent.Log.AppendAsync(EventBatch.Encode(Serializer, stream, [number], null));
    }

    public static StreamSequenceToken Token(long slot) => EventPosition.Token(EventPosition.Of(slot), EventPosition.InTurn);

    /// <summary>The next events of a cursor, the last of which is under way.</summary>
    public static List<int> Take(IQueueCacheCursor cursor, int count)
    {
        var events = new List<int>();
        while (events.Count < count && ((EventCursor)cursor).MoveNext())
            events.AddRange(cursor.GetCurrent(out _)!.GetEvents<int>().Select(each => each.Item1));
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
        _timer.Dispose();
    }
}
