using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using Actors.Bench.Storage;
using Actors.Bench.Systems.Actors;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Storage;

namespace Actors.Bench.Soak;

/// <summary>A guest in this process whose sessions come and go. Each is created, and later written once more. Then nine of ten are
/// cleared, and the tenth expires. It calls the storages as activations do, so the nodes' memory has no grains.</summary>
internal sealed class Churn : IAsyncDisposable
{
    private const string Cleared = "cleared",
        Expiring = "expiring",
        State = "session";

    private const int Callers = 128;

    private readonly IHost _host;
    private readonly int _alive;
    private readonly ConcurrentQueue<Session> _sessions = new();
    private int _begun;

    private Churn(IHost host, int alive) => (_host, _alive) = (host, alive);

    /// <param name="alive">About how many sessions exist at a time.</param>
    /// <param name="cancellationToken">Ends the start.</param>
    public static async Task<Churn> StartAsync(int alive, CancellationToken cancellationToken)
    {
        var port = SiloSettings.PortOf(SiloSettings.Count);
        string[] nodes = [.. Enumerable.Range(0, SiloSettings.Count).Select(SiloSettings.LoopbackOf)];
        var host = ActorsHosts.Silo(SiloSettings.Count, nodes, directory: "", silo =>
            silo.UseWriteOnce(options => options.Votes = false)
                .ConfigureEndpoints(IPAddress.Loopback, port, port + 1)
                .AddWriteOnceGrainStorage(Cleared)
                .AddWriteOnceGrainStorage(Expiring, options => options.ExpireAfter = TimeSpan.FromSeconds(5))
        );
        await host.StartAsync(cancellationToken);
        return new(host, alive);
    }

    /// <summary>Begins so many sessions, and ends as many of the oldest.</summary>
    /// <returns>Sessions a second.</returns>
    public async Task<double> RunAsync(int count, CancellationToken cancellationToken)
    {
        var (first, started) = (_begun, Stopwatch.GetTimestamp());
        _begun += count;
        var options = new ParallelOptions { MaxDegreeOfParallelism = Callers, CancellationToken = cancellationToken };
        await Parallel.ForAsync(first, _begun, options, async (number, token) =>
        {
            var expires = number % 10 == 0;
            var session = new Session(_host.Services.GetRequiredKeyedService<IGrainStorage>(expires ? Expiring : Cleared));
            await session.DoAsync(session.Storage.ReadStateAsync, token);
            await session.WriteAsync(token);
            if (expires)
                await session.WriteAsync(token);
            else
                _sessions.Enqueue(session);
            if (_sessions.Count <= _alive || !_sessions.TryDequeue(out var oldest))
                return;
            await oldest.WriteAsync(token);
            await oldest.DoAsync(oldest.Storage.ClearStateAsync, token);
        });
        return count / Stopwatch.GetElapsedTime(started).TotalSeconds;
    }

    /// <exception cref="BenchException">A session is lost, has come back, or has not expired.</exception>
    public async Task CheckAsync(CancellationToken cancellationToken)
    {
        var stored = (await _host.Services.GetRequiredService<IGrainStates>().CountAsync(State, cancellationToken)).States;
        if (stored != _sessions.Count)
            throw new BenchException($"{_sessions.Count} sessions are alive, and the cluster has {stored}.");
    }

    public async ValueTask DisposeAsync()
    {
        await _host.StopAsync(CancellationToken.None);
        await ((IAsyncDisposable)_host).DisposeAsync();
    }

    /// <summary>Never activated. With guests, the nodes purge a state only while a silo has its grain class.</summary>
    [GrainType(State)]
    internal sealed class SessionGrain : Grain, IGrain;

    private sealed class Session(IGrainStorage storage)
    {
        private readonly GrainId _grain = GrainId.Create(State, $"{Guid.NewGuid():N}");
        private readonly GrainState<Visit> _state = new(new());

        public IGrainStorage Storage => storage;

        public Task WriteAsync(CancellationToken cancellationToken)
        {
            _state.State!.Token = Convert.ToHexString(System.Security.Cryptography.RandomNumberGenerator.GetBytes(64));
            return DoAsync(storage.WriteStateAsync, cancellationToken);
        }

        /// <summary>Repeats a call whose outcome is unknown, as a grain's caller would.</summary>
        public async Task DoAsync(Func<string, GrainId, IGrainState<Visit>, Task> call, CancellationToken cancellationToken)
        {
            while (true)
                try
                {
                    await call(State, _grain, _state);
                    return;
                }
                catch (RegisterException)
                {
                    cancellationToken.ThrowIfCancellationRequested();
                }
                catch (InconsistentStateException) when (_state.ETag is not null)
                {
                    // It has expired during a long call.
                    return;
                }
        }
    }

    private sealed class Visit
    {
        public string Token { get; set; } = "";
    }
}
