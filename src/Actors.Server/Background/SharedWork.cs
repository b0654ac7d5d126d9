using Actors.Runtime;
using Actors.Storage.RocksDb.Pacing;

namespace Actors.Server.Background;

/// <summary>Runs the work of several callers one at a time.</summary>
internal sealed class SerialQueue
{
    private readonly SemaphoreSlim _turn = new(1);

    public async Task<T> RunAsync<T>(Func<Task<T>> work, CancellationToken cancellationToken)
    {
        await _turn.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        try
        {
            return await work().ConfigureAwait(false);
        }
        finally
        {
            _turn.Release();
        }
    }
}

/// <summary>Lets callers join the run that is under way, which outlives them.</summary>
internal sealed class SingleFlight<T>
{
    private readonly Lock _lock = new();

    public Task<T>? Latest { get; private set; }

    public Task<T> RunAsync(Func<Task<T>> work)
    {
        lock (_lock)
            return Latest = Latest is { IsCompleted: false } ? Latest : Task.Run(DetachAsync);

        async Task<T> DetachAsync()
        {
            await Detached.FromCaller();
            return await work();
        }
    }
}

/// <summary>A job whose steps are requests, such as those for pages. The rest after a step delays only the next request.</summary>
internal sealed class RequestThrottle(BackgroundJob job, Func<int>? bytesPerSecond = null)
{
    private readonly SerialQueue _requests = new();
    private Task _resting = Task.CompletedTask;

    public Task<T> RunAsync<T>(Func<Task<T>> step, CancellationToken cancellationToken, Func<long>? bytesRead = null)
    {
        return _requests.RunAsync(StepAsync, cancellationToken);

        async Task<T> StepAsync()
        {
            await _resting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            job.RateLimit = bytesPerSecond?.Invoke();
            job.BeginStep();
            var answer = await step().ConfigureAwait(false);
            _resting = job.RestAsync(bytesRead?.Invoke() ?? 0, CancellationToken.None);
            return answer;
        }
    }
}
