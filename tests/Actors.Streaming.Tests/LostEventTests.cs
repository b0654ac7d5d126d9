using System.Collections.Concurrent;
using Actors.Log;
using Actors.Protocol.Register;
using Actors.Server.Streaming;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Orleans.Configuration;
using Orleans.Serialization;
using Orleans.Streams;
using static Actors.Streaming.Tests.QueueAgent;

namespace Actors.Streaming.Tests;

/// <summary>Ways in which a subscription could miss an event.</summary>
public sealed class LostEventTests
{
    private readonly MemoryRegisters _registers = new();
    private readonly WriteOnceStreamOptions _options = new();
    private readonly Guid _subscription = Guid.NewGuid();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_backup_may_know_more_of_the_progress_than_of_the_events()
    {
        var (progress, ahead) = (ProgressOf(_registers), EventPosition.Of(10));
        await progress.ClaimAsync(ahead, stored => stored, default);
        Assert.True(await progress.TryRecordAsync(known => known with { Delivered = ahead, Kept = ahead }, default));
        await using (var one = new QueueAgent(_registers, _options))
        {
            Assert.Empty(await one.NextAsync());
            one.Cache.GetCacheCursor(A, null);
            await SendAsync(one, A, 0, 2);
            await one.ReadAsync(2);
        }
        await using var other = new QueueAgent(_registers, _options);
        await other.ReadAsync(2);
    }

    [Fact]
    public void A_subscription_that_asks_for_forgotten_events_is_told_and_gets_all_that_are_left()
    {
        var cache = Filled(5);
        Assert.Equal(cache.End, cache.FindDelivery().Position);
        cache.OnTrimmed(EventPosition.Of(2));
        var (first, cursor) = (EventPosition.Token(0, 0), cache.GetCacheCursor(A, EventPosition.Token(0, 0)));
        Assert.Throws<QueueCacheMissException>(() => Take(cursor, 9));
        cursor.Dispose();
        Assert.Equal([2, 3, 4], Take(cache.GetCacheCursor(A, first), 9));
        // This one has had them all.
        Assert.Empty(Take(cache.GetCacheCursor(A, Token(0)), 9));
    }

    [Fact]
    public void A_group_that_failed_is_recorded_whole_though_another_subscription_got_less_at_a_time()
    {
        var cache = Filled(1, groupSize: 3);
        Assert.Equal([0], Take(Attach(cache, A, Guid.NewGuid(), Token(0)), 9));
        Fill(cache, 1, 3);
        Assert.Equal([0, 1, 2], Take(Attach(cache, A, _subscription, Token(0)), 3));
        Assert.Equal(3, cache.Subscriptions.TakeFailed(A, _subscription, Token(0)).Events.Count);
    }

