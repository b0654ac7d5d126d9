using System.Runtime.CompilerServices;
using Actors.Protocol.Register;
using Microsoft.Extensions.Time.Testing;
using Orleans.Streams;
using static Actors.Streaming.Tests.QueueAgent;

namespace Actors.Streaming.Tests;

/// <summary>Subscriptions that need earlier events than memory has.</summary>
public sealed class LaggingSubscriptionTests
{
    private const int Streams = 40;

    private readonly MemoryRegisters _registers = new();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Subscriptions_that_fall_behind_together_share_what_is_read()
    {
        await using var queue = new QueueAgent(_registers, new WriteOnceStreamOptions { CacheBytes = 1, Retention = TimeSpan.FromDays(1) });
        for (var stream = 0; stream < Streams; stream++)
        {
            await SendAsync(queue, StreamOf(stream), stream, stream + 1);
            await queue.ReadAsync(1);
        }
        var (all, reads) = (new TaskCompletionSource(), 0);
        _registers.Fault = async (call, next) =>
        {
            if (call.Kind == RegisterCallKind.Read)
                Interlocked.Increment(ref reads);
            await all.Task;
            return await next();
        };
        var cursors = Enumerable
            .Range(0, Streams - 1)
            .Select(stream => queue.Cache.GetCacheCursor(StreamOf(stream), EventPosition.Token(EventPosition.Of(stream), 0)))
            .ToList();
        Assert.All(cursors, cursor => Assert.Empty(Take(cursor, 1)));
        all.SetResult();
        for (var stream = 0; stream < cursors.Count; stream++)
        {
            List<int> heard;
            while ((heard = Take(cursors[stream], 1)).Count == 0)
                await queue.WakeAsync();
            Assert.Equal([stream], heard);
        }
        // The first may have begun before the others had asked.
        Assert.InRange(reads, 1, 4 * Streams);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Orleans_may_forget_a_subscription_that_waits_for_the_log()
    {
        await using var queue = new QueueAgent(_registers, new WriteOnceStreamOptions { CacheBytes = 1, Retention = TimeSpan.FromDays(1) });
        for (var slot = 0; slot < 5; slot++)
        {
            await SendAsync(queue, A, slot, slot + 1);
            await queue.ReadAsync(1);
        }
        var subscription = Guid.NewGuid();
        var cursor = Attach(queue.Cache, A, subscription, EventPosition.Token(EventPosition.Of(1), 0));
        Assert.Empty(Take(cursor, 1));
        cursor.Dispose();
        var named = Assert.Single(await queue.NextAsync());
        // Until Orleans has asked for the subscriptions of the stream again, the log keeps what this one lacks.
        Assert.Equal((A, EventPosition.Of(1)), (named.StreamId, queue.Cache.FindDelivery().Position));
        Assert.Equal([1, 2, 3, 4], await queue.TakeAsync(Attach(queue.Cache, A, subscription, named.SequenceToken), 4));
    }

    /// <summary>The backlog is twice the cache. The fastest subscriber is done before the slowest has its second event.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task Subscribers_of_different_speeds_share_the_reads_of_a_backlog()
    {
        const int Each = 20;
        await using var queue = NewQueue(cachedEvents: Streams * Each / 2);
        var cursors = await FallBehindAsync(queue, Streams, Each);
        var reads = CountReads();
        var heard = cursors.ConvertAll(static _ => new List<int> { 0 });
        for (var tick = 1; heard.Exists(static events => events.Count < Each); tick++)
        for (var stream = 0; stream < Streams; stream++)
            if (tick % (stream + 1) == 0 && heard[stream].Count < Each)
                heard[stream].AddRange(await queue.TakeAsync(cursors[stream], 1));
        Assert.All(heard, static events => Assert.Equal(Enumerable.Range(0, Each), events));
        Assert.InRange(reads.Value, 1, Streams * Each * 3 / 2);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Subscribers_that_hang_delay_no_other_and_keep_only_their_share()
    {
        const int Each = 30,
            Cached = 2 * Streams;
        await using var queue = NewQueue(Cached);
        var cursors = await FallBehindAsync(queue, Streams, Each);
        var reads = CountReads();
        Assert.Equal(Enumerable.Range(1, Each - 1), await queue.TakeAsync(cursors[0], Each - 1));
        Assert.InRange(reads.Value, 1, Streams * Each);
        Assert.InRange(CountKept(cursors.Skip(1)), Streams - 1, Cached);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_subscription_gives_events_back_when_more_lag_and_gets_them_later()
    {
        const int Each = 100,
            Cached = 40;
        await using var queue = NewQueue(Cached);
        var first = (await FallBehindAsync(queue, streams: 1, Each))[0];
        Assert.Equal([1], await queue.TakeAsync(first, 1));
        var replays = Enumerable.Range(0, 9).Select(_ => queue.Cache.GetCacheCursor(StreamOf(0), EventPosition.Token(0, 0))).ToList();
        foreach (var replay in replays)
            Assert.Equal([0], await queue.TakeAsync(replay, 1));
        Assert.InRange(((EventCursor)first).Next, EventPosition.Of(3), EventPosition.Of(2 + (Cached / 5)));
        Assert.Equal(Enumerable.Range(2, Each - 2), await queue.TakeAsync(first, Each - 2));
    }

    /// <summary>Orleans skips the first batch of such a cursor, whichever that is.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_cursor_that_has_not_moved_takes_nothing_from_the_read_of_another()
    {
        await using var queue = NewQueue(cachedEvents: 10);
        var other = (await FallBehindAsync(queue, streams: 1, each: 30))[0];
        var fresh = (EventCursor)queue.Cache.GetCacheCursor(StreamOf(0), Token(2));
        await queue.TakeAsync(other, 1);
        Assert.Equal(EventPosition.Of(2), fresh.Next);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_new_cursor_begins_with_the_event_under_way_and_misses_none_after_a_read_for_another()
    {
        await using var queue = NewQueue(cachedEvents: 100);
        var cursors = await FallBehindAsync(queue, streams: 2, each: 150);
        Assert.Equal([1], await queue.TakeAsync(cursors[0], 1));
        await queue.TakeAsync(cursors[1], 40);
        var again = queue.Cache.GetCacheCursor(StreamOf(0), cursors[0].GetCurrent(out _)!.SequenceToken);
        Assert.Equal(Enumerable.Range(1, 35), Take(again, 35));
        Assert.Equal(Enumerable.Range(36, 114), await queue.TakeAsync(again, 114));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_new_cursor_misses_no_event_that_the_old_one_has_returned_from_memory()
    {
        await using var queue = NewQueue(cachedEvents: 20);
        var cursors = await FallBehindAsync(queue, streams: 2, each: 14);
        var old = (EventCursor)cursors[0];
        do await queue.TakeAsync(old, 1);
        while (old.IsBehindMemory);
        var last = (EventBatch)old.GetCurrent(out _)!;
        var number = Assert.Single(Take(old, 1));
        await SendAsync(queue, B, 0, 10);
        await queue.ReadAsync(10);
        queue.Cache.MakeRoom();
        await queue.TakeAsync(cursors[1], 13);
        var again = queue.Cache.GetCacheCursor(StreamOf(0), last.SequenceToken);
        Assert.Equal([number - 1, number, number + 1], await queue.TakeAsync(again, 3));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task No_event_from_the_read_of_another_overtakes_a_gap()
    {
        await using var queue = NewQueue(cachedEvents: 10);
        var other = (await FallBehindAsync(queue, streams: 1, each: 30))[0];
        queue.Cache.OnTrimmed(EventPosition.Of(5));
        queue.Cache.LastEvents.OnMissed(EventPosition.Of(5));
        var late = (EventCursor)queue.Cache.GetCacheCursor(StreamOf(0), EventPosition.Token(0, EventPosition.Again));
        Assert.True(late.MoveNext());
        await queue.TakeAsync(other, 1);
        Assert.Throws<QueueCacheMissException>(() => late.MoveNext());
    }

    /// <summary>Sends events to some streams in turn, each in a slot of its own, while their subscribers hang in their first one.</summary>
    private static async Task<List<IQueueCacheCursor>> FallBehindAsync(QueueAgent queue, int streams, int each)
    {
        var cursors = new List<IQueueCacheCursor>();
        for (var number = 0; number < each; number++)
        for (var stream = 0; stream < streams; stream++)
        {
            await SendAsync(queue, StreamOf(stream), number, number + 1);
            await queue.ReadAsync(1);
            if (number > 0)
                continue;
            cursors.Add(Attach(queue.Cache, StreamOf(stream), Guid.NewGuid(), Token(stream)));
            Assert.Equal([0], Take(cursors[stream], 1));
        }
        return cursors;
    }

    private QueueAgent NewQueue(int cachedEvents)
    {
        var bytes = EventBatch.Decode(QueueAgent.Serializer, EventBatch.Encode(QueueAgent.Serializer, A, [1], null), 0)!.Bytes;
        var options = new WriteOnceStreamOptions { CacheBytes = cachedEvents * bytes, Retention = TimeSpan.FromDays(1) };
        // A record of the progress would move the cache's marks in the middle of a test.
        return new(_registers, options, recordsBy: new FakeTimeProvider());
    }

    /// <summary>Counts the reads of decided slots of the queue from now on.</summary>
    private StrongBox<int> CountReads()
    {
        var reads = new StrongBox<int>();
        _registers.Fault = async (call, next) =>
        {
            var outcome = await next();
            if (IsReadOfQueue(call) && outcome.Kind == OutcomeKind.Decided)
                Interlocked.Increment(ref reads.Value);
            return outcome;
        };
        return reads;
    }

    /// <summary>How many events some cursors return without the log.</summary>
    private int CountKept(IEnumerable<IQueueCacheCursor> cursors)
    {
        _registers.Fault = (call, next) => IsReadOfQueue(call) ? throw new NoQuorumException("The log is away.") : next();
        return cursors.Sum(static cursor => Take(cursor, int.MaxValue).Count);
    }

    private static bool IsReadOfQueue(RegisterCall call) =>
        call.Kind == RegisterCallKind.Read && SlotKey.TryParse(call.Key, out var slot) && slot.Log == Name;

    private static StreamId StreamOf(int number) => StreamId.Create("tests", $"{number}");
}
