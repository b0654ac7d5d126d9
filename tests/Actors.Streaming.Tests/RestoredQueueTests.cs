using Actors.Protocol.Log;
using Actors.Protocol.Register;
using Orleans.Streams;
using static Actors.Streaming.Tests.QueueAgent;

namespace Actors.Streaming.Tests;

/// <summary>Subscribers keep tokens outside the cluster, so they know those of events that a backup lacks.</summary>
public sealed class RestoredQueueTests
{
    private const long Second = 1 << 20,
        Now = 30_000_000 * Second;

    private readonly WriteOnceStreamOptions _options = new() { Retention = TimeSpan.FromHours(1) };

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(0)]
    [InlineData(3)]
    public async Task Events_of_the_backup_keep_their_tokens_and_new_ones_have_greater_ones_than_all_lost(int kept)
    {
        var first = new MemoryRegisters();
        var before = await AppendAsync(first, 0, kept);
        var backup = first.Decided;
        var lost = await AppendAsync(first, kept, 9);

        var after = await AppendAsync(Restore(backup, Now), 100, 103);

        Assert.Equal(before, after[..kept]);
        AssertRise([.. lost, .. after[kept..]]);
        Assert.All(after, each => Assert.InRange(each.Token, 0, 1L << 53));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Tokens_rise_from_restore_to_restore_whichever_backup_is_taken()
    {
        var first = new MemoryRegisters();
        await AppendAsync(first, 0, 2);
        var early = first.Decided;
        await AppendAsync(first, 2, 40);
        var second = Restore(first.Decided, Now);
        var inBackup = await AppendAsync(second, 100, 102);
        var ofRestored = second.Decided;
        var given = await AppendAsync(second, 102, 105);

        foreach (var (round, backup) in new[] { ofRestored, ofRestored, early }.Index())
        {
            var events = await AppendAsync(Restore(backup, Now + ((round + 1) * Second / 1000)), 200, 203);
            Assert.Equal(inBackup[..(events.Length - 3)], events[..^3]);
            given = [.. given, .. events[^3..]];
        }

        AssertRise(given);
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(Now - (3600 * Second))]
    [InlineData(Now)]
    public async Task Tokens_rise_though_the_clock_is_behind_the_last_restore(long clock)
    {
        var second = Restore(new MemoryRegisters().Decided, Now);
        await AppendAsync(second, 0, 2);
        var backup = second.Decided;
        var lost = await AppendAsync(second, 2, 9);

        AssertRise([.. lost, .. (await AppendAsync(Restore(backup, clock), 100, 103))[2..]]);
    }

    /// <summary>0.4 left only marks in a log. Subscribers have the tokens that it has given behind them.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_restore_in_format_3_changes_no_token()
    {
        var first = new MemoryRegisters();
        await AppendAsync(first, 0, 2);
        var second = Restore(first.Decided, Now, key => key == RestoreMark.Key || SlotKey.TryParse(key, out _));

        var events = await AppendAsync(second, 2, 4);

        Assert.Equal([0, 256, 768, 1024], events.Select(each => each.Token));
        Assert.Equal(events, (await AppendAsync(Restore(second.Decided, Now + Second), 4, 5))[..4]);
    }

    /// <param name="resumesAt">The event with whose token the subscription begins: 0 to 2 are in the backup, 3 to 8 are lost.</param>
    /// <param name="isFromLog">Whether another agent has delivered the new events, so that they are not in memory.</param>
    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(1, false)]
    [InlineData(3, false)]
    [InlineData(8, false)]
    [InlineData(1, true)]
    [InlineData(3, true)]
    [InlineData(8, true)]
    public async Task A_subscription_that_resumes_with_an_old_token_gets_all_new_events(int resumesAt, bool isFromLog)
    {
        var first = new MemoryRegisters();
        await AppendAsync(first, 0, 3);
        var restored = Restore(first.Decided, Now);
        var token = (await AppendAsync(first, 3, 9))[resumesAt].Token;
        var end = (await AppendAsync(restored, 100, 103))[^1].Token + 1;
        if (isFromLog)
        {
            var progress = ProgressOf(restored);
            await progress.ClaimAsync(end, stored => stored, default);
            await progress.TryRecordAsync(known => known with { Delivered = end }, default);
        }
        await using var agent = new QueueAgent(restored, _options);
        await SendAsync(agent, A, 103, 104);
        await agent.ReadAsync(isFromLog ? 1 : 7);

        var cursor = agent.Cache.GetCacheCursor(A, EventPosition.Token(token, 0));
        var heard = Take(cursor, 99);
        while (heard is not [.., 103])
        {
            await agent.WakeAsync();
            heard.AddRange(Take(cursor, 99));
        }

        Assert.Equal([.. Enumerable.Range(0, 3).Skip(resumesAt), 100, 101, 102, 103], heard);
    }

    /// <summary>What is recovered from a minority may know more of the progress than of the events.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task Progress_beyond_the_events_of_the_backup_hides_no_new_event()
    {
        var first = new MemoryRegisters();
        await AppendAsync(first, 0, 2);
        var (progress, ahead) = (ProgressOf(first), EventPosition.Of(5));
        await progress.ClaimAsync(ahead, stored => stored, default);
        await progress.TryRecordAsync(known => known with { Delivered = ahead, Kept = ahead }, default);
        await using var agent = new QueueAgent(Restore(first.Decided, Now), _options);

        await SendAsync(agent, A, 100, 109);

        await agent.ReadAsync(9);
    }

    private static void AssertRise((int Number, long Token)[] events) =>
        Assert.All(events.Zip(events.Skip(1)), pair => Assert.True(pair.First.Token < pair.Second.Token, $"{pair}"));

    private static MemoryRegisters Restore(
        IReadOnlyDictionary<RegisterKey, Proposal> backup,
        long least,
        Predicate<RegisterKey>? only = null
    )
    {
        var page = backup
            .OrderBy(each => each.Key)
            .Select(each => KeyValuePair.Create(each.Key, AcceptorState.Initial with { Chosen = each.Value }));
        var registers = new MemoryRegisters();
        foreach (var (key, state) in new RestoredLogs(_ => 0, least).Take([.. page], isLast: true))
            Assert.True(only?.Invoke(key) == false || registers.TryDecide(key, state.Chosen!));
        return registers;
    }

    /// <returns>All events of the queue.</returns>
    private async Task<(int Number, long Token)[]> AppendAsync(MemoryRegisters registers, int from, int to)
    {
        await using var agent = new QueueAgent(registers, _options);
        await SendAsync(agent, A, from, to);
        var (slots, _) = await agent.Log.ReadAsync(0, default);
        IEnumerable<IBatchContainer> batches = agent.Log.EventsIn(slots, Serializer);
        return [.. batches.SelectMany(batch => batch.GetEvents<int>()).Select(each => (each.Item1, each.Item2.SequenceNumber))];
    }
}
