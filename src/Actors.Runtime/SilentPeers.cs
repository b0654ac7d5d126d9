using System.Collections.Concurrent;
using Actors.Protocol;

namespace Actors.Runtime;

/// <summary>Spaces the grain calls to nodes that leave them unanswered, as a paused process does. Orleans keeps a call long after its
/// caller has given up, and then logs it. Thread-safe.</summary>
/// <remarks>Any answer, also a late one, releases the held calls at once. So only a node whose calls were lost waits for a pause.</remarks>
internal sealed class SilentPeers(TimeProvider time)
{
    private static readonly TimeSpan PauseMin = TimeSpan.FromMilliseconds(250),
        PauseMax = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<string, Silence> _silent = new();

    /// <summary>Makes a call, after a pause if the node is silent.</summary>
    /// <param name="givenUp">Ends the pause, and the wait for the answer.</param>
    public async Task<T> CallAsync<T>(string node, Func<Task<T>> call, CancellationToken givenUp)
    {
        while (_silent.TryGetValue(node, out var silence) && silence.TakeTurn() is { } left)
        {
            await silence.Ended.Task.WaitAsync(left, time, givenUp).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            givenUp.ThrowIfCancellationRequested();
        }
        var (sentAt, answer) = (time.GetTimestamp(), call());
        await ((Task)answer).WaitAsync(givenUp).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!answer.IsCompleted)
            _silent.GetOrAdd(node, _ => new(time, sentAt)).Lengthen();
        _ = HearAsync(node, answer);
        return await answer.WaitAsync(givenUp).ConfigureAwait(false);
    }

    /// <summary>A node has answered in another way.</summary>
    public void OnHeard(string node)
    {
        if (_silent.ContainsKey(node) && _silent.TryRemove(node, out var silence))
            silence.Ended.SetResult();
    }

    /// <summary>A rejection counts too: Orleans logs none, and the node may have been replaced.</summary>
    private async Task HearAsync(string node, Task answer)
    {
        await answer.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (answer.Exception?.InnerException is not TimeoutException)
            OnHeard(node);
    }

    private sealed class Silence(TimeProvider time, long sentAt)
    {
        private readonly Lock _lock = new();
        private readonly Backoff _backoff = new(PauseMin, PauseMax);
        private TimeSpan _pause;

        public TaskCompletionSource Ended { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public void Lengthen()
        {
            lock (_lock)
                _pause = _backoff.Next();
        }

        /// <summary>Null if the caller may send now; otherwise the time until the next turn.</summary>
        public TimeSpan? TakeTurn()
        {
            lock (_lock)
            {
                if (_pause - time.GetElapsedTime(sentAt) is var left && left >= TimeSpan.FromMilliseconds(1))
                    return left;
                sentAt = time.GetTimestamp();
                return null;
            }
        }
    }
}
