using Actors.Log.Locks;
using Medallion.Threading;

namespace Actors.DistributedLock;

/// <summary>The ways to get a lock that all interfaces of DistributedLock have.</summary>
/// <param name="name">The name that the application gave.</param>
/// <param name="tryAcquire">Waits for at most some time. Its result is null if the lock was not free.</param>
internal class LockAdapter(string name, Func<TimeSpan, CancellationToken, Task<HeldLock?>> tryAcquire)
{
    public string Name => name;

    /// <exception cref="ArgumentOutOfRangeException">The timeout is negative and not infinite, or longer than 24 days. It is thrown by the
    /// call and not by its task, as by the other providers of DistributedLock.</exception>
    public ValueTask<IDistributedSynchronizationHandle?> TryAcquireAsync(TimeSpan timeout, CancellationToken cancellationToken) =>
        WaitAsync(Valid(timeout), cancellationToken);

    /// <inheritdoc cref="TryAcquireAsync"/>
    public ValueTask<IDistributedSynchronizationHandle> AcquireAsync(TimeSpan? timeout, CancellationToken cancellationToken) =>
        GetAsync(Valid(timeout ?? Timeout.InfiniteTimeSpan), cancellationToken);

    public IDistributedSynchronizationHandle? TryAcquire(TimeSpan timeout, CancellationToken cancellationToken) =>
        TryAcquireAsync(timeout, cancellationToken).AsTask().GetAwaiter().GetResult();

    public IDistributedSynchronizationHandle Acquire(TimeSpan? timeout, CancellationToken cancellationToken) =>
        AcquireAsync(timeout, cancellationToken).AsTask().GetAwaiter().GetResult();

    private async ValueTask<IDistributedSynchronizationHandle?> WaitAsync(TimeSpan timeout, CancellationToken cancellationToken) =>
        await tryAcquire(timeout, cancellationToken).ConfigureAwait(false) is { } held ? new WriteOnceLockHandle(held) : null;

    private async ValueTask<IDistributedSynchronizationHandle> GetAsync(TimeSpan timeout, CancellationToken cancellationToken) =>
        await WaitAsync(timeout, cancellationToken).ConfigureAwait(false)
        ?? throw new TimeoutException($"'{name}' did not become free within {timeout}. Wait longer, or try again later.");

    private static TimeSpan Valid(TimeSpan timeout) =>
        timeout == Timeout.InfiniteTimeSpan || (timeout >= TimeSpan.Zero && timeout.TotalMilliseconds <= int.MaxValue)
            ? timeout
            : throw new ArgumentOutOfRangeException(nameof(timeout), timeout, "A timeout must be infinite, or between zero and 24 days.");
}

/// <summary>A lock with one holder: the lock of the same name in <see cref="LockService"/>.</summary>
internal sealed class ExclusiveLock(string name, LockService locks)
    : LockAdapter(name, (timeout, token) => locks.TryAcquireAsync(LockNames.Of(name), timeout, token)),
        IDistributedLock;

/// <summary>A lock with at most <paramref name="maxCount"/> holders.</summary>
internal sealed class Semaphore(string name, int maxCount, SharedLockQueue line)
    : LockAdapter(name, (timeout, token) => line.TryAcquireAsync("hold", null, maxCount - 1, timeout, token)),
        IDistributedSemaphore
{
    public int MaxCount => maxCount;
}

/// <summary>A lock with many readers or one writer, in the order in which they came.</summary>
internal sealed class ReaderWriterLock(string name, SharedLockQueue line) : IDistributedReaderWriterLock
{
    private const string Read = "read",
        Write = "write";

    private readonly LockAdapter _readers = new(name, (timeout, token) => line.TryAcquireAsync(Read, Write, 0, timeout, token)),
        _writers = new(name, (timeout, token) => line.TryAcquireAsync(Write, null, 0, timeout, token));

    public string Name => name;

    public IDistributedSynchronizationHandle? TryAcquireReadLock(TimeSpan timeout, CancellationToken cancellationToken) =>
        _readers.TryAcquire(timeout, cancellationToken);

    public IDistributedSynchronizationHandle AcquireReadLock(TimeSpan? timeout, CancellationToken cancellationToken) =>
        _readers.Acquire(timeout, cancellationToken);

    public ValueTask<IDistributedSynchronizationHandle?> TryAcquireReadLockAsync(TimeSpan timeout, CancellationToken cancellationToken) =>
        _readers.TryAcquireAsync(timeout, cancellationToken);

    public ValueTask<IDistributedSynchronizationHandle> AcquireReadLockAsync(TimeSpan? timeout, CancellationToken cancellationToken) =>
        _readers.AcquireAsync(timeout, cancellationToken);

    public IDistributedSynchronizationHandle? TryAcquireWriteLock(TimeSpan timeout, CancellationToken cancellationToken) =>
        _writers.TryAcquire(timeout, cancellationToken);

    public IDistributedSynchronizationHandle AcquireWriteLock(TimeSpan? timeout, CancellationToken cancellationToken) =>
        _writers.Acquire(timeout, cancellationToken);

    public ValueTask<IDistributedSynchronizationHandle?> TryAcquireWriteLockAsync(TimeSpan timeout, CancellationToken cancellationToken) =>
        _writers.TryAcquireAsync(timeout, cancellationToken);

    public ValueTask<IDistributedSynchronizationHandle> AcquireWriteLockAsync(TimeSpan? timeout, CancellationToken cancellationToken) =>
        _writers.AcquireAsync(timeout, cancellationToken);
}
