using Actors.Log.Locks.Leases;
using Microsoft.Extensions.Logging;

namespace Actors.Log.Locks;

/// <summary>
/// Locks for the processes of a cluster, with fencing tokens. Of two grants of a lock, the later has the greater token.
/// <code>
/// await using var held = await locks.AcquireAsync("nightly", cancellationToken: ct);
/// await RunAsync(held.Token, held.Lost);
/// </code>
/// Keep one object for each process: callers that wait for one lock form a queue in it, and a new object knows no grant yet.
/// </summary>
/// <remarks>
/// No lock can stop a holder that was paused between two instructions and still believes that it has the lock. Therefore the protected
/// service must refuse a token that is smaller than the greatest one it has seen. Only this check makes the work safe.
/// </remarks>
public sealed class LockService : IAsyncDisposable
{
    /// <summary>The greatest length of the name of a lock in UTF-16 units: 256.</summary>
    public const int NameMax = 256;

    private const int RunNameMax = 200;

    private readonly IRegisters _registers;
    private readonly string _name;
    private readonly TimeProvider _time;
    private readonly LockOptions _options;

    /// <param name="registers">The cluster.</param>
    /// <param name="name">The name of the service and of the log of its grants.</param>
    /// <param name="options">The defaults if null.</param>
    /// <param name="time">Its timestamps measure the leases; its time of day is only shown. The system's clock if null.</param>
    /// <param name="loggers">For warnings of the state machine; null for the log of the silo or client.</param>
    /// <exception cref="ArgumentException">The name or the options are not valid.</exception>
    public LockService(
        IRegisters registers,
        string name = "locks",
        LockOptions? options = null,
        TimeProvider? time = null,
        ILoggerFactory? loggers = null
    )
    {
        (_registers, _name, _time, _options) = (registers, name, time ?? TimeProvider.System, (options ?? new LockOptions()).Validated());
        Leases = new LockLeases(registers, name, _options, _time, loggers);
    }

    /// <summary>The same locks, for a service that offers them to its own callers.</summary>
    public LockLeases Leases { get; }

    /// <summary>Waits until the lock is free, and holds it until the result is disposed. Also waits while there is no quorum.
    /// </summary>
    /// <param name="lockName">The lock: 1 to <see cref="NameMax"/> characters.</param>
    /// <param name="timeout">How long to wait; no limit if null.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <exception cref="TimeoutException">Another holder had the lock for all that time.</exception>
    /// <inheritdoc cref="TryAcquireAsync" path="/exception"/>
    public async Task<HeldLock> AcquireAsync(string lockName, TimeSpan? timeout = null, CancellationToken cancellationToken = default) =>
        await TryAcquireAsync(lockName, timeout ?? Timeout.InfiniteTimeSpan, cancellationToken).ConfigureAwait(false)
        ?? throw new TimeoutException($"Another holder had lock '{lockName}' for {timeout}. Wait longer, or try again later.");

    /// <summary>Holds the lock until the result is disposed, if the lock is free or becomes free in time.</summary>
    /// <param name="lockName">The lock: 1 to <see cref="NameMax"/> characters.</param>
    /// <param name="timeout">How long to wait. Default: zero, to ask once.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <returns>Null if another holder has the lock, or if an earlier caller of this object is about to take it.</returns>
    /// <exception cref="Machines.QuotaExceededException">The lock is free, but the quota has no room for another one.</exception>
    /// <exception cref="RegisterException">The cluster did not answer in time.</exception>
    public Task<HeldLock?> TryAcquireAsync(string lockName, TimeSpan timeout = default, CancellationToken cancellationToken = default) =>
        HoldAsync(lockName, timeout, _options.Lease, cancellationToken);