    /// <summary>Orleans found no route to a client, and then could not remove its subscription.</summary>
    [Fact]
    public void An_event_whose_failure_was_not_recorded_comes_again()
    {
        var cache = Filled(3);
        var cursor = Attach(cache, A, _subscription, Token(0));
        Assert.Equal([0, 1], Take(cursor, 2));
        cursor.RecordDeliveryFailure();
        Assert.Equal([1], Take(cursor, 1));
        cursor.RecordDeliveryFailure();
        Assert.Single(cache.Subscriptions.TakeFailed(A, _subscription, Token(1)).Events);
        Assert.Equal([2], Take(cursor, 9));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_failure_is_recorded_though_the_node_is_not_there_at_first()
    {
        await using var agent = new QueueAgent(_registers, _options);
        var cursor = Attach(agent.Cache, A, _subscription, null);
        await SendAsync(agent, A, 0, 1);
        await agent.ReadAsync(1);
        Assert.Equal([0], Take(cursor, 1));
        var (node, calls) = (_registers.Connect(), 0);
        node.Fault = (_, next) => Interlocked.Increment(ref calls) == 1 ? throw new SiloUnavailableException() : next();
        await using var log = new QueueLog(node, "failures", new(TimeSpan.FromSeconds(10), IsDefault: true), TimeProvider.System);
        var failures = new FailureLog(
            "events",
            log,
            () => 100,
            QueueAgent.Serializer,
            TimeProvider.System,
            (_, _, _) => Task.CompletedTask
        );
        await new FailureHandler(failures, () => agent.Cache, NullLogger.Instance).OnDeliveryFailure(
            GuidId.GetGuidId(_subscription),
            "events",
            A,
            Token(0)
        );
        Assert.Equal([0], Assert.Single(await failures.ListAsync(default)).GetEvents<int>().Select(each => each.Event));
    }

    /// <summary>All of them may take more memory than the node has.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_operator_sends_a_failure_again_without_the_events_of_the_others()
    {
        var (node, sent, read) = (_registers.Connect(), new List<StreamId>(), new ConcurrentQueue<RegisterKey>());
        await using var log = new QueueLog(node, "failures", new(TimeSpan.FromSeconds(10), IsDefault: true), TimeProvider.System);
        var failures = new FailureLog(
            "events",
            log,
            () => 100,
            QueueAgent.Serializer,
            TimeProvider.System,
            (stream, _, _) =>
            {
                sent.Add(stream);
                return Task.CompletedTask;
            }
        );
        foreach (var stream in new[] { A, B })
            await failures.AddAsync(Guid.NewGuid(), Batch(stream));
        var shown = await ((IFailedDeliveries)failures).ListAsync(default);
        node.Fault = (call, next) =>
        {
            read.Enqueue(call.Key);
            return next();
        };
        Assert.True(await failures.SendAgainAsync(shown[1].Id, default));
        Assert.False(await failures.SendAgainAsync(shown[1].Id, default));
        Assert.Equal([B], sent);
        Assert.DoesNotContain(new LogSlots(_registers, "failures").Key(0), read);
    }

    /// <summary>A button was pressed twice, or a command asked a second node because the first one had stopped.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task Events_are_sent_again_once_though_it_is_asked_for_twice()
    {
        await using var services = Provider(queues: 8);
        var factory = services.GetRequiredService<StreamAdapterFactory>();
        await using var list = new QueueLog(_registers, "failures", new(TimeSpan.FromSeconds(10), IsDefault: true), TimeProvider.System);
        var failures = new FailureLog("events", list, () => 100, QueueAgent.Serializer, TimeProvider.System, factory.SendAgainAsync);
        await failures.AddAsync(Guid.NewGuid(), Batch(A));
        var failure = Assert.Single(await failures.ListAsync(default));
        await failures.SendAgainAsync(failure);
        await failures.SendAgainAsync(failure);
        var log = await factory.FindLogAsync(A);
        var (slots, _) = await log.ReadAsync(0, default);
        Assert.Single(log.EventsIn(slots, QueueAgent.Serializer));
    }

    [Fact]
    public async Task Grains_send_nothing_to_a_queue_that_no_silo_delivers()
    {
        await using var right = Provider(queues: 8);
        await using var wrong = Provider(queues: 16);
        await SendAsync(right);
        var refused = await Assert.ThrowsAsync<OrleansConfigurationException>(() => SendAsync(wrong));
        Assert.Contains("has 8 queues permanently", refused.Message, StringComparison.Ordinal);

        static Task SendAsync(ServiceProvider services) =>
            services.GetRequiredService<StreamAdapterFactory>().QueueMessageBatchAsync(A, [1], null, null);
    }

    private ServiceProvider Provider(int queues) =>
        new ServiceCollection()
            .AddLogging()
            .AddSerializer()
            .AddSingleton(TimeProvider.System)
            .AddSingleton<IRegisters>(_registers)
            .AddSingleton<ILocalSiloDetails>(new Silo())
            .Configure<ClusterOptions>(options => options.ServiceId = "tests")
            .Configure<WriteOnceStreamOptions>("events", options => options.Queues = queues)
            .AddSingleton(services => new StreamAdapterFactory(services, "events"))
            .BuildServiceProvider();

    private static EventBatch Batch(StreamId stream) =>
        EventBatch.Decode(QueueAgent.Serializer, EventBatch.Encode(QueueAgent.Serializer, stream, [7], null), 0)!;

    private static EventCache Filled(int count, int groupSize = 1)
    {
        var cache = new EventCache(1 << 20, groupSize, TimeProvider.System);
        cache.Begin(QueueProgress.None, new(0));
        Fill(cache, 0, count);
        return cache;
    }

    private static void Fill(EventCache cache, int from, int to)
    {
        for (var slot = from; slot < to; slot++)
        {
            var entry = EventBatch.Encode(QueueAgent.Serializer, A, [slot], null);
            cache.AddToCache([EventBatch.Decode(QueueAgent.Serializer, entry, EventPosition.Of(slot))!]);
        }
    }

    private sealed class Silo : ILocalSiloDetails
    {
        public string Name => "n1";

        public string ClusterId => "tests";

        public string DnsHostName => "localhost";

        public SiloAddress SiloAddress => SiloAddress.Zero;

        public SiloAddress GatewayAddress => SiloAddress.Zero;
    }
}
