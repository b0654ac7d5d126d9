using Microsoft.Extensions.Hosting;

namespace Actors.Server.Background;

/// <summary>Work in the background that begins after all services of the host have started, and is told to end before the first of them
/// stops. So it has the registers meanwhile, wherever the application adds it.</summary>
internal abstract class ServingWork(JobHost host) : IHostedLifecycleService, IDisposable
{
    private Task _work = Task.CompletedTask;

    protected JobHost Host => host;

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken)
    {
        _work = Task.Run(() => ExecuteAsync(host.Stopping), CancellationToken.None);
        return Task.CompletedTask;
    }

    public Task StoppingAsync(CancellationToken cancellationToken) => host.StopAsync(_work, cancellationToken);

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose() => host.Stop();

    protected abstract Task ExecuteAsync(CancellationToken stoppingToken);
}
