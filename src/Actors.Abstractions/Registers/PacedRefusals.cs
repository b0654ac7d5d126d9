using System.Collections.Concurrent;
using Actors.Protocol.Register;

namespace Actors.Infrastructure;

/// <summary>Tells refused callers a few at a time, each time from the end of the thread pool's queue. The calls of a burst expire together,
/// and each costs exceptions and a log entry. All at once, they would keep the silo from answering probes.</summary>
internal sealed class PacedRefusals : IThreadPoolWorkItem
{
    private const int AtOnce = 4;

    private readonly ConcurrentQueue<(TaskCompletionSource<Outcome?> Caller, Outcome Outcome)> _untold = new();
    private int _count;

    public void Add(TaskCompletionSource<Outcome?> caller, Outcome outcome)
    {
        _untold.Enqueue((caller, outcome));
        if (Interlocked.Increment(ref _count) == 1)
            ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
    }

    void IThreadPoolWorkItem.Execute()
    {
        for (var i = 0; i < AtOnce && _untold.TryDequeue(out var next); i++)
        {
            next.Caller.SetResult(next.Outcome);
            if (Interlocked.Decrement(ref _count) == 0)
                return;
        }
        ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
    }
}
