using Actors.Log;
using Microsoft.Extensions.Time.Testing;
using static Actors.Streaming.Tests.QueueAgent;

namespace Actors.Streaming.Tests;

/// <summary>Events that wait in the log for a subscription, and their way to the failures.</summary>
public sealed class WaitingEventTests
{
    private readonly MemoryRegisters _registers = new();
    private readonly FakeTimeProvider _time = new();
    private readonly WriteOnceStreamOptions _options = new() { FailuresMax = 100, CacheBytes = 1 };
    private readonly Guid _subscription = Guid.NewGuid();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_next_agent_goes_back_for_the_waiting_stream_alone()
    {
        // Nothing gets overdue.
        var still = new FakeTimeProvider();
        await using var killed = Start(still);
        await HoldAsync(killed, 2);
        killed.Cache.Subscriptions.OnFound(A, [new(_subscription, QueueAgent.Subscriber)]);
        killed.Cache.Subscriptions.OnJoining(A, _subscription, QueueAgent.Subscriber);
        killed.Cache.Subscriptions.OnRegistered(A, new HashSet<Guid> { _subscription });
        await SendAsync(killed, B, 0, 3);
        await killed.ReadAsync(3);
        var stored = await RunAsync(killed, progress => progress.Passed == EventPosition.Of(5));
        // An agent of 0.4 begins there.
        Assert.Equal(0, stored.Delivered);

        await using var next = Start(still);
        var wake = Assert.Single(await next.NextAsync());
        Assert.Equal((A, 0), (wake.StreamId, ((EventBatch)wake).Count));
        var cursor = Attach(next.Cache, A, _subscription, null);
        Assert.Equal([0, 1], await next.TakeAsync(cursor, 2));
        Assert.Empty(Take(cursor, 9));
        await RunAsync(next, progress => progress.Delivered == EventPosition.Of(5));
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Overdue_events_go_to_the_failures_in_order(bool isImpossible)
    {
        await using var queue = Start();
        await HoldAsync(queue, 5, isImpossible ? new FormatException("No number.") : null);
        if (!isImpossible)
            queue.Cache.Subscriptions.OnNotRegistered(A, new FormatException("No number."));
        var began = _time.GetTimestamp();
        await RunAsync(queue, progress => progress.Delivered == EventPosition.Of(5), step: 20);
        Assert.True(_time.GetElapsedTime(began) >= TimeSpan.FromMinutes(isImpossible ? 1 : 10));
        var failures = await queue.Failures.ListAsync(default);
        Assert.Equal([0, 1, 2, 3, 4], failures.SelectMany(failure => failure.GetEvents<int>()).Select(each => each.Event));
        Assert.All(failures, failure => Assert.Equal("System.FormatException: No number.", failure.Exception));
        Assert.All(failures, failure => Assert.Equal(isImpossible ? QueueAgent.Subscriber : null, failure.Subscriber));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_stream_with_all_its_failures_keeps_its_events_and_pushes_no_other_out()
    {
        await using var queue = Start();
        await queue.Failures.AddAsync(_subscription, EventBatch.Decode(Serializer, EventBatch.Encode(Serializer, B, [7], null), 0)!);
        await HoldAsync(queue, 103, new FormatException());
        await RunAsync(queue, progress => progress.Delivered >= EventPosition.Of(100), step: 20);
        Assert.Equal(EventPosition.Of(100), queue.Cache.FindOldest());
        var failures = await queue.Failures.ListAsync(default);
        Assert.Equal((101, B), (failures.Count, failures[0].Stream));

        await Task.WhenAll(failures.Skip(1).Select(queue.Failures.RemoveAsync));
        await RunAsync(queue, progress => progress.Delivered == EventPosition.Of(103), step: 20);
        var left = await queue.Failures.ListAsync(default);
        Assert.Equal([7, 100, 101, 102], left.SelectMany(failure => failure.GetEvents<int>()).Select(each => each.Event));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Events_that_were_resent_to_another_subscription_are_not_dead_lettered()
    {
        await using var queue = Start();
        await HoldAsync(queue, 1, new FormatException());
        var events = EventBatch.Decode(Serializer, EventBatch.Encode(Serializer, A, [7], null), 0)!;
        await queue.Log.AppendAsync(events.For(Guid.NewGuid()).Encode());
        await queue.ReadAsync(1);
        await RunAsync(queue, progress => progress.Delivered == EventPosition.Of(2), step: 20);
        Assert.Equal(0, Assert.Single(await queue.Failures.ListAsync(default)).GetEvents<int>().Single().Event);
    }

    /// <summary>The subscriptions that the agent knows have them. The events of the other stream show that their time is over.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task Events_that_wait_only_for_a_second_look_at_the_list_are_not_dead_lettered()
    {
        await using var queue = Start();
        await SendAsync(queue, B, 0, 1);
        await queue.ReadAsync(1);
        queue.Cache.Subscriptions.OnDoubted(B);
        await SendAsync(queue, B, 1, 2);
        await queue.ReadAsync(1);
        queue.Cache.Subscriptions.OnRegistering(A);
        await SendAsync(queue, A, 0, 1);
        await queue.ReadAsync(1);
        await RunAsync(queue, progress => progress.Passed == EventPosition.Of(3) && Lag.Decode(progress.Replays).Count < 2, step: 20);
        Assert.Equal(A, Assert.Single(await queue.Failures.ListAsync(default)).Stream);
    }

    [Theory]
    [InlineData(100_000, 100_000, true, false)]
    [InlineData(100_000, 0, true, true)]
    [InlineData(10_000, 10_000, true, true)]
    [InlineData(10_000, 10_000, false, false)]
    [InlineData(10_000, 0, false, true)]
    public void One_stream_leaves_room_for_the_failures_of_others(int all, int own, bool wasOffered, bool takes) =>
        Assert.Equal(takes, new FailureRoom(10_000).Takes(all, own, wasOffered));

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Another_silo_sees_a_queue_that_no_agent_delivers()
    {
        await using var queue = Start();
        var watch = new QueueWatch(new LogSlots(_registers, Name), new LogSlots(_registers, $"{Name}/progress"), _time);
        await SendAsync(queue, A, 0, 1);
        Assert.Equal(TimeSpan.Zero, await watch.LookAsync(default));
        _time.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal(TimeSpan.FromMinutes(1), await watch.LookAsync(default));
        await RunAsync(queue, progress => progress.Delivered > 0);
        Assert.Equal(TimeSpan.Zero, await watch.LookAsync(default));
    }

    /// <summary>0.4 takes all behind the head of a failure for its events, and sends that again.</summary>
    [Fact]
    public void The_cause_of_a_failure_does_not_disturb_the_last_release()
    {
        var events = EventBatch.Decode(Serializer, EventBatch.Encode(Serializer, A, [1, 2], null), 0)!;
        var cause = new FailureCause(QueueAgent.Subscriber, "IOException: No disk.");
        var plain = FailureEntry.Encode(_subscription, _time.GetUtcNow(), events);
        var entry = FailureEntry.Encode(_subscription, _time.GetUtcNow(), events, cause);
        var sentAgain = EventBatch.Decode(Serializer, entry[(plain.Length - events.Encode().Length)..], 0)!;
        Assert.Equal([1, 2], sentAgain.GetEvents<int>().Select(each => each.Item1));
        Assert.Equal(cause.Exception, FailureEntry.Decode(Serializer, entry, 0)!.Value.Failure!.Exception);
        Assert.Null(FailureEntry.Decode(Serializer, plain, 0)!.Value.Failure!.Subscriber);
    }

    private QueueAgent Start(TimeProvider? waits = null) => new(_registers, _options, _time, waits ?? _time);

    /// <summary>Has the agent read some events of a stream whose subscription does not take them, and take up the stream as Orleans
    /// does.</summary>
    private async Task HoldAsync(QueueAgent agent, int count, Exception? problem = null)
    {
        await SendAsync(agent, A, 0, 1);
        await agent.ReadAsync(1);
        using (agent.Cache.GetCacheCursor(A, Token(0)))
            agent.Cache.Subscriptions.OnRegistering(A);
        if (problem is not null)
        {
            agent.Cache.Subscriptions.OnFound(A, [new(_subscription, QueueAgent.Subscriber, Problem: problem)]);
            agent.Cache.Subscriptions.OnRegistered(A, new HashSet<Guid> { _subscription });
        }
        await SendAsync(agent, A, 1, count);
        await agent.ReadAsync(count - 1);
    }

    /// <summary>Gives an agent turns, some seconds apart, until it has stored some progress.</summary>
    private async Task<QueueProgress> RunAsync(QueueAgent agent, Predicate<QueueProgress> isReached, int step = 1)
    {
        while (true)
        {
            _time.Advance(TimeSpan.FromSeconds(step));
            agent.Cache.Subscriptions.Wake(B);
            await agent.NextAsync();
            await Task.Delay(1);
            if (await StoredProgressAsync(_registers, Name) is var progress && isReached(progress))
                return progress;
        }
    }
}
