using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Actors.Testing;

/// <summary>Orleans' <c>TestCluster</c> awaits the start of its primary silo before it creates the others, but a node starts only with a
/// majority. So the start of a silo that is alone returns at once, and the next silos await that start together with their own.</summary>
internal sealed class JointStart
{
    private readonly Lock _lock = new();
    private readonly HashSet<JointHost> _running = [];
    private JointHost? _first;

    public IHost Wrap(IHost host) => new JointHost(this, host);

    /// <returns>The starts that the silo awaits.</returns>
    private Task[] Join(JointHost host)
    {
        lock (_lock)
        {
            _running.Add(host);
            if (_running.Count > 1)
                return _running.Contains(_first!) ? [_first!.Start, host.Start] : [host.Start];
            _first = host;
            return [];
        }
    }

    private void Leave(JointHost host)
    {
        lock (_lock)
            _running.Remove(host);
    }

    private sealed class JointHost(JointStart joint, IHost host) : IHost, IAsyncDisposable
    {
        public Task Start { get; private set; } = Task.CompletedTask;

        public IServiceProvider Services => host.Services;

        public async Task StartAsync(CancellationToken cancellationToken)
        {
            Start = host.StartAsync(cancellationToken);
            try
            {
                await foreach (var start in Task.WhenEach(joint.Join(this)))
                    await start;
            }
            catch
            {
                await StopAsync(new CancellationToken(canceled: true)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                throw;
            }
        }

        public async Task StopAsync(CancellationToken cancellationToken)
        {
            joint.Leave(this);
            if (!Start.IsCompleted)
                Services.GetRequiredService<IHostApplicationLifetime>().StopApplication();
            await Start.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            // Orleans refuses to stop a silo that has not started, and that refusal would hide the cause.
            if (Start.IsCompletedSuccessfully)
                await host.StopAsync(cancellationToken);
        }

        public void Dispose() => host.Dispose();

        public ValueTask DisposeAsync() => ((IAsyncDisposable)host).DisposeAsync();
    }
}
