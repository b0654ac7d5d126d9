using Actors.Log.Locks;
using Actors.Log.Locks.Leases;

namespace Actors.Log.Tests;

public sealed class LockWaitersTests
{
    private const int Waiters = 200;

    private static readonly TimeSpan Lease = TimeSpan.FromHours(1);

    private readonly MemoryRegisters _registers = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>How many commands the log holds: every attempt to take a lock is one.</summary>
    private int Slots => _registers.Decided.Count;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Callers_that_wait_do_not_ask_when_the_holder_renews()
    {
        await using var locks = new LockService(_registers);
        var holder = (await locks.Leases.AcquireAsync("lock", "holder", Lease, Token)).Grant!;
        var (stop, waiting) = await WaitAsync(locks);
        var before = Slots;
        for (var i = 0; i < 50; i++)
            Assert.True((await locks.Leases.RenewAsync("lock", holder.Token, Lease, Token)).Done);
        await locks.Leases.FindAsync("lock", Token);
        Assert.InRange(Slots - before, 50, 52);
        await stop.CancelAsync();
        await Task.WhenAll(waiting).ContinueWith(_ => { }, Token);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_lock_that_is_given_back_is_asked_for_by_one_caller_after_the_other()
    {
        await using var locks = new LockService(_registers);
        var token = (await locks.Leases.AcquireAsync("lock", "holder", Lease, Token)).Grant!.Token;
        var (_, waiting) = await WaitAsync(locks);
        var before = Slots;
        for (var left = waiting.ToList(); left.Count > Waiters - 20; )
        {
            await locks.Leases.ReleaseAsync("lock", token, Token);
            var next = await Task.WhenAny(left);
            left.Remove(next);
            Assert.Equal(LockOutcome.Held, (await next).Outcome);
            token = (await next).Grant!.Token;
        }
        // A release, a grant, and the next one's look whether it has the lock.
        Assert.InRange(Slots - before, 40, 70);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_caller_that_gives_up_leaves_its_turn_to_the_next()
    {
        await using var locks = new LockService(_registers);
        var token = (await locks.Leases.AcquireAsync("lock", "holder", Lease, Token)).Grant!.Token;
        using var impatience = new CancellationTokenSource();
        var gaveUp = locks.AcquireAsync("lock", cancellationToken: impatience.Token);
        await UntilSlotsAsync(2);
        var patient = locks.Leases.AcquireAsync("lock", "patient", Lease, Lease, Token);
        await UntilSlotsAsync(3);
        await impatience.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => gaveUp);
        await locks.Leases.ReleaseAsync("lock", token, Token);
        Assert.Equal("patient", (await patient).Grant!.Owner);
    }

    [Theory(Timeout = Hang.AfterMs), InlineData(false), InlineData(true)]
    public async Task Callers_that_take_a_lock_in_a_loop_get_it_in_the_order_of_their_calls(bool isPolled)
    {
        await using var locks = new LockService(_registers);
        var first = await locks.AcquireAsync("lock", cancellationToken: Token);
        var (granted, calls) = (new List<int>(), 0);
        var loops = Enumerable.Range(0, 8).Select(_ => LoopAsync(Timeout.InfiniteTimeSpan)).ToList();
        if (isPolled)
            loops.Add(LoopAsync(TimeSpan.Zero));
        await first.DisposeAsync();
        await Task.WhenAll(loops);
        Assert.Equal(granted.Order(), granted);

        async Task LoopAsync(TimeSpan timeout)
        {
            for (var round = 0; round < 20; round++)
            {
                (int Number, Task<HeldLock?> Held) call;
                lock (granted)
                    call = (calls++, locks.TryAcquireAsync("lock", timeout, Token));
                await using var held = await call.Held;
                if (held is null)
                    await Task.Yield();
                else
                    granted.Add(call.Number);
            }
        }
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_owner_extends_its_lease_without_waiting_for_the_callers_that_wait_for_it()
    {
        await using var locks = new LockService(_registers);
        await locks.Leases.AcquireAsync("lock", "holder", Lease, Token);
        var waiting = locks.Leases.AcquireAsync("lock", "waiter", Lease, Lease, Token);
        Assert.True((await locks.Leases.AcquireAsync("lock", "holder", Lease, Lease, Token)).Renewed);
        Assert.Equal("holder", (await locks.Leases.AcquireAsync("lock", "other", Lease, Token)).Grant!.Owner);
        Assert.False(waiting.IsCompleted);
    }

    /// <summary>All of them have asked once, and wait.</summary>
    private async Task<(CancellationTokenSource Stop, IReadOnlyList<Task<LockResult>> Waiting)> WaitAsync(LockService locks)
    {
        var stop = CancellationTokenSource.CreateLinkedTokenSource(Token);
        var waiting = new List<Task<LockResult>>();
        for (var i = 0; i < Waiters; i++)
        {
            var slots = Slots;
            waiting.Add(locks.Leases.AcquireAsync("lock", $"waiter {i}", Lease, Lease, stop.Token));
            await UntilSlotsAsync(slots + 1);
        }
        // The answers are there once a later command is applied.
        await locks.Leases.FindAsync("lock", Token);
        return (stop, waiting);
    }

    private Task UntilSlotsAsync(int slots) => Eventually.IsAsync(() => Slots >= slots);
}
