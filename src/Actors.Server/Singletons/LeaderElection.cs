using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Actors.Log.Locks;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Actors.Server.Singletons;

/// <summary>The locks of the leaderships that this process competes for or watches, one service for each.</summary>
internal sealed class LeaderElection(IServiceProvider services, IOptionsMonitor<ClusterSingletonOptions> options, ILoggerFactory loggers)
    : ILeaderElection,
        IAsyncDisposable
{
    private readonly ConcurrentDictionary<string, LockService> _locks = new();

    /// <summary>Adds it to a silo or a client once.</summary>
    public static void Add(IServiceCollection services)
    {
        services.TryAddSingleton<LeaderElection>();
        services.TryAddSingleton<ILeaderElection>(static services => services.GetRequiredService<LeaderElection>());
    }

    /// <summary>The leaderships that this process competes for or watches.</summary>
    public IEnumerable<string> Names => _locks.Keys.Order(StringComparer.Ordinal);

    /// <summary>The name of the lock service of a leadership.</summary>
    public static string LocksNameOf(string name) => $"leader/{name}";

    public LockService LocksOf(string name) => _locks.GetOrAdd(name, NewLocks);

    public async IAsyncEnumerable<Leader?> WatchAsync(string name, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await foreach (var holder in LocksOf(name).Leases.WatchAsync(name, cancellationToken))
            yield return holder is null ? null : new Leader(LockService.OwnerOf(holder.Owner), holder.Token);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var locks in _locks.Values)
            await locks.DisposeAsync();
    }

    private LockService NewLocks(string name)
    {
        var held = new LockOptions { Lease = options.Get(name).Lease };
        return new LockService(
            services.GetRequiredService<IRegisters>(),
            LocksNameOf(name),
            services.GetService<ILocalSiloDetails>() is { } silo ? held with { Owner = silo.Name } : held,
            services.OwnClock(),
            loggers
        );
    }
}
