using Actors.Server.Background;
using Actors.Storage.RocksDb.Pacing;

namespace Actors.Server.Changes;

/// <summary>Paces the pages that a node reads for heirs. A new node has no callers yet, so it cannot pace itself.</summary>
internal sealed class HeirThrottle
{
    /// <summary>So long after a change, the nodes still compile code, and a page costs them much more than its read.</summary>
    private static readonly TimeSpan SlowStart = TimeSpan.FromSeconds(20);

    private readonly BackgroundJob _job;
    private readonly RequestThrottle _requests;
    private (long? Epoch, TimeSpan At) _firstPage;

    public HeirThrottle(Scheduler scheduler)
    {
        _job = scheduler.Begin("pages for heirs", JobPriority.SlowStart);
        _requests = new(_job);
    }

    public Task<byte[]> RunAsync(long epoch, Func<Task<byte[]>> read, CancellationToken cancellationToken)
    {
        return _requests.RunAsync(ReadAsync, cancellationToken);

        async Task<byte[]> ReadAsync()
        {
            var page = await read();
            if (_firstPage.Epoch != epoch)
                _firstPage = (epoch, _job.Elapsed);
            _job.Priority = _job.Elapsed - _firstPage.At < SlowStart ? JobPriority.SlowStart : JobPriority.Inheritance;
            return page;
        }
    }
}
