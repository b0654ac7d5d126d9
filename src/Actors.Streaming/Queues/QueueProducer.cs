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
    /// <exception cref="RegisterException">The end of the log is unknown. The call was not made.</exception>
    public Task<T> NearEndAsync<T>(Func<LogDriver, Task<T>> call, CancellationToken cancellationToken)
    {
        LogDriver driver;
        TaskCompletionSource<Task<T>>? turn = null;
        var searches = false;
        lock (_lock)
        {
            driver = Driver();
            if (_waiting is not null || !driver.IsNearEnd)
            {
                (turn, searches) = (new(), _waiting is null);
                (_waiting ??= []).Add((near, failure) => turn.SetResult(failure is null ? call(near) : Task.FromException<T>(failure)));
            }
        }
        if (searches)
            _ = SearchAsync(driver);
        if (turn is null)
            return call(driver);
        var result = turn.Task.Unwrap();
        result.Ignore();
        return result.WaitAsync(cancellationToken);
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

    private async Task SearchAsync(LogDriver driver)
    {
        await Detached.FromCaller();
        Exception? failure = null;
        try
        {
            await driver.SkipToEndAsync().ConfigureAwait(false);
        }
        catch (Exception exception)
        {
            // A later call may have replaced the driver, which cancels its search.
            failure =
                exception is OperationCanceledException
                    ? new UnknownOutcomeException($"Queue '{slots.Name}': the search for its end was interrupted.", "Retry.", exception)
                    : exception;
        }
        while (TakeWaiting() is { } calls)
            calls.ForEach(call => call(driver, failure));
    }

    /// <summary>Calls that come while these are made wait behind them.</summary>
    private List<Action<LogDriver, Exception?>>? TakeWaiting()
    {
        lock (_lock)
        {
            var calls = _waiting is [] ? null : _waiting;
            _waiting = calls is null ? null : [];
            return calls;
        }
    }
}
