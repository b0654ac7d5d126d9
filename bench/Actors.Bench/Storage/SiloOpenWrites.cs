using Actors.Bench.Results;

namespace Actors.Bench.Storage;

/// <summary>Writers that run from one order to another, while the cluster does background work.</summary>
internal sealed class SiloOpenWrites(SiloCallers callers)
{
    private (TaskCompletionSource End, Task<Measurement> Writes)? _begun;

    /// <summary>Ends when the calls count.</summary>
    public async Task<Measurement> BeginAsync(SiloOrder.Begin order, CancellationToken cancellationToken)
    {
        var (counts, end) = (new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously), new TaskCompletionSource());
        var write = new SiloOrder.Write(StoringGrains.WriteOnce, order.Callers, new(TimeSpan.Zero, Timeout.InfiniteTimeSpan));
        _begun = (end, callers.WriteAsync(write, cancellationToken, counts.SetResult, end.Task));
        await await Task.WhenAny(counts.Task, _begun.Value.Writes);
        return Measurement.None;
    }

    public Task<Measurement> EndAsync()
    {
        _begun!.Value.End.SetResult();
        return _begun.Value.Writes;
    }
}
