using Microsoft.Extensions.Logging;

namespace Actors.Runtime;

/// <summary>Tells which other nodes are skipped. Nodes that start refuse and answer by turns, so a line waits until another node has been
/// skipped for a while, and until the start of this one has had its time. Thread-safe.</summary>
/// <param name="node">This node.</param>
/// <param name="votes">Asks whether another node votes. Without traffic, a node is skipped long after it is back.</param>
/// <param name="logger">The node's.</param>
/// <param name="time">The clock. The start begins now.</param>
internal sealed class SuspicionLog(string node, Func<string, Task<bool>> votes, ILogger logger, TimeProvider time) : IDisposable
{
    /// <summary>How long a node has to be skipped before the log says so.</summary>
    public static readonly TimeSpan LogAfter = TimeSpan.FromSeconds(10);

    /// <summary>How long the nodes may take to start one after the other.</summary>
    public static readonly TimeSpan StartTime = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private readonly Dictionary<string, Skipped> _skipped = [];
    private readonly long _began = time.GetTimestamp();

    /// <summary>Another node is skipped from now on.</summary>
    public void OnSuspected(string other)
    {
        var skipped = new Skipped();
        lock (_lock)
            if (!_skipped.TryAdd(other, skipped))
                return;
        _ = WatchAsync(other, skipped);
    }

    /// <summary>Another node has answered again.</summary>
    public void OnTrusted(string other)
    {
        lock (_lock)
        {
            if (!_skipped.Remove(other, out var skipped))
                return;
            skipped.IsOver.Cancel();
            if (skipped.IsTold)
                logger.Back(node, other);
        }
    }

    public void Dispose()
    {
        lock (_lock)
        {
            foreach (var skipped in _skipped.Values)
                skipped.IsOver.Cancel();
            _skipped.Clear();
        }
    }

    private async Task WatchAsync(string other, Skipped skipped)
    {
        await Detached.FromCaller();
        var start = StartTime - time.GetElapsedTime(_began);
        var pause = start > LogAfter ? start : LogAfter;
        while (true)
        {
            await Task.Delay(pause, time, skipped.IsOver.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (skipped.IsOver.IsCancellationRequested)
                return;
            if (await votes(other).ConfigureAwait(false))
                OnTrusted(other);
            else
                Tell(other, skipped);
            pause = LogAfter;
        }
    }

    private void Tell(string other, Skipped skipped)
    {
        lock (_lock)
        {
            if (skipped.IsTold || skipped.IsOver.IsCancellationRequested)
                return;
            skipped.IsTold = true;
            logger.Suspected(node, other);
        }
    }

    private sealed class Skipped
    {
        /// <summary>Cancelled when the node is skipped no more.</summary>
        public CancellationTokenSource IsOver { get; } = new();

        public bool IsTold { get; set; }
    }
}
