using Actors.Streaming.Queues;

namespace Actors.Streaming.Failures;

/// <summary>Keeps the <see cref="CrashRecord"/> of a queue that this silo delivers, in memory and in the queue's progress.</summary>
/// <param name="progress">Stores the record.</param>
/// <param name="silo">This silo.</param>
/// <param name="hasDied">Whether a silo is dead. An agent also takes a queue from one that still runs.</param>
internal sealed class CrashGuard(ProgressLog progress, SiloAddress silo, Func<SiloAddress, bool> hasDied, TimeProvider time)
{
    private readonly Lock _lock = new();
    private volatile CrashRecord _record = CrashRecord.None;
    private SiloAddress? _lastDead;
    private long _since;
    private TimeSpan _pause;

    public CrashRecord Record => _record;

    /// <summary>The time since the last death and its pause; negative during the pause.</summary>
    public TimeSpan Calm
    {
        get
        {
            lock (_lock)
                return time.GetElapsedTime(_since) - _pause;
        }
    }

    /// <summary>Claims the progress. The same write counts the death of the agent before.</summary>
    /// <inheritdoc cref="ProgressLog.ClaimAsync"/>
    public async Task<QueueProgress> ClaimAsync(long end, CancellationToken cancellationToken)
    {
        var claimed = await progress.ClaimAsync(end, TakeOver, cancellationToken).ConfigureAwait(false);
        lock (_lock)
            BeginPause(claimed.Crashes!);
        return claimed;

        QueueProgress TakeOver(QueueProgress stored)
        {
            var record = stored.Crashes ?? CrashRecord.None;
            if (record.Silo is { } before && hasDied(SiloAddress.FromParsableString(before)))
                record = Blame(record.AfterDeath(stored.FindOldest(), end));
            return stored with { Crashes = record with { Silo = silo.ToParsableString(), Running = null } };
        }
    }

    /// <summary>Another silo has died during a call. All calls to that silo report the same death.</summary>
    /// <param name="end">The position behind all events that were read.</param>
    /// <param name="ranAlone">Whether it is the call that is <see cref="CrashRecord.Running"/>.</param>
    public Task OnDeathAsync(SiloAddress dead, long end, bool ranAlone, CancellationToken ended)
    {
        lock (_lock)
        {
            var isNews = !dead.Equals(_lastDead);
            if (!isNews && !ranAlone)
                return Task.CompletedTask;
            var record = isNews ? _record.AfterDeath(progress.Last.FindOldest(), end) : _record;
            _lastDead = dead;
            BeginPause(ranAlone ? Blame(record) : record);
        }
        return StoreAsync(ended);
    }

    /// <summary>Changes the record, and tries until the change is durable, or another agent has claimed the queue.</summary>
    public Task ChangeAsync(Func<CrashRecord, CrashRecord> change, CancellationToken cancellationToken)
    {
        lock (_lock)
            _record = change(_record);
        return StoreAsync(cancellationToken);
    }

    /// <summary>Forgets the deaths once they are over. Only stored progress counts: the next agent would repeat the other events.</summary>
    public Task SettleAsync(CancellationToken ended)
    {
        lock (_lock)
        {
            if (_record.Deaths + _record.Blamed == 0 || !_record.IsOver(progress.Last.FindOldest(), Calm))
                return Task.CompletedTask;
            BeginPause(_record.Forgotten());
        }
        return StoreAsync(ended);
    }

    /// <summary>Records that the agent stops in order.</summary>
    public async Task CloseAsync(TimeSpan timeout)
    {
        using var over = new CancellationTokenSource(timeout, time);
        lock (_lock)
            _record = _record with { Silo = null, Running = null };
        await ((Task)TryStoreAsync(over.Token)).WaitAsync(over.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private CrashRecord Blame(CrashRecord record) => record.AfterBlame(time.GetUtcNow(), Random.Shared.NextDouble());

    private void BeginPause(CrashRecord record) =>
        (_record, _since, _pause) = (record, time.GetTimestamp(), record.PauseAt(time.GetUtcNow()));

    private Task<bool> StoreAsync(CancellationToken cancellationToken) =>
        RegisterRetry.UntilKnownAsync(TryStoreAsync, time, cancellationToken, static exception =>
            exception is not OperationCanceledException
        );

    private Task<bool> TryStoreAsync(CancellationToken cancellationToken) =>
        progress.TryRecordAsync(known => known with { Crashes = _record }, cancellationToken);
}
