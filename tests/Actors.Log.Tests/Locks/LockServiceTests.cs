using Actors.Log.KeyValues;
using Actors.Log.Locks;
using Actors.Log.Locks.Leases;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Log.Tests;

/// <summary>Locks as an application uses them.</summary>
public sealed class LockServiceTests
{
    private static readonly TimeSpan Pause = 2 * LockOptions.LeaseMin;

    private readonly MemoryRegisters _registers = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_lock_has_one_holder_in_a_process_too()
    {
        await using var locks = new LockService(_registers);
        var held = (await locks.TryAcquireAsync("lock", cancellationToken: Token))!;
        Assert.Null(await locks.TryAcquireAsync("lock", cancellationToken: Token));
        Assert.Null(await locks.TryAcquireAsync("lock", TimeSpan.FromMilliseconds(50), Token));
        var late = await Assert.ThrowsAsync<TimeoutException>(() => locks.AcquireAsync("lock", TimeSpan.FromMilliseconds(50), Token));
        Assert.Contains("'lock'", late.Message, StringComparison.Ordinal);
        var next = locks.AcquireAsync("lock", cancellationToken: Token);
        await held.DisposeAsync();
        await using var after = await next;
        Assert.Equal((1, 2), (held.Token, after.Token));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_caller_that_waits_outlasts_a_cluster_without_a_quorum()
    {
        var failures = 2;
        _registers.Fault = RegisterFaults.NoQuorum.When(_ => failures-- > 0).OfProposals();
        await using var locks = new LockService(_registers);
        await using var held = await locks.AcquireAsync("lock", cancellationToken: Token);
        Assert.False(held.Lost.IsCancellationRequested);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_caller_that_asks_once_is_told_that_there_is_no_quorum()
    {
        _registers.Fault = RegisterFaults.NoQuorum.OfProposals();
        await using var locks = new LockService(_registers);
        await Assert.ThrowsAsync<NoQuorumException>(() => locks.TryAcquireAsync("lock", cancellationToken: Token));
    }

    /// <summary>A timer ends the lease, and an exception there would end the process.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task What_the_holder_does_when_the_lock_is_lost_may_fail()
    {
        var (time, cut) = (new FakeTimeProvider(), _registers.Connect());
        await using var locks = new LockService(cut, time: time);
        var held = await locks.AcquireAsync("lock", cancellationToken: Token);
        var told = new TaskCompletionSource();
        held.Lost.Register(() =>
        {
            told.SetResult();
            throw new InvalidOperationException("A bug of the application.");
        });
        cut.Fault = RegisterFaults.NoQuorum;
        time.Advance(TimeSpan.FromSeconds(30));
        Assert.True(held.Lost.IsCancellationRequested);
        await told.Task;
    }

    /// <summary>Or all others would wait for the end of a lease that nothing relies on.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_caller_that_is_cancelled_while_it_is_granted_the_lock_gives_it_back()
    {
        await using var locks = new LockService(_registers, options: new LockOptions { Lease = LockOptions.LeaseMax });
        await BeginLogAsync(locks);
        var open = new TaskCompletionSource();
        _registers.Fault = RegisterFaults.DelayUntil(open.Task).OfProposals();
        using var impatience = new CancellationTokenSource();
        var cancelled = locks.AcquireAsync("lock", cancellationToken: impatience.Token);
        await impatience.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cancelled);
        open.SetResult();
        await using var next = await locks.AcquireAsync("lock", cancellationToken: Token);
        Assert.Equal(2, next.Token);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_lock_that_a_failed_attempt_gets_after_a_long_outage_is_given_back()
    {
        var machine = new Machines.StateMachineOptions { Log = new() { Timeout = TimeSpan.FromSeconds(1) } };
        await using var locks = new LockService(_registers, options: new LockOptions { Lease = LockOptions.LeaseMax, Machine = machine });
        await BeginLogAsync(locks);
        var decided = _registers.Decided.Count;
        _registers.Fault = RegisterFaults.NoQuorum.OfProposals();
        await Assert.ThrowsAsync<NoQuorumException>(() => locks.TryAcquireAsync("lock", cancellationToken: Token));
        // All that the process has sent before these calls has failed by now.
        for (var i = 0; i < 2; i++)
            await Assert.ThrowsAsync<UnknownOutcomeException>(() => locks.Leases.ReleaseAsync("other", 0, Token));
        _registers.Fault = null;
        await Eventually.IsAsync(() => _registers.Decided.Count > decided);
        await Eventually.IsAsync("the lock is free", async () => await locks.Leases.FindAsync("lock", Token) is null);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_service_that_is_disposed_after_a_cancelled_attempt_gives_the_lock_back()
    {
        var locks = new LockService(_registers, options: new LockOptions { Lease = LockOptions.LeaseMax });
        await BeginLogAsync(locks);
        var open = new TaskCompletionSource();
        _registers.Fault = RegisterFaults.DelayUntil(open.Task).OfProposals();
        using var impatience = new CancellationTokenSource();
        var cancelled = locks.TryAcquireAsync("lock", cancellationToken: impatience.Token);
        await impatience.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cancelled);
        var disposing = locks.DisposeAsync();
        open.SetResult();
        await disposing;
        await using var other = new LockService(_registers.Connect());
        Assert.Equal(2, (await other.TryAcquireAsync("lock", cancellationToken: Token))?.Token);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_watcher_sees_each_holder_and_that_there_is_none()
    {
        var time = new FakeTimeProvider();
        await using LockService one = new(_registers, time: time),
            two = new(_registers, time: time);
        await using var seen = two.Leases.WatchAsync("lock", Token).GetAsyncEnumerator(Token);
        Assert.Null(await NextAsync(seen));
        var held = await one.AcquireAsync("lock", cancellationToken: Token);
        Assert.Equal(held.Token, (await NextAsync(seen))!.Token);
        await held.DisposeAsync();
        Assert.Null(await NextAsync(seen));
        // The holder dies: nothing is written, and its lease ends.
        await one.Leases.AcquireAsync("lock", "dead", LockOptions.LeaseMin, Token);
        Assert.Equal("dead", (await NextAsync(seen))!.Owner);
        var next = NextAsync(seen);
        Assert.False(next.IsCompleted);
        time.Advance(Pause);
        Assert.Null(await next);
    }

    [Theory(Timeout = Hang.AfterMs), InlineData(true), InlineData(false)]
    public async Task A_watcher_sees_at_once_that_a_lease_has_ended_while_its_caller_was_busy(bool hasSeenHolder)
    {
        var time = new FakeTimeProvider();
        await using var locks = new LockService(_registers, time: time);
        await locks.Leases.AcquireAsync("lock", "dead", LockOptions.LeaseMin, Token);
        await using var seen = locks.Leases.WatchAsync("lock", Token).GetAsyncEnumerator(Token);
        if (hasSeenHolder)
            Assert.Equal("dead", (await NextAsync(seen))!.Owner);
        time.Advance(Pause);
        Assert.Null(await NextAsync(seen));
    }

    /// <summary>A watcher may skip a grant that ends during the pause. The clock never reaches the watcher's periodic check, which would
    /// hide a missed change.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_watcher_finds_the_next_holder_after_a_pause_at_any_step()
    {
        var outcomes = new HashSet<LockOutcome>();
        for (var (step, hasPaused) = (1, true); hasPaused; step++)
        {
            var (time, registers) = (new PausingClock(step), new MemoryRegisters());
            await using LockService one = new(registers, time: time),
                two = new(registers, time: time);
            await using var seen = two.Leases.WatchAsync("lock", Token).GetAsyncEnumerator(Token);
            Assert.Null(await NextAsync(seen));
            var next = NextAsync(seen);

            outcomes.Add((await one.Leases.AcquireAsync("lock", "dead", LockOptions.LeaseMin, Token)).Outcome);
            time.Advance(Pause);
            Assert.True((await one.Leases.AcquireAsync("lock", "next", LockOptions.LeaseMax, Token)).Done);

            while (await next is not { Owner: "next" })
                next = NextAsync(seen);
            hasPaused = time.HasPaused;
        }
        Assert.Equal([LockOutcome.Held, LockOutcome.TooLate], outcomes.Order());
    }

    [Fact]
    public async Task A_container_makes_locks_and_maps()
    {
        await using var services = new ServiceCollection()
            .AddSingleton<IRegisters>(_registers)
            .AddSingleton<LockService>()
            .AddSingleton<KeyValueMap>()
            .BuildServiceProvider();
        await using var held = await services.GetRequiredService<LockService>().AcquireAsync("lock", cancellationToken: Token);
        Assert.True((await services.GetRequiredService<KeyValueMap>().SetAsync("key", [1], cancellationToken: Token)).Done);
    }

    [Fact]
    public async Task Options_out_of_their_range_are_refused()
    {
        LockOptions[] wrong =
        [
            new() { Owner = "" },
            new() { Owner = new string('o', 201) },
            new() { Owner = "\ud83d" },
            new() { Lease = TimeSpan.FromDays(2) },
            new() { Drift = 0 },
        ];
        foreach (var options in wrong)
            Assert.ThrowsAny<ArgumentException>(() => new LockService(_registers, options: options));
        await using var locks = new LockService(_registers);
        await Assert.ThrowsAsync<ArgumentOutOfRangeException>(() => locks.TryAcquireAsync("lock", TimeSpan.FromSeconds(-2), Token));
    }

    /// <summary>The first command of a log waits for its rules, and is not sent if those fail.</summary>
    private static Task BeginLogAsync(LockService locks) => locks.Leases.ReleaseAsync("other", 0, Token);

    private static async Task<LockHold?> NextAsync(IAsyncEnumerator<LockHold?> seen)
    {
        Assert.True(await seen.MoveNextAsync());
        return seen.Current;
    }

    /// <summary>Jumps ahead once, as after a pause of the process: at the timestamp with the given number.</summary>
    private sealed class PausingClock(int step) : FakeTimeProvider
    {
        private int _steps;

        public bool HasPaused => Volatile.Read(ref _steps) >= step;

        public override long GetTimestamp() => base.GetTimestamp() + (Interlocked.Increment(ref _steps) >= step ? Pause.Ticks : 0);
    }
}
