using Actors.Log.Locks.Leases;
using Actors.Runtime;

namespace Actors.Log.Locks;

/// <summary>A lock that is held and renewed until it is disposed. Disposing it releases the lock: see
/// <see cref="LockService.AcquireAsync"/>.</summary>
public sealed class HeldLock : IAsyncDisposable
{
    private readonly LockLeases _locks;
    private readonly TimeProvider _time;
    private readonly CancellationTokenSource _lost = new();
    private readonly ITimer _end;
    private readonly Task _keeping;
    private readonly CancellationTokenRegistration _ended;
    private long _endsAt;

    internal HeldLock(LockLeases locks, TimeProvider time, string name, long token, TimeSpan lease, long askedAt)
    {
        (_locks, _time, Name, Token, Lease) = (locks, time, name, token, lease);
        _end = Detached.Timer(time, End, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        Rely(askedAt);
        // In a restored cluster all locks are free at once.
        _ended = locks.Ended.UnsafeRegister(_ => Lose(), null);
        _keeping = locks.Keeper.KeepAsync(this, askedAt);
    }

    /// <summary>The lock.</summary>
    public string Name { get; }

    /// <summary>The fencing token. Send it with every request that is made under the lock.</summary>
    public long Token { get; }

    /// <summary>
    /// Cancelled when the holder must no longer rely on the lock: when a renewal finds the lock lost, when the lock is released, or one
    /// lease after the last successful renewal was requested; a little earlier if the process holds thousands. That is before any other
    /// holder can take it. A paused process learns of it only when it continues, which may be too late.
    /// </summary>
    public CancellationToken Lost => _lost.Token;

    /// <summary>The duration for which it is renewed.</summary>
    internal TimeSpan Lease { get; }

    /// <summary>How long the holder can still rely on the lock without another renewal; zero once it is lost.</summary>
    internal TimeSpan Remaining =>
        _lost.IsCancellationRequested || _time.GetElapsedTime(_time.GetTimestamp(), Volatile.Read(ref _endsAt)) is not { Ticks: > 0 } left
            ? TimeSpan.Zero
            : left;

    /// <summary>Releases the lock. If no node answers, the lock ends with its lease.</summary>
    public async ValueTask DisposeAsync()
    {
        try
        {
            await _lost.CancelAsync().ConfigureAwait(false);
        }
        finally
        {
            _ended.Unregister();
            await _end.DisposeAsync().ConfigureAwait(false);
            await _keeping.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await ((Task)_locks.ReleaseAsync(Name, Token)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Counts from before the request, because other nodes learn of the renewal later and wait for the whole
    /// lease from then on.</summary>
    /// <param name="askedAt">The timestamp before the request.</param>
    /// <param name="early">How long before the end of the lease the lock is lost.</param>
    internal void Rely(long askedAt, TimeSpan early = default)
    {
        var endsAt = _time.After(askedAt, Lease - early);
        Volatile.Write(ref _endsAt, endsAt);
        _time.FireAt(_end, endsAt);
    }

    /// <summary>A renewal has found the lock lost. What callers have registered runs elsewhere, so it delays no other renewal.</summary>
    internal void Lose() => _lost.CancelAsync().Ignore();

    private void End()
    {
        try
        {
            _lost.Cancel();
        }
        catch (AggregateException)
        {
            // It comes from what callers have registered. In a timer, it would end the process.
        }
    }
}
