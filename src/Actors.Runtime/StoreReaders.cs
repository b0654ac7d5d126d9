using Actors.Protocol.Node.Identity;

namespace Actors.Runtime;

/// <summary>Threads that wait for the disk instead of the acceptors. Requests take turns by message, so a vote with one cold row does not
/// wait behind a batch of activations.</summary>
/// <remarks>Threads start when they are needed. The thread pool would run out, and delay probes and renewals.</remarks>
/// <param name="load">Reads the rows of a message.</param>
/// <param name="node">The node's name.</param>
internal sealed class StoreReaders(Action<RegisterMessage> load, string node) : IDisposable
{
    /// <summary>At 1 ms for each read, so many threads make 32,000 reads a second.</summary>
    public const int ThreadsMax = 32;

    private readonly Queue<Job> _jobs = new();
    private readonly List<Thread> _threads = new(ThreadsMax);
    private int _idle;
    private volatile bool _isStopping;

    /// <summary>Loads the rows of at least one message.</summary>
    /// <param name="messages">The messages.</param>
    /// <param name="onLoaded">Called on a reader's thread, also if reads have failed. It must neither block nor throw.</param>
    /// <returns>False if the readers have stopped, or cannot start.</returns>
    public bool TryLoad(IReadOnlyList<RegisterMessage> messages, Action onLoaded)
    {
        lock (_jobs)
        {
            if (_isStopping || !TryWake())
                return false;
            _jobs.Enqueue(new(messages, onLoaded));
            return true;
        }
    }

    /// <summary>Ends all jobs without further reads, and waits for the threads.</summary>
    public void Dispose()
    {
        lock (_jobs)
        {
            _isStopping = true;
            Monitor.PulseAll(_jobs);
        }
        foreach (var thread in _threads)
            thread.Join();
    }

    /// <summary>Puts one more thread to work, if possible. False if there is no thread at all.</summary>
    private bool TryWake()
    {
        if (_idle > 0)
        {
            _idle--;
            Monitor.Pulse(_jobs);
        }
        else if (_threads.Count < ThreadsMax && !_isStopping)
            try
            {
                var thread = new Thread(Run) { IsBackground = true, Name = $"reader {node}" };
                thread.UnsafeStart();
                _threads.Add(thread);
            }
            catch (Exception exception) when (exception is OutOfMemoryException or ThreadStartException)
            {
                // The process is at its limit of threads.
            }
        return _threads.Count > 0;
    }

    private void Run()
    {
        while (Take() is var (job, message))
        {
            try
            {
                if (!_isStopping)
                    load(message);
            }
            catch (Exception)
            {
                // The acceptors read the same rows next, and report the failure.
            }
            job.OnLoaded();
        }
    }

    private (Job, RegisterMessage)? Take()
    {
        lock (_jobs)
        {
            for (; _jobs.Count == 0; Monitor.Wait(_jobs))
            {
                if (_isStopping)
                    return null;
                _idle++;
            }
            var job = _jobs.Dequeue();
            var message = job.Take();
            if (job.HasMore)
            {
                _jobs.Enqueue(job);
                TryWake();
            }
            return (job, message);
        }
    }

    private sealed class Job(IReadOnlyList<RegisterMessage> messages, Action onLoaded)
    {
        private int _taken,
            _loaded;

        public bool HasMore => _taken < messages.Count;

        public RegisterMessage Take() => messages[_taken++];

        public void OnLoaded()
        {
            if (Interlocked.Increment(ref _loaded) == messages.Count)
                onLoaded();
        }
    }
}
