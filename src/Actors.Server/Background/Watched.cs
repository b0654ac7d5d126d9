using Actors.Runtime;

namespace Actors.Server.Background;

/// <summary>Keeps open what visitors look at, each thing once, until no visitor has looked at it for a while. So a page that asks every
/// second reads no log from its beginning.</summary>
/// <param name="open">Opens the thing of a name.</param>
internal sealed class Watched<T>(Func<string, T> open, TimeProvider time)
    where T : IAsyncDisposable
{
    /// <summary>How many are open at most.</summary>
    public const int Max = 20;

    /// <summary>How long one stays open without a visitor.</summary>
    public static readonly TimeSpan IdleTimeout = TimeSpan.FromSeconds(30);

    private readonly Lock _lock = new();
    private readonly Dictionary<string, (T Value, long LookedAt)> _open = [];
    private ITimer? _timer;

    /// <summary>The thing of a name, which is opened if it is not open yet.</summary>
    public T Look(string name)
    {
        lock (_lock)
        {
            if (!_open.TryGetValue(name, out var found))
            {
                if (_open.Count == Max)
                    Close(_open.MinBy(each => each.Value.LookedAt).Key);
                found.Value = open(name);
                _timer ??= Detached.Timer(time, () => CloseAfter(IdleTimeout), IdleTimeout, IdleTimeout);
            }
            _open[name] = (found.Value, time.GetTimestamp());
            return found.Value;
        }
    }

    /// <summary>Closes those that no visitor has looked at for some time; all of them after zero.</summary>
    public void CloseAfter(TimeSpan timeout)
    {
        lock (_lock)
        {
            foreach (var (name, found) in _open.ToList())
                if (time.GetElapsedTime(found.LookedAt) >= timeout)
                    Close(name);
            if (_open.Count > 0)
                return;
            _timer?.Dispose();
            _timer = null;
        }
    }

    private void Close(string name)
    {
        _open.Remove(name, out var closed);
        // It may wait for the cluster, and no visitor waits for it.
        _ = closed.Value.DisposeAsync().AsTask();
    }
}
