namespace Actors.Log.Locks;

/// <summary>The callers of this process that want locks, in a queue for each lock. Only the first one watches the lock and asks for it. So
/// they get it in the order of their calls, and the cost of waiting, and of releasing a lock, does not grow with their number.</summary>
internal sealed class LockQueues(TimeProvider time)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, LinkedList<TaskCompletionSource>> _queues = [];

    /// <returns>The caller's place. Dispose it when the caller has the lock or stops waiting: then it is the next caller's turn.</returns>
    public Place Join(string lockName)
    {
        lock (_lock)
        {
            if (!_queues.TryGetValue(lockName, out var queue))
                _queues.Add(lockName, queue = []);
            var node = queue.AddLast(new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
            queue.First!.Value.TrySetResult();
            return new Place(this, lockName, node, time);
        }
    }

    private void Leave(string lockName, LinkedListNode<TaskCompletionSource> node)
    {
        lock (_lock)
        {
            if (node.List is not { } queue)
                return;
            queue.Remove(node);
            if (queue.First is { } first)
                first.Value.TrySetResult();
            else
                _queues.Remove(lockName);
        }
    }

    /// <summary>A caller's place in the queue of a lock.</summary>
    internal sealed class Place(LockQueues queues, string lockName, LinkedListNode<TaskCompletionSource> node, TimeProvider time)
        : IDisposable
    {
        public string LockName => lockName;

        public bool IsFirst => node.Value.Task.IsCompleted;

        /// <summary>Completes when the caller is the first, or after some time.</summary>
        public async Task WaitAsync(TimeSpan max, CancellationToken cancellationToken)
        {
            await node.Value.Task.WaitAsync(max, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            cancellationToken.ThrowIfCancellationRequested();
        }

        public void Dispose() => queues.Leave(lockName, node);
    }
}
