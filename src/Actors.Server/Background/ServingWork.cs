using Microsoft.Extensions.Hosting;

namespace Actors.Server.Background;

/// <summary>Work in the background that begins after all services of the host have started, and is told to end before the first of them
/// stops. So it has the registers meanwhile, wherever the application adds it.</summary>
internal abstract class ServingWork : IHostedLifecycleService, IDisposable
{
    private readonly WorkStates.State _state;
    private Task _work = Task.CompletedTask;

    /// <param name="host">Tells the work to end.</param>
    /// <param name="name">What the log and the list of problems call the work.</param>
    protected ServingWork(JobHost host, string name) => (Host, _state) = (host, host.Work.Add(name));

    protected JobHost Host { get; }

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken)
    {
        _work = Task.Run(() => _state.RunAsync(ExecuteAsync, Host.Stopping), CancellationToken.None);
        return Task.CompletedTask;
    }

    public Task StoppingAsync(CancellationToken cancellationToken) => Host.StopAsync(_work, cancellationToken);

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose() => Host.Stop();

    /// <summary>Runs again if it throws.</summary>
    protected abstract Task ExecuteAsync(CancellationToken stoppingToken);
}
