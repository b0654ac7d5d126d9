using System.Text.Json;
using Actors.Log;
using Orleans.Streams;
using static Actors.Streaming.Tests.QueueAgent;

namespace Actors.Streaming.Tests;

/// <summary>What the next agent knows of replays and gaps, if the one before never ends in order.</summary>
public sealed class HandOverTests
{
    private readonly WriteOnceStreamOptions _options = new() { Retention = TimeSpan.FromHours(1) };
    private readonly Guid _subscription = Guid.NewGuid();
    private MemoryRegisters _registers = new();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_replay_outlives_its_agent_and_the_activation_of_its_subscriber()
    {
        await using var killed = await DeliverAsync(6);
        Assert.Equal([0, 1, 2], Take(Attach(killed.Cache, A, _subscription, EventToken(0)), 3));
        var stored = await RunAsync(killed, progress => progress.Replays is not null);
        // An agent of 0.4 reads only these.
        Assert.Equal((EventPosition.Of(6), 0), (stored.Delivered, stored.Kept));

        await using var next = Start();
        var wake = Assert.Single(await next.NextAsync());
        Assert.Empty(Take(Attach(next.Cache, A, Guid.NewGuid(), wake.SequenceToken), 9));
        var cursor = Attach(next.Cache, A, _subscription, wake.SequenceToken);
        Assert.Equal([2, 3, 4, 5], await next.TakeAsync(cursor, 4));
        Assert.Empty(Take(cursor, 9));
        await RunAsync(next, progress => progress.Replays is null);
    }

