using Actors.Log;
using Actors.Operations;
using Actors.Protocol.Log;
using Actors.Protocol.Register;
using Microsoft.Extensions.Time.Testing;
using static Actors.Streaming.Tests.QueueAgent;

namespace Actors.Streaming.Tests;

/// <summary>The last slots of a queue are trimmed on request, and no event is lost or repeated for that.</summary>
public sealed class EventErasureTests
{
    private readonly MemoryRegisters _registers = new();
    private readonly WriteOnceStreamOptions _options = new();
    private readonly FakeTimeProvider _time = new(DateTimeOffset.UtcNow);

    private static CancellationToken End => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Delivered_events_go_and_a_late_retry_is_not_delivered_again()
    {
        await using var one = Start();
        var (id, entry) = (new EntryId(Guid.NewGuid(), 0), EventBatch.Encode(Serializer, A, [0], null));
        await one.Log.AppendAsync(id, entry);
        await one.ReadAsync(1);

        Assert.Null(await EraseAsync(one));

        Assert.Equal(1, await FloorAsync());
        // Padding alone is no reason for more.
        var end = await one.Log.NextAsync(End);
        Assert.Null(await EraseAsync(one));
        Assert.Equal(end, await one.Log.NextAsync(End));
        await Assert.ThrowsAsync<UnknownOutcomeException>(() => one.Log.AppendAsync(id, entry));
        // As after a crash, the next agent has only what the erasure has saved.
        await using var other = Start();
        await SendAsync(other, B, 1, 2);
        await other.ReadAsync(1);
        Assert.False(other.Cache.LastEvents.MayHave(A, 0, place: 1));
    }

    [Theory(Timeout = Hang.AfterMs), InlineData(2), InlineData(1)]
    public async Task Events_within_their_retention_stay_readable_and_keep_the_slots_that_their_ids_reach(long since)
    {
        _options.Retention = TimeSpan.FromHours(1);
        await using var one = Start();
        await SendAsync(one, A, 0, 2);
        await one.ReadAsync(2);
        Assert.Equal(_time.GetUtcNow().AddHours(1), (await EraseAsync(one))!.Until);
        _time.Advance(TimeSpan.FromHours(1));
        await one.Log.AppendAsync(new(Guid.NewGuid(), since), EventBatch.Encode(Serializer, A, [2], null));
        await one.ReadAsync(1);

        Assert.InRange((await EraseAsync(one))!.Until!.Value, _time.GetUtcNow().AddMinutes(60), _time.GetUtcNow().AddMinutes(62));

        Assert.Equal(since, await FloorAsync());
        Assert.Equal([2], await ReadAsync(one, from: 2));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_event_that_a_subscription_lacks_stays_and_is_named()
    {
        await using var one = new QueueAgent(_registers, _options);
        await SendAsync(one, A, 0, 3);
        await one.ReadAsync(3);
        Assert.Equal([0, 1], Take(one.Cache.GetCacheCursor(A, Token(0)), 2));

        Assert.StartsWith("A subscriber lacks an event", (await EraseAsync(one))!.Reason, StringComparison.Ordinal);

        Assert.Equal(1, await FloorAsync());
        Assert.Equal([1, 2], await ReadAsync(one, from: 1));
    }

    /// <summary>Two silos deliver a queue while the list of silos changes, and either may be the one that goes on.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_agent_that_is_behind_the_trim_of_another_skips_no_undelivered_event()
    {
        await using var behind = Start();
        await behind.NextAsync();
        behind.Log.Follow(false);
        await using var one = new QueueAgent(_registers, _options);
        await SendAsync(one, A, 0, 3);
        await one.ReadAsync(3);
        Assert.Equal([0, 1], Take(one.Cache.GetCacheCursor(A, Token(0)), 2));
        await EraseAsync(one);
        Assert.Equal(1, await FloorAsync());

        var read = new List<int>();
        while (behind.Cache.End < EventPosition.Of(3))
            read.AddRange((await behind.NextAsync()).SelectMany(events => events.GetEvents<int>()).Select(each => each.Item1));

        Assert.Equal([1, 2], read);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_retention_of_an_idle_queue_ends()
    {
        _options.Retention = TimeSpan.FromHours(1);
        await using var one = Start();
        for (var number = 0; number < 2; number++)
        {
            await SendAsync(one, A, number, number + 1);
            await one.ReadAsync(1);
            await PassAsync(TimeSpan.FromSeconds(1), progress => progress.Delivered == EventPosition.Of(number + 1));
        }

        await PassAsync(TimeSpan.FromMinutes(2), progress => progress.Marks[^1].Position == progress.Delivered);
        await PassAsync(TimeSpan.FromHours(1), progress => progress.Kept == progress.Delivered);

        async Task PassAsync(TimeSpan span, Predicate<QueueProgress> until)
        {
            _time.Advance(span);
            await Eventually.IsAsync($"the progress is recorded after {span}", async () =>
            {
                await one.NextAsync();
                return until(await StoredProgressAsync(_registers, Name));
            });
        }
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Removed_dead_letters_go_once_none_is_left()
    {
        await using var one = Start();
        await one.Failures.AddAsync(Guid.NewGuid(), EventBatch.Decode(Serializer, EventBatch.Encode(Serializer, A, [0], null), 0)!);
        Assert.Equal(1, await one.Failures.EraseEndedAsync(End));
        await one.Failures.RemoveAsync(Assert.Single(await one.Failures.ListAsync(End)));

        Assert.Equal(0, await one.Failures.EraseEndedAsync(End));

        Assert.Equal(2, await FloorAsync("streams/failures"));
        await one.Failures.AddAsync(Guid.NewGuid(), EventBatch.Decode(Serializer, EventBatch.Encode(Serializer, B, [1], null), 1)!);
        await using var other = Start();
        Assert.Equal(B, Assert.Single(await other.Failures.ListAsync(End)).Stream);
    }

    private static async Task<KeptData?> EraseAsync(QueueAgent agent)
    {
        var erasing = agent.Queue.Erasure.RunAsync(End);
        while (!erasing.IsCompleted)
            await agent.NextAsync();
        return await erasing;
    }

    private static async Task<IEnumerable<int>> ReadAsync(QueueAgent agent, long from) =>
        (await agent.Log.NewReader().ReadEventsAsync(EventPosition.Of(from), EventPosition.Of(3), Serializer, End))
            .Events.SelectMany(events => events.GetEvents<int>())
            .Select(each => each.Item1);

    private async Task<int> FloorAsync(string log = Name) =>
        (await new LogSlots(_registers, log).ReadAsync([0L, 1, 2, 3], End)).Count(winner => winner == TrimmedSlot.Proposal);

    private QueueAgent Start() => new(_registers, _options, recordsBy: _time);
}
