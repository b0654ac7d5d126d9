using Actors.Log;
using Actors.Protocol.Log;
using Actors.Runtime;

namespace Actors.Streaming.Queues;

/// <summary>Appends to a queue's log without reading or following it. An id expires as the log moves on, so after a pause the producer
/// first looks for the end of the log. Entries keep their order meanwhile.</summary>
internal sealed class QueueProducer(LogSlots slots, LogOptions options, TimeProvider time) : IAsyncDisposable
{
    private readonly Lock _lock = new();
    private LogDriver? _driver;
    private bool _isDisposed;

    /// <summary>The calls that wait for the end of the log; null if none does.</summary>
    private List<Action<LogDriver, Exception?>>? _waiting;

    /// <summary>A slot below which all are decided, the entries of this producer among them.</summary>
    public long Known => Volatile.Read(ref _driver)?.Next ?? 0;

    /// <summary>Makes a call with a driver that is near the end of the log.</summary>
    /// <param name="call">The call.</param>
    /// <param name="cancellationToken">Ends only the wait before the call. Otherwise a caller could go on before its entry is
    /// withdrawn.</param>
    /// <exception cref="RegisterException">The end of the log is unknown. The call was not made.</exception>
    public Task<T> NearEndAsync<T>(Func<LogDriver, Task<T>> call, CancellationToken cancellationToken)
    {
        LogDriver driver;
        WaitingCall<T>? waiting = null;
        var searches = false;
        lock (_lock)
        {
            driver = Driver();
            if (_waiting is not null || !driver.IsNearEnd)
            {
                (waiting, searches) = (new(call), _waiting is null);
                (_waiting ??= []).Add(waiting.Make);
            }
        }
        if (searches)
            _ = ServeWaitingAsync();
        return waiting is null ? call(driver) : waiting.ResultAsync(cancellationToken);
    }

    public ValueTask DisposeAsync()
    {
        lock (_lock)
            _isDisposed = true;
        return _driver?.DisposeAsync() ?? default;
    }

    private LogDriver Driver()
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        if (_driver is { Broken: null })
            return _driver;
        _driver?.DisposeAsync().AsTask().Ignore();
        return _driver = new(slots, new LogReplica(Known, new EntryWindow(QueueLog.Window)), options, time, role: LogRole.Producer);
    }

    /// <summary>Calls that come while others are made wait behind them. By then, the end that was found may be outdated.</summary>
    private async Task ServeWaitingAsync()
    {
        await Detached.FromCaller();
        while (DriverOfWaiting() is { } driver)
        {
            var failure = driver.IsNearEnd ? null : await TrySearchAsync(driver).ConfigureAwait(false);
            TakeWaiting().ForEach(call => call(driver, failure));
        }
    }

    /// <returns>The failure; null if the end was found.</returns>
    private async Task<Exception?> TrySearchAsync(LogDriver driver)
    {
        try
        {
            await driver.SkipToEndAsync().ConfigureAwait(false);
            return null;
        }
        catch (Exception exception)
        {
            // A later call may have replaced the driver, which cancels its search.
            return exception is OperationCanceledException
                ? new UnknownOutcomeException($"Queue '{slots.Name}': the search for its end was interrupted.", "Retry.", exception)
                : exception;
        }
    }

    /// <summary>Null if no call waits. From then on, new calls no longer queue.</summary>
    private LogDriver? DriverOfWaiting()
    {
        lock (_lock)
        {
            if (_waiting is [])
                _waiting = null;
            return _waiting is null ? null : _driver;
        }
    }

    private List<Action<LogDriver, Exception?>> TakeWaiting()
    {
        lock (_lock)
        {
            (var calls, _waiting) = (_waiting!, []);
            return calls;
        }
    }

    /// <summary>A call that is either made or cancelled.</summary>
    private sealed class WaitingCall<T>(Func<LogDriver, Task<T>> call)
    {
        private readonly TaskCompletionSource<Task<T>> _made = new();
        private int _isTaken;

        public void Make(LogDriver driver, Exception? failure)
        {
            if (TryTake())
                _made.SetResult(failure is null ? call(driver) : Task.FromException<T>(failure));
        }

        public async Task<T> ResultAsync(CancellationToken cancellationToken)
        {
            using var cancelling = cancellationToken.Register(() => _ = TryTake() && _made.TrySetCanceled(cancellationToken));
            return await _made.Task.Unwrap().ConfigureAwait(false);
        }

        private bool TryTake() => Interlocked.Exchange(ref _isTaken, 1) == 0;
    }
}
