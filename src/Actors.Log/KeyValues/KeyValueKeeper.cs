using Actors.Infrastructure;
using Actors.Log.Machines;

namespace Actors.Log.KeyValues;

/// <summary>
/// Has the end of items decided whose time has passed, and keeps the machine running for watchers, who send no message. It begins with the
/// first watcher or the first item that expires. Every process does this, each at its own moments, so that one is usually the first, which
/// is enough.
/// </summary>
internal sealed class KeyValueKeeper : IAsyncDisposable
{
    private static readonly TimeSpan PauseMax = TimeSpan.FromSeconds(1),
        Spread = TimeSpan.FromMilliseconds(500);

    private readonly ReplicatedStateMachine<KeyValueState, KeyValueCommand, KeyValueResult> _machine;
    private readonly Action<Exception> _ended;
    private readonly Func<CancellationToken, Task>? _list;
    private readonly ExpiryWatch _expiry;
    private readonly TimeProvider _time;
    private readonly CancellationTokenSource _stopping = new();
    private readonly Lazy<Task> _running;

    /// <param name="machine">The map.</param>
    /// <param name="expiry">Observes it.</param>
    /// <param name="ended">Is told why this process can never follow the map again.</param>
    /// <param name="list">Tells the nodes that the map has items that expire, which 0.4 did not when it set them. Null if they
    /// know.</param>
    public KeyValueKeeper(
        ReplicatedStateMachine<KeyValueState, KeyValueCommand, KeyValueResult> machine,
        ExpiryWatch expiry,
        TimeProvider time,
        Action<Exception> ended,
        Func<CancellationToken, Task>? list = null
    )
    {
        (_machine, _expiry, _time, _ended, _list) = (machine, expiry, time, ended, list);
        _running = new(() =>
            Task.Run(() => RestartingLoop.RunAsync(() => RunAsync(_stopping.Token), machine.RestartsOf("the expiry"), _stopping.Token))
        );
        expiry.Begins = Begin;
    }

    /// <summary>Begins, unless it has begun.</summary>
    public void Begin() => _ = _running.Value;

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync().ConfigureAwait(false);
        if (_running.IsValueCreated)
            await _running.Value.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task RunAsync(CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            if (_list is not null && _expiry.HasItems)
                await _list(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await Task.Delay(Pause(), _time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            try
            {
                // A machine that has fallen behind its log applies nothing more until it is asked.
                await _machine.QueryStaleAsync(cancellationToken).ConfigureAwait(false);
                while (_expiry.TakeDue() is { } due)
                    await _machine.ExecuteAsync(new KeyValueCommand("", null) { Expired = due }, cancellationToken).ConfigureAwait(false);
            }
            catch (Exception exception)
                when (exception is VersionUnknownException or StateDivergedException || _machine.Ended.IsCancellationRequested)
            {
                _ended(exception);
                return;
            }
            catch (Exception)
            {
                // Perhaps there is no quorum. What is still due is named again later.
            }
        }
    }

    private TimeSpan Pause()
    {
        var left = _expiry.Left ?? PauseMax;
        return TimeSpan.FromTicks(Math.Clamp(left.Ticks, 0, PauseMax.Ticks)) + (Spread * Random.Shared.NextDouble());
    }
}