    /// <summary>Does the same with a lease for this lock only.</summary>
    internal async Task<HeldLock?> HoldAsync(string lockName, TimeSpan timeout, TimeSpan lease, CancellationToken cancellationToken)
    {
        if (timeout < TimeSpan.Zero && timeout != Timeout.InfiniteTimeSpan)
            throw new ArgumentOutOfRangeException(nameof(timeout), timeout, "A timeout must be zero, positive or infinite.");
        // An owner that acquires again gets the same grant, so each holder is an owner of its own. While an attempt is open, the owner may
        // have the lock although no object here holds it.
        var (owner, started, isOpen) = ($"{_options.Owner}/{Guid.NewGuid():N}", _time.GetTimestamp(), false);
        using var place = Leases.Join(lockName);
        try
        {
            while (true)
            {
                // An attempt of unknown outcome may have got the lock. The next attempt has the same owner, and learns of it.
                var (result, askedAt) = await RegisterRetry
                    .UntilKnownAsync(
                        token => Leases.WaitAsync(place, owner, mayHold: false, Left(), AskAsync, token),
                        _time,
                        cancellationToken,
                        exception => exception is RegisterException && Left() > TimeSpan.Zero
                    )
                    .ConfigureAwait(false);
                if (result is { Outcome: LockOutcome.Held, Grant: { } grant })
                    return new HeldLock(Leases, _time, lockName, grant.Token, lease, askedAt);
                if (Left() == TimeSpan.Zero)
                    return null;
            }
        }
        finally
        {
            if (isOpen)
                Leases.Abandoned.Add(lockName, owner);
        }

        async Task<LockAnswer> AskAsync()
        {
            isOpen = true;
            var answer = await Leases.AskAsync(lockName, owner, lease, cancellationToken).ConfigureAwait(false);
            isOpen = answer.Result.Outcome == LockOutcome.TooLate;
            return answer;
        }

        TimeSpan Left() =>
            timeout == Timeout.InfiniteTimeSpan ? LockOptions.LeaseMax
            : timeout - _time.GetElapsedTime(started) is { Ticks: > 0 } left ? left
            : TimeSpan.Zero;
    }

    /// <summary>
    /// Runs a job once for all processes that ask for it by name, and returns its result to every caller, however late it asks.
    /// <code>
    /// var rows = await locks.RunOnceAsync("report/2026-11-30", (token, lost) => WriteReportAsync(token, lost), ct);
    /// </code>
    /// One caller at a time makes an attempt, under a lock; the others wait. The first result that is decided counts permanently. A
    /// caller that finds it makes no attempt.
    /// </summary>
    /// <remarks>
    /// The result takes effect once. The job may be begun more than once: if a process dies or is paused for longer than
    /// <see cref="LockOptions.Lease"/>, another caller makes the next attempt. Changes that the job has made elsewhere stay: make them
    /// idempotent, or send the token with them. If the job throws, its caller gets the exception, and the next caller makes an attempt.
    /// </remarks>
    /// <typeparam name="T">The result, written as JSON, at most 64 KiB.</typeparam>
    /// <param name="runName">Names the run permanently: 1 to 200 characters.</param>
    /// <param name="job">
    /// The job. It gets the fencing token of the attempt, which is greater than those of all earlier attempts, and a token that is
    /// cancelled when the attempt is over: see <see cref="HeldLock.Lost"/>.
    /// </param>
    /// <param name="cancellationToken">Ends the call, and the attempt if this caller makes it. A job that returns a result is recorded
    /// all the same.</param>
    /// <exception cref="ArgumentException">The name is not valid, or no <typeparamref name="T"/> would read back equal: the job has not
    /// begun. Or the job has finished, and its result was too large or would not read back equal: the run counts, and every caller gets
    /// this exception.</exception>
    /// <inheritdoc cref="TryAcquireAsync" path="/exception"/>
    public Task<T> RunOnceAsync<T>(
        string runName,
        Func<long, CancellationToken, Task<T>> job,
        CancellationToken cancellationToken = default
    )
    {
        if (runName is not { Length: >= 1 and <= RunNameMax })
            throw new ArgumentException($"The name of a run has 1 to {RunNameMax} characters.", nameof(runName));
        var result = new RunResult<T>(_registers, new($"{_name}/once/{runName}"), _time);
        return new OnceRun<T>(this, $"once/{runName}", result).RunAsync(job, cancellationToken);
    }

    /// <summary>The clock that measures the leases.</summary>
    internal TimeProvider Time => _time;

    /// <summary>The <see cref="LockOptions.Owner"/> of the process that holds a lock.</summary>
    internal static string OwnerOf(string owner) => owner.LastIndexOf('/') is > 0 and var end ? owner[..end] : owner;

    /// <summary>Stops following the grants. Held locks stay held until they are disposed or their leases end.</summary>
    public ValueTask DisposeAsync() => Leases.DisposeAsync();
}
