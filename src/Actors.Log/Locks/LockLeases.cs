using System.Runtime.CompilerServices;
using Actors.Log.Machines;
using Actors.Protocol.Register;
using Microsoft.Extensions.Logging;

namespace Actors.Log.Locks.Leases;

/// <summary>Locks by owner, lease and token, for a service that offers them to its own callers, like an HTTP API: each caller renews its
/// lease and releases the lock. Code in this process uses <see cref="LockService.AcquireAsync"/>, which does both.</summary>
/// <remarks>
/// No time of day ends a lease. Another owner gets a held lock only after its release, or through an object that has seen the present
/// grant, unrenewed, for the lease plus the drift, by its own monotonic clock. A holder counts its lease from before the request, so
/// its lease always ends first.
/// </remarks>
public sealed class LockLeases
{
    private const int OthersOverMax = 4;

    private static readonly TimeSpan LookAgain = TimeSpan.FromSeconds(10);

    private readonly TimeProvider _time;
    private readonly LeaseWatch _watch;
    private readonly LockQueues _queues;
    private readonly string _name;
    private readonly MachineQuota _quota;
    private readonly LockMachine _machine;
    private readonly LockTurns _turns;

    internal LockLeases(IRegisters registers, string name, LockOptions options, TimeProvider time, ILoggerFactory? loggers)
    {
        (_time, _name, _quota) = (time, name, options.Quota);
        _machine = new LockMachine(registers, name, options, time, loggers);
        (_watch, _queues, _turns) = (_machine.Watch, new LockQueues(time), new LockTurns(name, options.Machine.Log.Timeout));
        Keeper = new LockKeeper(_machine, held => RenewAsync(held.Name, held.Token, held.Lease, held.Lease, held.Lost), time);
        Abandoned = new AbandonedAttempts(_machine);
    }

    /// <summary>Renews what <see cref="LockService"/> holds.</summary>
    internal LockKeeper Keeper { get; }

    /// <summary>Releases what the failed calls of <see cref="LockService"/> have got.</summary>
    internal AbandonedAttempts Abandoned { get; }

    /// <inheritdoc cref="Infrastructure.ILogRegisters.Ended"/>
    internal CancellationToken Ended => _machine.Ended;

    /// <summary>Takes a lock if it is free, or extends the lease if the owner has it already: <see cref="LockResult.Renewed"/> tells which.
    /// An owner must be unique to a process, or to a part of it that holds the lock alone: two that use one name both get the
    /// lock.</summary>
    /// <exception cref="QuotaExceededException">The lock is free, but the quota has no room for another one.</exception>
    /// <returns><see cref="LockOutcome.Held"/>, <see cref="LockOutcome.HeldByAnother"/> or <see cref="LockOutcome.TooLate"/>.</returns>
    public Task<LockResult> AcquireAsync(string lockName, string owner, TimeSpan lease, CancellationToken cancellationToken = default) =>
        AcquireAsync(lockName, owner, lease, TimeSpan.Zero, cancellationToken);

