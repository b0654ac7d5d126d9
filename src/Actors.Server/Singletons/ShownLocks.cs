using Actors.Log.Locks;
using Actors.Server.Background;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Singletons;

/// <summary>Locks and leaders as operators see them, at every entrance. A lock service stays open between questions: a new one would count
/// a dead holder's whole lease again.</summary>
internal sealed class ShownLocks(IServiceProvider services, [OwnClock] TimeProvider time) : IDisposable
{
    private readonly Watched<LockService> _open = new(
        name => new(services.GetRequiredService<IRegisters>(), name, LockOptions.OnlyShown, time),
        time
    );

    public LockService Of(string service) => _open.Look(service);

    public async Task<Leader?> FindLeaderAsync(string name, CancellationToken cancellationToken) =>
        await OfLeader(name).Leases.FindAsync(name, cancellationToken) is { } grant
        && LockService.OwnerOf(grant.Owner) is var silo
        && !HasDied(silo)
            ? new(silo, grant.Token)
            : null;

    public void Dispose() => _open.CloseAfter(TimeSpan.Zero);

    private LockService OfLeader(string name) =>
        services.GetService<LeaderElection>() is { } own && own.Names.Contains(name)
            ? own.LocksOf(name)
            : Of(LeaderElection.LocksNameOf(name));

    /// <summary>The grant of a leader that was killed stays until another silo asks for it. An Orleans client has no row.</summary>
    private bool HasDied(string silo) =>
        services.GetService<IClusterMembershipService>()?.CurrentSnapshot.Members.Values.Where(start => start.Name == silo).ToList()
            is [_, ..] starts
        && starts.TrueForAll(start => start.Status == SiloStatus.Dead);
}
