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

    private static StreamId StreamOf(int number) => StreamId.Create("tests", $"{number}");
}
