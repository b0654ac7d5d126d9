using System.Collections.Concurrent;
using Actors.Infrastructure;
using Actors.Log.Locks.Leases;

namespace Actors.Log.Locks;

/// <summary>Renews the locks that a process holds: all with the same lease together, or each alone while the machine has no
/// groups.</summary>
/// <param name="renewAlone">Renews one lock.</param>
/// <param name="time">The clock of the leases.</param>
internal sealed class LockKeeper(LockMachine machine, Func<HeldLock, Task<LockAnswer>> renewAlone, TimeProvider time)
{
    private const int RenewalsPerLease = 3;

    /// <summary>How many commands of a renewal are under way. Together they name more locks than <see cref="LockTurns"/> lets callers ask
    /// for meanwhile.</summary>
    private const int CommandsMax = 16;

    /// <summary>How much earlier each lock of a group is lost than the one before it. Otherwise all would end at one moment, and the last
    /// holder would be told only when the drift is over.</summary>
    private static readonly TimeSpan Stagger = TimeSpan.FromMicroseconds(50);

    private readonly Lock _lock = new();
    private readonly Dictionary<TimeSpan, Group> _groups = [];
    private int _held;

    /// <summary>Renews a lock until it is lost or disposed.</summary>
    public Task KeepAsync(HeldLock held, long askedAt) =>
        RestartingLoop.RunAsync(() => RenewUntilLostAsync(held, askedAt), machine.OnRenewalFailure, held.Lost);

    private async Task RenewUntilLostAsync(HeldLock held, long askedAt)
    {
        var lost = Task.Delay(Timeout.InfiniteTimeSpan, held.Lost);
        Interlocked.Increment(ref _held);
        try
        {
            while (!machine.HasGroups && !held.Lost.IsCancellationRequested)
            {
                if (Volatile.Read(ref _held) > 1)
                    _ = BringGroupsAsync();
                await PauseAsync(askedAt, held.Lease, lost).ConfigureAwait(false);
                askedAt = await RenewAloneAsync(held).ConfigureAwait(false);
            }
            if (held.Lost.IsCancellationRequested)
                return;
            var group = Join(held, askedAt);
            await lost.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            Leave(group, held);
        }
        finally
        {
            Interlocked.Decrement(ref _held);
        }
    }

    private async Task BringGroupsAsync() => await machine.BringGroupsAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    /// <summary>Waits until a renewal is due, or a task has ended. Counts from the last request, so a slow answer does not put off the next
    /// one.</summary>
    private Task PauseAsync(long askedAt, TimeSpan lease, Task interruption) =>
        time.PauseUntilAsync(time.After(askedAt, lease / RenewalsPerLease), interruption);

    /// <returns>When it asked.</returns>
    private async Task<long> RenewAloneAsync(HeldLock held)
    {
        var askedAt = time.GetTimestamp();
        if (held.Lost.IsCancellationRequested)
            return askedAt;
        try
        {
            (var result, askedAt) = await renewAlone(held).ConfigureAwait(false);
            if (result.Done)
                held.Rely(askedAt);
            else
                held.Lose();
        }
        catch (Exception)
        {
            // It is unknown whether the lock was renewed, so the last known renewal counts. The next attempt comes before its lease ends.
        }
        return askedAt;
    }

    private Group Join(HeldLock held, long askedAt)
    {
        lock (_lock)
        {
            if (!_groups.TryGetValue(held.Lease, out var group))
            {
                _groups.Add(held.Lease, group = new Group(held.Token, held.Lease) { Locks = { held }, AskedAt = askedAt });
                _ = RestartingLoop.RunAsync(() => KeepAsync(group), machine.OnRenewalFailure, CancellationToken.None);
            }
            else if (group.Locks.Add(held) && askedAt < group.AskedAt)
            {
                group.AskedAt = askedAt;
                group.Changed.TrySetResult();
            }
            return group;
        }
    }

    private void Leave(Group group, HeldLock held)
    {
        lock (_lock)
            if (group.Locks.Remove(held) && group.Locks.Count == 0)
            {
                // What the log still has of it ends with its lease. The next lock begins another group.
                _groups.Remove(group.Lease);
                group.Changed.TrySetResult();
            }
    }

    private async Task KeepAsync(Group group)
    {
        while (true)
        {
            Task changed;
            long askedAt;
            lock (_lock)
            {
                if (group.Locks.Count == 0)
                    return;
                group.Changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
                (changed, askedAt) = (group.Changed.Task, group.AskedAt);
            }
            await PauseAsync(askedAt, group.Lease, changed).ConfigureAwait(false);
            if (changed.IsCompletedSuccessfully)
                continue;
            HeldLock[] held;
            lock (_lock)
            {
                held = [.. group.Locks.Where(each => !each.Lost.IsCancellationRequested)];
                askedAt = group.AskedAt = time.GetTimestamp();
            }
            // If the outcome is unknown, the last known renewal counts. The next attempt comes before its lease ends.
            // The caller may hold the lock. A thread of the pool runs its own tasks first, while a yield queues behind the application.
            await Task.Run(() => RenewAsync(group, held, askedAt)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task RenewAsync(Group group, HeldLock[] held, long askedAt)
    {
        var tokens = Array.ConvertAll(held, each => new LockToken(each.Name, each.Token));
        var renewal = new GroupRenewal(group.Id, group.Lease, tokens);
        if (held is [] || !await SendAsync(renewal).ConfigureAwait(false))
            return;
        var after = await machine.QueryStaleAsync(CancellationToken.None).ConfigureAwait(false);
        var stagger = TimeSpan.FromTicks(Math.Min(Stagger.Ticks, group.Lease.Ticks / (2 * RenewalsPerLease) / held.Length));
        for (var i = 0; i < held.Length; i++)
            if (renewal.IsRenewed(tokens[i], after))
                held[i].Rely(askedAt, early: i * stagger);
            else if (GroupRenewal.IsLost(tokens[i], after))
                held[i].Lose();
    }

    /// <returns>Whether one of the commands is known to have been applied.</returns>
    private async Task<bool> SendAsync(GroupRenewal renewal)
    {
        var isApplied = false;
        var known = await machine.QueryStaleAsync(CancellationToken.None).ConfigureAwait(false);
        var commands = new ConcurrentQueue<LockCommand>(renewal.Commands(known));
        // The workers of Parallel would queue behind the application.
        await Task.WhenAll(Enumerable.Range(0, CommandsMax).Select(_ => SendEachAsync()))
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return isApplied;

        async Task SendEachAsync()
        {
            while (commands.TryDequeue(out var command))
            {
                await machine.ExecuteAsync(command, CancellationToken.None).ConfigureAwait(false);
                isApplied = true;
            }
        }
    }

    /// <summary>The locks of this process that have one lease. Guarded by the keeper's lock.</summary>
    private sealed class Group(long id, TimeSpan lease)
    {
        public long Id => id;

        public TimeSpan Lease => lease;

        public HashSet<HeldLock> Locks { get; } = [];

        /// <summary>The oldest request that no attempt to renew has followed.</summary>
        public long AskedAt { get; set; }

        /// <summary>Completes when the group is due earlier, or has no locks any more.</summary>
        public TaskCompletionSource Changed { get; set; } = new();
    }
}
