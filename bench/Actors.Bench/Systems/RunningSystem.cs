using Actors.Bench.Load;

namespace Actors.Bench.Systems;

/// <summary>The servers of a system while they run. If one of them ends by itself, all calls that wait for them fail.</summary>
internal sealed class RunningSystem : IAsyncDisposable
{
    private static readonly TimeSpan StartMax = TimeSpan.FromMinutes(3);

    private readonly List<ServerProcess> _servers = [];
    private readonly List<Task> _watches = [];
    private readonly HashSet<ServerProcess> _killed = [];
    private readonly CancellationTokenSource _stop;
    private BenchException? _failure;

    private RunningSystem(IServers system, CancellationToken cancellationToken)
    {
        System = system;
        _stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
    }

    public IServers System { get; }

    public IReadOnlyList<int> ProcessIds
    {
        get
        {
            lock (_killed)
                return [.. _servers.Where(server => !_killed.Contains(server)).Select(server => server.Id)];
        }
    }

    /// <summary>Starts its servers in a directory; with an empty one, as a new cluster.</summary>
    /// <exception cref="BenchException">They do not start; the message has what their logs say.</exception>
    public static async Task<RunningSystem> StartAsync(IServers system, string directory, CancellationToken cancellationToken)
    {
        var running = new RunningSystem(system, cancellationToken);
        try
        {
            Directory.CreateDirectory(directory);
            foreach (var spec in system.Servers(directory))
                running._servers.Add(running.Start(spec));
            return running;
        }
        catch
        {
            await running.DisposeAsync();
            throw;
        }
    }

    /// <summary>Does something with the servers; ends with the failure of the server that ended meanwhile.</summary>
    public async Task<T> GuardAsync<T>(Func<CancellationToken, Task<T>> body)
    {
        try
        {
            return await body(_stop.Token);
        }
        catch (Exception) when (_failure is not null)
        {
            throw _failure;
        }
    }

    /// <summary>A connected client of an <see cref="IMeasuredSystem"/>.</summary>
    /// <exception cref="BenchException">Not within a minute; the message has what the logs say.</exception>
    public async Task<TClient> ConnectAsync<TClient>()
        where TClient : IMeasuredClient => (TClient)await AwaitAsync(((IMeasuredSystem)System).ConnectAsync);

    /// <summary>Waits for a first answer.</summary>
    /// <exception cref="BenchException">Not within a minute; the message has what the logs say.</exception>
    public async Task<T> AwaitAsync<T>(Func<CancellationToken, Task<T>> answer)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token);
        limit.CancelAfter(StartMax);
        try
        {
            return await GuardAsync(_ => answer(limit.Token));
        }
        catch (OperationCanceledException exception) when (!_stop.IsCancellationRequested)
        {
            var logs = string.Join("\n\n", _servers.Select(server => $"{server.Spec.Log}:\n{server.Tail()}"));
            throw new BenchException(
                $"{System.Name} did not answer within {StartMax.TotalSeconds} s. The logs end with:\n{logs}",
                exception
            );
        }
    }

    /// <summary>Waits until the servers use less than a third of a core for two seconds, as after the work that follows a start.</summary>
    public Task AwaitIdleAsync() =>
        AwaitAsync(async token =>
        {
            for (var window = TimeSpan.FromSeconds(2); ; )
            {
                var cpu = new CpuMeter(ProcessIds);
                await Task.Delay(window, token);
                if (cpu.Read().Servers < window / 3)
                    return true;
            }
        });

    /// <summary>kill -9.</summary>
    public void Kill(int index)
    {
        lock (_killed)
            _killed.Add(_servers[index]);
        _servers[index].Kill();
    }

    /// <summary>Stops a server gracefully, and waits until it is gone.</summary>
    public Task StopAsync(int index)
    {
        lock (_killed)
            _killed.Add(_servers[index]);
        return _servers[index].StopAsync();
    }

    /// <summary>Starts a server that has ended, with what it has on disk.</summary>
    public void StartAgain(int index)
    {
        var ended = _servers[index];
        _servers[index] = Start(ended.Spec);
        ended.Dispose();
    }

    /// <summary>Completes when all started servers have ended, and every caller that waits for them has noticed.</summary>
    public Task EndedAsync() => Task.WhenAll(_watches);

    /// <summary>kill -9, and the same server again with what it has on disk.</summary>
    public Task RestartAsync(int index) => RestartAsync(index, _ => { });

    /// <summary>kill -9, and the same server again with an empty disk.</summary>
    public Task LoseAsync(int index) => RestartAsync(index, server => Directory.Delete(server.Directory, recursive: true));

    private async Task RestartAsync(int index, Action<ServerSpec> between)
    {
        var server = _servers[index];
        Kill(index);
        await server.EndAsync();
        between(server.Spec);
        StartAgain(index);
    }

    /// <summary>Ends all servers.</summary>
    public async ValueTask DisposeAsync()
    {
        lock (_killed)
            _killed.UnionWith(_servers);
        foreach (var server in _servers)
        {
            await server.EndAsync();
            server.Dispose();
        }
        await EndedAsync();
        _stop.Dispose();
    }

    private ServerProcess Start(ServerSpec spec)
    {
        var server = ServerProcess.Start(spec);
        _watches.Add(WatchAsync(server));
        return server;
    }

    private async Task WatchAsync(ServerProcess server)
    {
        await server.Ended;
        lock (_killed)
        {
            if (_killed.Contains(server))
                return;
            _failure ??= server.Died();
        }
        await _stop.CancelAsync();
    }
}
