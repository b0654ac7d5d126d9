using Actors.Infrastructure;
using Microsoft.Extensions.Logging;

namespace Actors.ClusterClient.Orleans10;

/// <summary>Work that runs while an Orleans client is started.</summary>
internal abstract class ClientLoop(ILogger logger) : ILifecycleParticipant<IClusterClientLifecycle>, ILifecycleObserver, IDisposable
{
    private readonly CancellationTokenSource _stopping = new();
    private Task _running = Task.CompletedTask;

    public void Participate(IClusterClientLifecycle lifecycle) => lifecycle.Subscribe(GetType().Name, ServiceLifecycleStage.Active, this);

    public Task OnStart(CancellationToken cancellationToken = default)
    {
        _running = Task.Run(
            () => RestartingLoop.RunAsync(() => RunAsync(_stopping.Token), logger.RestartsOf(GetType().Name), _stopping.Token),
            CancellationToken.None
        );
        return Task.CompletedTask;
    }

    public async Task OnStop(CancellationToken cancellationToken = default)
    {
        await _stopping.CancelAsync().ConfigureAwait(false);
        await _running.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>A host may be disposed of without a stop.</summary>
    public void Dispose() => _stopping.Cancel();

    protected abstract Task RunAsync(CancellationToken stopping);
}
