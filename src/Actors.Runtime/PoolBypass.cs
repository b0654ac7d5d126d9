using System.Collections.Concurrent;
using System.Runtime.CompilerServices;

namespace Actors.Runtime;

/// <summary>Carries votes and lease renewals past the application's work in the thread pool's global queue. Whatever a socket, a timer or
/// the acceptors' thread completes joins the end of that queue. While the queue is backed up, the bypass polls those sources.</summary>
/// <remarks>Of the timers that are due together, the one that was set last runs ahead of the global queue. A thread of the pool then runs
/// the continuations of its own tasks first, so all that follows from a poll overtakes the queue too. If .NET 10 retires the thread
/// meanwhile, that work moves to the end of the global queue.</remarks>
internal static class PoolBypass
{
    /// <summary>A poll that has not ended by then waits in the global queue, or behind code of the application.</summary>
    private const int PollMsMax = 100;

    private static readonly TimeSpan Never = Timeout.InfiniteTimeSpan;
    private static readonly ITimer Timer = Detached.Timer(TimeProvider.System, OnTimer, Never, Never);
    private static readonly ConcurrentQueue<IThreadPoolWorkItem> Posted = new();
    private static readonly ConcurrentDictionary<Source, bool> Sources = new();
    private static readonly NextPosted Next = new();
    private static long _busyUntil;

    /// <summary>Whether this thread runs a poll. If the application's calls went on from there, they would hold up the next one.</summary>
    [field: ThreadStatic]
    public static bool IsCurrent { get; private set; }

    /// <summary>Queues brief work, which the pool or a poll runs once.</summary>
    public static void Post(IThreadPoolWorkItem work)
    {
        Posted.Enqueue(work);
        ThreadPool.UnsafeQueueUserWorkItem(Next, preferLocal: false);
    }

    /// <summary>Adds a source until the result is disposed.</summary>
    /// <param name="poll">Runs what the source has ready, if anything.</param>
    public static IDisposable Add(Action poll)
    {
        ThreadPoolWatch.Start();
        var source = new Source(poll);
        Sources[source] = true;
        return source;
    }

    /// <summary>Like <see cref="Task.Yield"/>, but what a poll has begun stays ahead of the global queue.</summary>
    public static Yielding Yield() => default;

    public static void BeginPoll() => Timer.Change(TimeSpan.Zero, Never);

    /// <summary>The pool usually retires a thread after the first work item to end in a while. So the poll is a second item.</summary>
    private static void OnTimer()
    {
        try
        {
            ThreadPool.UnsafeQueueUserWorkItem(static _ => Poll(), 0, preferLocal: true);
        }
        catch (OutOfMemoryException)
        {
            // The watch begins the next poll.
        }
    }

    private static void Poll()
    {
        var (now, busyUntil) = (Environment.TickCount64, Volatile.Read(ref _busyUntil));
        if (now < busyUntil || Interlocked.CompareExchange(ref _busyUntil, now + PollMsMax, busyUntil) != busyUntil)
            return;
        Source[] sources;
        try
        {
            sources = [.. Sources.Keys];
            // A thread runs its latest work first. So this comes after all that the poll starts, and the bypass takes only one thread.
            ThreadPool.UnsafeQueueUserWorkItem(
                static own => Interlocked.CompareExchange(ref _busyUntil, 0, own),
                now + PollMsMax,
                preferLocal: true
            );
        }
        catch (OutOfMemoryException)
        {
            return;
        }
        IsCurrent = true;
        for (var left = Posted.Count; left > 0; left--)
            Next.Execute();
        foreach (var source in sources)
            source.Poll();
        IsCurrent = false;
    }

    public readonly struct Yielding : INotifyCompletion
    {
        public bool IsCompleted => false;

        public Yielding GetAwaiter() => this;

        public void OnCompleted(Action continuation) =>
            ThreadPool.QueueUserWorkItem(static next => next(), continuation, preferLocal: IsCurrent);

        public void GetResult() { }
    }

    private sealed class NextPosted : IThreadPoolWorkItem
    {
        public void Execute()
        {
            if (Posted.TryDequeue(out var work))
                work.Execute();
        }
    }

    private sealed class Source(Action poll) : IDisposable
    {
        public Action Poll => poll;

        public void Dispose() => Sources.TryRemove(this, out _);
    }
}
