using System.Net;
using System.Text.Json;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Streaming.Tests;

/// <summary>The rules for deaths of silos, and how agents hand them on.</summary>
public sealed class CrashRecordTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.UnixEpoch;
    private static readonly SubscriberCall Call = new(Guid.NewGuid(), 7, 1);
    private static readonly CrashRecord Careful = CrashRecord.None.AfterDeath(5, 10).AfterDeath(5, 10);

    private readonly MemoryRegisters _registers = new();
    private readonly FakeTimeProvider _time = new();

    [Fact]
    public void Only_deaths_without_progress_make_a_queue_careful()
    {
        Assert.True(Careful.IsCareful);
        Assert.False(CrashRecord.None.AfterDeath(5, 10).IsCareful);
        Assert.False(CrashRecord.None.AfterDeath(5, 10).AfterDeath(6, 10).AfterDeath(7, 10).IsCareful);
        Assert.False(CrashRecord.None.AfterDeath(10, 10).AfterDeath(10, 10).AfterDeath(10, 10).IsCareful);
    }

    [Fact]
    public void Kills_of_a_careful_queue_that_makes_progress_do_not_extend_its_span()
    {
        var record = Careful.AfterDeath(6, 99);
        Assert.Equal((2, 10), (record.Deaths, record.Until));
    }

    [Fact]
    public void Deaths_condemn_no_event_that_did_not_run_alone()
    {
        var record = Enumerable.Range(0, 20).Aggregate(Careful, (before, _) => before.AfterDeath(5, 10).AfterBlame(Now, 0));
        Assert.Equal((false, TimeSpan.Zero), (record.Condemns(Call), record.PauseAt(Now)));
    }

    [Fact]
    public void The_second_death_during_a_call_condemns_only_that_call()
    {
        Assert.False(Die(Careful, Call).Condemns(Call));
        var record = Die(Die(Die(Careful, Call), Call with { Position = 8 }), Call);
        Assert.True(record.Condemns(Call));
        SubscriberCall[] others = [Call with { Position = 8 }, Call with { Subscription = Guid.NewGuid() }, Call with { Event = 2 }];
        Assert.DoesNotContain(others, record.Condemns);
    }

    [Fact]
    public void A_success_clears_a_call_and_its_share_of_the_pauses()
    {
        var record = Die(Die(Careful, Call).AfterSuccess(Call), Call);
        Assert.Equal((false, TimeSpan.FromSeconds(2)), (record.Condemns(Call), record.PauseAt(Now)));
    }

    [Fact]
    public void A_fatal_activation_only_pauses_for_ever_longer_up_to_five_minutes()
    {
        var (activation, record, pauses) = (Call with { Event = null }, Careful, new List<double>());
        for (var death = 0; death < 2000; death++)
            pauses.Add((record = Die(record, activation, spread: 1)).PauseAt(Now).TotalSeconds);
        Assert.Equal([4, 8, 16, 32, 64, 128, 256, 300], pauses.Distinct());
        Assert.False(record.Condemns(activation));
    }

    [Fact]
    public void A_clock_that_was_ahead_does_not_extend_a_pause() =>
        Assert.Equal(TimeSpan.FromSeconds(4), Die(Careful, Call).PauseAt(Now.AddYears(-1)));

    [Fact]
    public void Deaths_are_over_behind_their_span_and_suspects_or_after_a_calm_time()
    {
        Assert.False(Careful.IsOver(9, TimeSpan.Zero));
        Assert.True(Careful.IsOver(10, TimeSpan.Zero));
        Assert.True(Careful.IsOver(5, CrashRecord.ForgottenAfter));
        Assert.False(Die(Careful, Call with { Position = 12 }).IsOver(12, TimeSpan.Zero));
    }

    [Fact]
    public void A_stored_record_is_read()
    {
        const string Stored = """
            {"Silo":"127.0.0.1:1@2","Deaths":3,"From":5,"Until":10,"Running":null,"Suspects":[{"Call":
            {"Subscription":"00000000-0000-0000-0000-000000000001","Position":7,"Event":1},"Deaths":1}],
            "Blamed":1,"PausedUntil":"1970-01-01T00:00:02+00:00"}
            """;
        Assert.Equal(Stored.ReplaceLineEndings(""), JsonSerializer.Serialize(JsonSerializer.Deserialize<CrashRecord>(Stored)));
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(true, false, 3), InlineData(true, true, 0), InlineData(false, false, 0)]
    public async Task An_agent_counts_only_a_predecessor_that_is_dead_and_has_not_stopped_in_order(bool isDead, bool closes, int deaths)
    {
        for (var agents = 0; agents < 3; agents++)
        {
            var guard = await ClaimAsync(isDead);
            await guard.ChangeAsync(record => record with { Running = Call }, default);
            if (closes)
                await guard.CloseAsync(Hang.OfWait);
        }
        var last = (await ClaimAsync(isDead)).Record;
        Assert.Equal((deaths, deaths), (last.Deaths, last.DeathsOf(Call)));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_death_of_another_silo_counts_once_and_outlives_the_agent()
    {
        var guard = await ClaimAsync(isDead: false);
        foreach (var generation in new[] { 2, 2, 2, 3 })
            await guard.OnDeathAsync(SiloAddress.New(IPAddress.Loopback, 2, generation), 10, ranAlone: false, default);
        Assert.Equal(2, (await ClaimAsync(isDead: false)).Record.Deaths);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_closed_turn_waits_for_ordinary_calls_and_keeps_new_ones_out()
    {
        var turns = new CallTurns(TimeProvider.System);
        Assert.Null(turns.TryBeginOrdinary());
        await turns.TakeTurnAsync(default);
        var (closing, next, held) = (turns.CloseAsync(default), turns.TakeTurnAsync(default), turns.TryBeginOrdinary());
        Assert.False(closing.IsCompleted);
        turns.EndOrdinary();
        await closing;
        Assert.False(next.IsCompleted || held!.IsCompleted);
        turns.EndTurn();
        await Task.WhenAll(next, held!);
        Assert.Null(turns.TryBeginOrdinary());
    }

    private static CrashRecord Die(CrashRecord record, SubscriberCall call, double spread = 0) =>
        (record with { Running = call }).AfterDeath(5, 10).AfterBlame(Now, spread);

    private async Task<CrashGuard> ClaimAsync(bool isDead)
    {
        var guard = new CrashGuard(QueueAgent.ProgressOf(_registers), SiloAddress.New(IPAddress.Loopback, 1, 1), _ => isDead, _time);
        await guard.ClaimAsync(10, default);
        return guard;
    }
}