    /// <summary>Does the same, and asks again while another owner holds the lock: when it is released, and when its grant is over. Callers
    /// of one object get a lock in the order in which they came, and only the first of them asks.</summary>
    /// <inheritdoc cref="AcquireAsync(string, string, TimeSpan, CancellationToken)"/>
    /// <param name="lockName">The lock.</param>
    /// <param name="owner">The owner.</param>
    /// <param name="lease">The duration for which to hold it, from the last request of this call.</param>
    /// <param name="wait">How long to keep asking, at most a day; zero to ask once.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    public async Task<LockResult> AcquireAsync(
        string lockName,
        string owner,
        TimeSpan lease,
        TimeSpan wait,
        CancellationToken cancellationToken = default
    )
    {
        if (wait < TimeSpan.Zero || wait > LockOptions.LeaseMax)
            throw new ArgumentOutOfRangeException(nameof(wait), wait, $"A wait must be between zero and {LockOptions.LeaseMax}.");
        using var place = Join(lockName);
        Require(owner, nameof(owner));
        LockOptions.Require(lease);
        var answer = await WaitAsync(place, owner, mayHold: true, wait, AskOnceAsync, cancellationToken).ConfigureAwait(false);
        // The answer must name a holder, and an earlier caller is about to take the lock.
        if (answer.Result is { Outcome: LockOutcome.HeldByAnother, Grant: null })
            answer = await _turns.RunAsync(AskOnceAsync, isHolder: false, TimeSpan.Zero, cancellationToken).ConfigureAwait(false);
        return answer.Result;

        Task<LockAnswer> AskOnceAsync() => AskAsync(lockName, owner, lease, cancellationToken);
    }

    /// <summary>Extends a lease from now on, unless the lock was released or taken. Until the answer comes, the caller may rely only on the
    /// earlier of the two ends.</summary>
    /// <returns><see cref="LockOutcome.Held"/>, <see cref="LockOutcome.Lost"/> or <see cref="LockOutcome.TooLate"/>.</returns>
    public async Task<LockResult> RenewAsync(string lockName, long token, TimeSpan lease, CancellationToken cancellationToken = default)
    {
        Require(lockName, nameof(lockName));
        return (
            await RenewAsync(lockName, token, LockOptions.Require(lease), TimeSpan.Zero, cancellationToken).ConfigureAwait(false)
        ).Result;
    }

    /// <summary>Releases a lock.</summary>
    /// <returns><see cref="LockOutcome.Released"/> or <see cref="LockOutcome.Lost"/>.</returns>
    public async Task<LockResult> ReleaseAsync(string lockName, long token, CancellationToken cancellationToken = default)
    {
        var change = await ExecuteAsync(new LockCommand(LockAction.Release, lockName, Token: token), cancellationToken)
            .ConfigureAwait(false);
        return change.Done ? new LockResult(LockOutcome.Released, null) : NotDone(LockOutcome.Lost, lockName, change.Grant);
    }

    /// <summary>The holder of a lock; null if it is free, or if this object would let the next caller take it. Linearizable, except for the
    /// end of the lease.</summary>
    public async Task<LockGrant?> FindAsync(string lockName, CancellationToken cancellationToken = default)
    {
        Require(lockName, nameof(lockName));
        return Find(lockName, await _machine.QueryAsync(cancellationToken).ConfigureAwait(false));
    }

    /// <summary>The holders of all locks, in the order of the locks. Linearizable, except for the ends of the leases.</summary>
    internal async Task<IReadOnlyList<(string Lock, LockGrant Grant)>> FindAllAsync(CancellationToken cancellationToken)
    {
        var state = await _machine.QueryAsync(cancellationToken).ConfigureAwait(false);
        return
        [
            .. from name in state.Held.Keys.Order(StringComparer.Ordinal)
            let grant = Find(name, state)
            where grant is not null
            select (name, grant),
        ];
    }

    /// <summary>Shows the grant of a lock, now and after each change of its holder. Null while the lock is free, and while this object
    /// would let the next caller take it. This costs no message, because this object follows all grants anyway.</summary>
    internal async IAsyncEnumerable<LockHold?> WatchAsync(string lockName, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        Require(lockName, nameof(lockName));
        using var waiter = _machine.Demand.Join();
        var (shown, last, seenAt) = ((long?)null, (LockHold?)null, 0L);
        while (true)
        {
            var applied = _watch.AppliedAsync();
            var now = await RegisterRetry.UntilKnownAsync(_machine.QueryStaleAsync, _time, cancellationToken).ConfigureAwait(false);
            var grant = now.GrantOf(lockName);
            if (grant != last)
                (last, seenAt) = (grant, _time.GetTimestamp());
            var left = grant is null ? TimeSpan.Zero : _watch.TakeoverAfter(grant.Lease) - _time.GetElapsedTime(seenAt);
            // This object may have seen the grant before this call did. Only this call counts for a grant from a snapshot.
            if (grant is not null && _watch.LeftOf(lockName, grant) is var known && known < left)
                left = known;
            var holder = left > TimeSpan.Zero ? grant : null;
            if (shown != (holder?.Token ?? 0))
            {
                shown = holder?.Token ?? 0;
                yield return holder;
                // The lease has run on while the caller was busy.
                cancellationToken.ThrowIfCancellationRequested();
                continue;
            }
            // A machine that fell behind its log applies nothing more. The next look starts it again.
            await applied
                .WaitAsync(left > TimeSpan.Zero && left < LookAgain ? left : LookAgain, _time, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            cancellationToken.ThrowIfCancellationRequested();
        }
    }

    /// <summary>The locks that are held. Linearizable.</summary>
    internal async Task<IReadOnlyList<string>> FindHeldAsync(CancellationToken cancellationToken) =>
        [.. (await _machine.QueryAsync(cancellationToken).ConfigureAwait(false)).Held.Keys];

    /// <summary>The locks of some kind that are held now and were granted before a given token.</summary>
    internal async Task<IReadOnlyList<string>> FindEarlierAsync(Predicate<string> which, long token, CancellationToken cancellationToken) =>
        [
            .. (await _machine.QueryStaleAsync(cancellationToken).ConfigureAwait(false))
                .Held.Where(held => held.Value.Token < token && which(held.Key))
                .Select(held => held.Key),
        ];

    /// <summary>Completes when a lock is free. Ends a grant whose lease is over, because its holder could still renew it.</summary>
    internal async Task WaitUntilFreeAsync(string lockName, CancellationToken cancellationToken)
    {
        while (true)
        {
            await WaitForChanceAsync(lockName, "", TimeSpan.MaxValue, cancellationToken).ConfigureAwait(false);
            if (_watch.Over(lockName, 0) is not { } over)
            {
                // Its holder may have renewed it a moment ago.
                if (!(await _machine.QueryStaleAsync(cancellationToken).ConfigureAwait(false)).Held.ContainsKey(lockName))
                    return;
                continue;
            }
            await RegisterRetry
                .UntilKnownAsync(
                    token => ExecuteAsync(new LockCommand(LockAction.End, lockName, Over: over), token),
                    _time,
                    cancellationToken
                )
                .ConfigureAwait(false);
        }
    }

    /// <inheritdoc cref="LockQueues.Join"/>
    internal LockQueues.Place Join(string lockName)
    {
        Require(lockName, nameof(lockName));
        return _queues.Join(lockName);
    }

    /// <summary>Asks for a lock in the caller's turn, repeatedly while another owner holds it.</summary>
    /// <param name="mayHold">Whether the owner may have the lock from another call. Then it must not queue behind its waiters.</param>
    /// <param name="wait">How long to keep asking.</param>
    /// <param name="ask">Asks once.</param>
    /// <returns><see cref="LockOutcome.HeldByAnother"/> has no grant if the lock is free for an earlier caller.</returns>
    internal async Task<LockAnswer> WaitAsync(
        LockQueues.Place place,
        string owner,
        bool mayHold,
        TimeSpan wait,
        Func<Task<LockAnswer>> ask,
        CancellationToken cancellationToken
    )
    {
        var (lockName, started) = (place.LockName, _time.GetTimestamp());
        for (var waits = !place.IsFirst && !mayHold; ; waits = true)
        {
            if (waits)
            {
                await place.WaitAsync(Left(), cancellationToken).ConfigureAwait(false);
                await WaitForChanceAsync(lockName, owner, Left(), cancellationToken).ConfigureAwait(false);
            }
            var answer = await _turns
                .RunAsync(place.IsFirst ? ask : LookAsync, isHolder: false, Left(), cancellationToken)
                .ConfigureAwait(false);
            if (answer.Result.Outcome != LockOutcome.HeldByAnother || Left() == TimeSpan.Zero)
                return answer;
        }

        async Task<LockAnswer> LookAsync()
        {
            var grant = (await _machine.ExecuteAsync(LockCommand.Look(lockName), cancellationToken).ConfigureAwait(false)).Grant;
            var other = grant is not null && _watch.LeftOf(lockName, grant) > TimeSpan.Zero ? grant : null;
            return grant?.Owner == owner || (other is null && place.IsFirst)
                ? await ask().ConfigureAwait(false)
                : new LockAnswer(NotDone(LockOutcome.HeldByAnother, lockName, other), started);
        }

        TimeSpan Left() => wait - _time.GetElapsedTime(started) is { Ticks: > 0 } left ? left : TimeSpan.Zero;
    }

    /// <summary>Asks for a lock once, for <see cref="WaitAsync"/>.</summary>
    internal async Task<LockAnswer> AskAsync(string lockName, string owner, TimeSpan lease, CancellationToken cancellationToken)
    {
        var started = _time.GetTimestamp();
        var command = new LockCommand(
            LockAction.Acquire,
            lockName,
            owner,
            0,
            LockOptions.Require(lease),
            _watch.Over(lockName, OthersOverMax),
            Quota: _quota
        );
        var change = await _machine.ExecuteAsync(command, cancellationToken).ConfigureAwait(false);
        if (change.OverQuota)
            throw new QuotaExceededException(_name, _quota.Bytes, _quota.Keys);
        var result = change.Done
            ? await GrantedAsync(lockName, change.Grant!, started, cancellationToken).ConfigureAwait(false)
            : NotDone(LockOutcome.HeldByAnother, lockName, change.Grant);
        return new LockAnswer(result, started);
    }

    internal async ValueTask DisposeAsync()
    {
        await Abandoned.FinishAsync().ConfigureAwait(false);
        await _machine.DisposeAsync().ConfigureAwait(false);
    }

    /// <inheritdoc cref="LeaseWatch.WaitAsync"/>
    private async Task WaitForChanceAsync(string lockName, string owner, TimeSpan max, CancellationToken cancellationToken)
    {
        using var waiter = _machine.Demand.Join();
        await _watch.WaitAsync(lockName, owner, max, cancellationToken).ConfigureAwait(false);
    }

    private Task<LockAnswer> RenewAsync(string lockName, long token, TimeSpan lease, TimeSpan timeout, CancellationToken cancellationToken)
    {
        return _turns.RunAsync(SendAsync, isHolder: true, timeout, cancellationToken);

        async Task<LockAnswer> SendAsync()
        {
            var started = _time.GetTimestamp();
            var command = new LockCommand(LockAction.Renew, lockName, Token: token, Lease: lease);
            var change = await _machine.ExecuteAsync(command, cancellationToken).ConfigureAwait(false);
            var result = change.Done
                ? await GrantedAsync(lockName, change.Grant!, started, cancellationToken).ConfigureAwait(false)
                : NotDone(LockOutcome.Lost, lockName, change.Grant);
            return new LockAnswer(result, started);
        }
    }

    /// <summary>Checks the clock again: if the answer took longer than the lease, another owner may have the lock by now.</summary>
    private async Task<LockResult> GrantedAsync(string lockName, LockHold grant, long started, CancellationToken cancellationToken)
    {
        var left = grant.Lease - _time.GetElapsedTime(started);
        if (left > TimeSpan.Zero)
            return new LockResult(LockOutcome.Held, Told(grant, left)) { Renewed = grant.Renewal > 0 };
        // Another call of the same owner may rely on a renewed grant, so this call ends only a grant that it began.
        if (grant.Renewal > 0)
            return new LockResult(LockOutcome.TooLate, null);
        var end = new LockCommand(LockAction.End, lockName, Over: new Dictionary<string, LockHold> { [lockName] = grant });
        await ((Task)_machine.ExecuteAsync(end, cancellationToken)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return new LockResult(LockOutcome.TooLate, null);
    }

    private LockResult NotDone(LockOutcome outcome, string lockName, LockHold? other) =>
        new(outcome, other is null ? null : Told(other, _watch.LeftOf(lockName, other)));

    private LockGrant? Find(string lockName, LockState state) =>
        state.GrantOf(lockName) is { } grant && _machine.ShownLeftOf(lockName, grant) is var left && left > TimeSpan.Zero
            ? Told(grant, left)
            : null;

    private LockGrant Told(LockHold grant, TimeSpan left)
    {
        var now = _time.GetUtcNow();
        return new LockGrant(
            grant.Owner,
            grant.Token,
            grant.Lease,
            left,
            left < DateTimeOffset.MaxValue - now ? now + left : DateTimeOffset.MaxValue
        );
    }

    private Task<LockChange> ExecuteAsync(LockCommand command, CancellationToken cancellationToken)
    {
        Require(command.Name, "lockName");
        var isHolder = command.Action == LockAction.Release;
        return _turns.RunAsync(() => _machine.ExecuteAsync(command, cancellationToken), isHolder, TimeSpan.Zero, cancellationToken);
    }

    private static void Require(string text, string parameter)
    {
        if (string.IsNullOrEmpty(text) || text.Length > LockService.NameMax)
            throw new ArgumentException(
                $"The name of a lock or of its owner must have 1 to {LockService.NameMax} characters; this one has {text?.Length ?? 0}.",
                parameter
            );
        if (WellFormed.Problem("The name of a lock or of its owner", text) is { } problem)
            throw new ArgumentException(problem, parameter);
    }
}