    [Theory(Timeout = Hang.AfterMs), InlineData(true), InlineData(false)]
    public async Task A_replay_outlives_an_agent_that_stops_at_any_call_of_its_start(bool callArrives)
    {
        for (var (call, wasReached) = (1, true); wasReached; call++)
        {
            // Each claim would change the number of calls.
            _registers = new();
            await using var first = await DeliverAsync(6);
            Assert.Equal([0, 1, 2], Take(Attach(first.Cache, A, _subscription, EventToken(0)), 3));
            await first.EndAsync();

            wasReached = await StopAtAsync(call, callArrives);

            await using var next = Start();
            var wake = Assert.Single(await next.NextAsync());
            Assert.Equal([2, 3, 4, 5], await next.TakeAsync(Attach(next.Cache, A, _subscription, wake.SequenceToken), 4));
        }
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_replay_of_a_subscription_that_has_ended_holds_nothing()
    {
        await using var one = await DeliverAsync(3);
        Attach(one.Cache, A, _subscription, EventToken(0));
        await one.EndAsync();
        await using var next = Start();
        Assert.Single(await next.NextAsync());
        Assert.Equal(0, next.Cache.FindDelivery().Position);
        next.Cache.Subscriptions.OnRegistering(A);
        next.Cache.Subscriptions.OnRegistered(A, new HashSet<Guid>());
        Assert.Equal(next.Cache.End, next.Cache.FindDelivery().Position);
    }

    /// <summary>For an earlier agent that still runs, the events are not delivered yet: its tokens are in their turn.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_replay_skips_nothing_behind_the_token_of_another_agent()
    {
        await using var queue = await DeliverAsync(6);
        var first = Attach(queue.Cache, A, _subscription, EventToken(0));
        Assert.Equal([0], Take(first, 1));
        var second = queue.Cache.GetCacheCursor(A, Token(2));
        second.MoveNextWithResult();
        first.Dispose();
        Assert.Equal([3, 4, 5], Take(second, 9));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_replay_ends_with_a_token_in_its_turn()
    {
        await using var queue = await DeliverAsync(3);
        var (cursor, tokens) = (Attach(queue.Cache, A, _subscription, EventToken(0)), new List<int>());
        while (((EventCursor)cursor).MoveNext())
            tokens.Add(cursor.GetCurrent(out _)!.SequenceToken.EventIndex);
        Assert.Equal([0, EventPosition.Again, EventPosition.Again, EventPosition.InTurn], tokens);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_replay_is_told_if_the_log_is_trimmed_under_it()
    {
        await using var one = await DeliverAsync(6);
        await using var next = Start();
        await SendAsync(next, A, 6, 7);
        await next.ReadAsync(1);
        var cursor = Attach(next.Cache, A, _subscription, EventToken(0));
        await new LogSlots(_registers, Name).TrimAsync(3, default);
        await Assert.ThrowsAsync<QueueCacheMissException>(() => next.TakeAsync(cursor, 1));
        cursor.Dispose();
        Assert.Equal([3, 4, 5, 6], await next.TakeAsync(next.Cache.GetCacheCursor(A, EventToken(0)), 4));
    }

    /// <summary>With many slots, the log has lost the events of the stream.</summary>
    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(1)]
    [InlineData(QueueLog.Window + 100)]
    public async Task Only_a_subscriber_without_the_last_event_of_its_stream_has_a_gap(int otherSlots)
    {
        _options.Retention = TimeSpan.Zero;
        await using var killed = Start();
        await killed.Log.AppendAsync(EventBatch.Encode(Serializer, A, [0, 1], null));
        await SendAsync(killed, B, 0, otherSlots);
        await killed.ReadAsync(1 + otherSlots);
        await RunAsync(killed, progress => progress.Delivered == EventPosition.Of(1 + otherSlots));
        if (otherSlots > QueueLog.Window)
            await Eventually.IsAsync("the log is trimmed", () => Task.FromResult(_registers.FloorOf(new(Name, 0)) > 0));

        await using var next = Start();
        await SendAsync(next, A, 2, 3);
        await next.ReadAsync(1);
        Assert.Equal([2], Take(next.Cache.GetCacheCursor(A, EventPosition.Token(0, 1)), 9));
        Assert.Equal([2], Take(next.Cache.GetCacheCursor(A, EventPosition.Token(0, EventPosition.Again)), 9));
        Assert.Empty(Take(next.Cache.GetCacheCursor(StreamId.Create("tests", "empty"), EventToken(0)), 9));
        Assert.Throws<QueueCacheMissException>(() => Take(next.Cache.GetCacheCursor(A, EventToken(0)), 9));
    }

    [Fact]
    public void A_stream_that_is_no_longer_known_may_have_a_gap()
    {
        var (known, count) = (new LastEvents(0), 3 * LastEvents.StreamsMax);
        for (var number = 0; number < count; number++)
            known.Add(
                new(Serializer)
                {
                    StreamId = StreamOf(number),
                    Position = (long)number << 39,
                    Count = 60_000,
                }
            );
        known.AdvanceTo((long)count << 39);
        var bytes = known.Encode();
        Assert.InRange(bytes.Length, 1, 64 * 1024);
        var read = LastEvents.Decode(bytes)!;
        Assert.True(read.MayHave(StreamOf(0), 1, 0));
        Assert.False(read.MayHave(StreamOf(count - 9), (count - 9L) << 39, 60_000));
        Assert.True(read.MayHave(StreamOf(count - 9), (count - 9L) << 39, 59_999));
    }

    [Fact]
    public void Replays_that_do_not_fit_into_the_progress_are_counted()
    {
        List<Lag> lags = [.. Enumerable.Range(0, 5000).Select(number => new Lag(StreamOf(number), Guid.NewGuid(), number))];
        var bytes = Lag.Encode(lags, out var leftOut);
        Assert.InRange(leftOut, 1, 4500);
        Assert.Equal(lags[..^leftOut], Lag.Decode(bytes));
        List<ProgressMark> marks = [.. Enumerable.Repeat(new ProgressMark(DateTimeOffset.MaxValue, long.MaxValue, long.MaxValue), 66)];
        var crashes = new CrashRecord
        {
            Silo = new('s', 70),
            From = long.MaxValue,
            Until = long.MaxValue,
        };
        for (var death = 0; death < 100; death++)
            crashes = (crashes with { Running = new(Guid.NewGuid(), long.MaxValue - 1, 60_000) }).AfterBlame(DateTimeOffset.UnixEpoch, 1);
        var progress = QueueProgress.None with { Marks = marks, Replays = bytes, Crashes = crashes };
        Assert.InRange(JsonSerializer.Serialize(progress).Length, 1, 64 * 1024);
    }

    private static StreamId StreamOf(int number) => StreamId.Create("tests", $"{number}");

    /// <summary>The token of the first event in a slot, as subscribers get it.</summary>
    private static StreamSequenceToken EventToken(long slot) => EventPosition.Token(EventPosition.Of(slot), 0);

    private QueueAgent Start() => new(_registers, _options, new HurriedTime());

    /// <summary>Starts an agent, and stops it while its call with the given number has no answer.</summary>
    /// <returns>Whether its first turn has so many calls.</returns>
    private async Task<bool> StopAtAsync(int call, bool callArrives)
    {
        TaskCompletionSource reached = new(TaskCreationOptions.RunContinuationsAsynchronously),
            stopped = new();
        var registers = _registers.Connect();
        var lost = callArrives ? RegisterFaults.UnknownOutcome : RegisterFaults.NoQuorum;
        registers.Fault = async (each, next) =>
        {
            if (Interlocked.Decrement(ref call) != 0)
                return await next();
            var outcome = await lost(each, next);
            reached.SetResult();
            await stopped.Task;
            return outcome;
        };
        await using var agent = new QueueAgent(registers, _options);
        var turn = agent.NextAsync();
        await Task.WhenAny(turn, reached.Task);
        registers.Fault = null;
        await agent.EndAsync();
        stopped.SetResult();
        await turn;
        return call <= 0;
    }

    /// <summary>An agent that has delivered some events of a stream, and has them in memory.</summary>
    private async Task<QueueAgent> DeliverAsync(int count)
    {
        var agent = Start();
        await SendAsync(agent, A, 0, count);
        await agent.ReadAsync(count);
        await RunAsync(agent, progress => progress.Delivered == EventPosition.Of(count));
        return agent;
    }

    /// <summary>Gives an agent turns until it has stored some progress.</summary>
    private async Task<QueueProgress> RunAsync(QueueAgent agent, Predicate<QueueProgress> isReached)
    {
        while (true)
        {
            // Then the turn does not wait for events.
            agent.Cache.Subscriptions.Wake(B);
            await agent.NextAsync();
            await Task.Yield();
            if (await StoredProgressAsync(_registers, Name) is var progress && isReached(progress))
                return progress;
        }
    }

    /// <summary>Its seconds pass in 50 ms.</summary>
    private sealed class HurriedTime : TimeProvider
    {
        public override long TimestampFrequency => base.TimestampFrequency / 20;
    }
}
