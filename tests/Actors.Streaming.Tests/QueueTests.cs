using static Actors.Streaming.Tests.QueueAgent;

namespace Actors.Streaming.Tests;

/// <summary>A queue without a cluster: these tests do what Orleans' agent does.</summary>
public sealed class QueueTests
{
    private readonly MemoryRegisters _registers = new();
    private readonly WriteOnceStreamOptions _options = new();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_next_agent_begins_with_what_a_subscription_lacks()
    {
        await using var one = Start();
        await SendAsync(one, A, 0, 5);
        await one.ReadAsync(5);
        var cursor = one.Cache.GetCacheCursor(A, Token(0));
        Assert.Equal([0, 1, 2], Take(cursor, 3));
        await one.EndAsync();

        // The third was under way, so it comes again.
        await using var other = Start();
        await other.ReadAsync(3);
        Assert.Equal([2, 3, 4], Take(other.Cache.GetCacheCursor(A, Token(2)), 9));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_progress_of_an_agent_that_was_replaced_does_not_count()
    {
        await using var one = Start();
        await SendAsync(one, A, 0, 5);
        await one.ReadAsync(5);
        await using var other = Start();
        await other.ReadAsync(5);
        // This agent knows no subscription.
        await one.EndAsync();
        await using var third = Start();
        await third.ReadAsync(5);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_subscription_that_is_joining_needs_what_comes_meanwhile()
    {
        await using var one = Start();
        await SendAsync(one, A, 0, 1);
        await one.ReadAsync(1);
        var subscription = Guid.NewGuid();
        one.Cache.Subscriptions.OnJoining(A, subscription, QueueAgent.Subscriber);
        await SendAsync(one, A, 1, 3);
        await one.ReadAsync(2);
        Assert.InRange(one.Cache.FindDelivery().Position, 0, Token(1).SequenceNumber);
        var cursor = one.Cache.GetCacheCursor(A, Token(1));
        one.Cache.Subscriptions.OnJoined(A, subscription, QueueAgent.Subscriber);
        Assert.Equal([1, 2], Take(cursor, 9));
        Assert.Equal(one.Cache.End, one.Cache.FindDelivery().Position);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Earlier_events_than_memory_has_come_from_the_log()
    {
        _options.CacheBytes = 1;
        _options.Retention = TimeSpan.FromDays(1);
        await using var queue = Start();
        for (var number = 0; number < 20; number++)
        {
            await SendAsync(queue, number % 2 == 0 ? A : B, number, number + 1);
            await queue.ReadAsync(1);
        }
        Assert.True(queue.Cache.Start > Token(10).SequenceNumber);
        // The place in the token is that of an event, as subscribers get them.
        var cursor = queue.Cache.GetCacheCursor(A, EventPosition.Token(EventPosition.Of(4), 0));
        Assert.Equal([4, 6, 8, 10, 12, 14, 16, 18], await queue.TakeAsync(cursor, 8));
        await SendAsync(queue, A, 20, 21);
        await queue.ReadAsync(1);
        // Memory may have forgotten it already.
        Assert.Equal([20], await queue.TakeAsync(cursor, 1));
    }

    [Fact]
    public void Orleans_may_skip_the_event_of_a_token_but_no_later_one()
    {
        var cache = new EventCache(1 << 20, 1, TimeProvider.System);
        cache.Begin(QueueProgress.None, new(0));
        var three = EventBatch.Decode(Serializer, EventBatch.Encode(Serializer, A, [0, 1, 2], null), 0)!;
        cache.AddToCache([three]);
        foreach (var (place, rest) in new[] { (0, new[] { 1, 2 }), (1, [2]), (2, []) })
        {
            var cursor = cache.GetCacheCursor(A, EventPosition.Token(0, place));
            Assert.Equal([place], Take(cursor, 1));
            Assert.Equal(rest, Take(cursor, 9));
        }
        // The batch has all that the subscriber asks to go on behind.
        cache.OnRead(1000);
        cache.FindDelivery();
        var late = cache.GetCacheCursor(B, EventPosition.Token(500, EventPosition.InTurn));
        Assert.True(((EventCursor)late).MoveNext());
        Assert.Empty(late.GetCurrent(out _)!.GetEvents<int>());
    }

    [Fact]
    public void Events_are_kept_for_the_retention_and_within_its_bytes()
    {
        var (now, day) = (DateTimeOffset.UnixEpoch, TimeSpan.FromDays(1));
        var progress = QueueProgress.None;
        for (var hour = 1; hour <= 48; hour++)
            progress = progress.To(hour, hour, now + TimeSpan.FromHours(hour), day, retentionBytes: 1000);
        Assert.Equal(24, progress.Kept);
        Assert.InRange(progress.Marks.Count, 1, 40);
        Assert.Equal(40, progress.To(49, 1040, now + TimeSpan.FromHours(49), day, retentionBytes: 1000).Kept);
        Assert.Equal(50, progress.To(50, 50, now + TimeSpan.FromHours(50), TimeSpan.Zero, 1000).Kept);
    }

    private QueueAgent Start() => new(_registers, _options);
}
