using System.Text.Json;
using Actors.Log;
using Actors.Log.Locks;
using Actors.Server.Background;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Server.Singletons;

/// <summary>Locks and leaders as operators see them, at every entrance. A grant has no time of day, so this silo remembers when it first
/// saw each grant. Otherwise each question would count a dead holder's whole lease again.</summary>
internal sealed class ShownLocks : IDisposable
{
    /// <summary>The service of a <see cref="LockService"/> without a name.</summary>
    public const string Default = "locks";

    private readonly IServiceProvider _services;
    private readonly TimeProvider _time;
    private readonly Watched<LockService> _open;
    private readonly LeaseWatch _ofDefault;
    private readonly OrderedDictionary<string, LeaseWatch> _ofOthers = [];

    public ShownLocks(IServiceProvider services, [OwnClock] TimeProvider time)
    {
        (_services, _time) = (services, time);
        (_open, _ofDefault) = (new(name => Open(name, loggers: null), time), new(time, LockOptions.DriftDefault));
    }

    /// <summary>Whether operators ask this silo: it is a node, or serves the dashboard.</summary>
    public bool IsAsked { get; set; }

    public LockService Of(string service) => _open.Look(service);

    /// <summary>Notes the grants of the default service, without following its log afterwards.</summary>
    public async Task SampleAsync(CancellationToken cancellationToken)
    {
        // In a restored cluster, opening a service would begin its log.
        await using (var log = _services.GetRequiredService<IRegisters>().Log<JsonElement>(Default))
            if (await log.LengthAsync(cancellationToken) == 0)
                return;
        // The name may be that of any log.
        await using var locks = Open(Default, NullLoggerFactory.Instance);
        await locks.Leases.FindAsync("-", cancellationToken);
    }

    public async Task<Leader?> FindLeaderAsync(string name, CancellationToken cancellationToken) =>
        await OfLeader(name).Leases.FindAsync(name, cancellationToken) is { } grant
        && LockService.OwnerOf(grant.Owner) is var silo
        && !HasDied(silo)
            ? new(silo, grant.Token)
            : null;

    public void Dispose() => _open.CloseAfter(TimeSpan.Zero);

    private LockService Open(string name, ILoggerFactory? loggers) =>
        new(_services.GetRequiredService<IRegisters>(), name, LockOptions.OnlyShown with { Seen = SeenOf(name) }, _time, loggers);

    private LeaseWatch SeenOf(string service)
    {
        if (service == Default)
            return _ofDefault;
        lock (_ofOthers)
        {
            if (!_ofOthers.Remove(service, out var seen) && _ofOthers.Count == Watched<LockService>.Max)
                _ofOthers.RemoveAt(0);
            return _ofOthers[service] = seen ?? new(_time, LockOptions.DriftDefault);
        }
    }

    private LockService OfLeader(string name) =>
        _services.GetService<LeaderElection>() is { } own && own.Names.Contains(name)
            ? own.LocksOf(name)
            : Of(LeaderElection.LocksNameOf(name));

    /// <summary>The grant of a leader that was killed stays until another silo asks for it. An Orleans client has no row.</summary>
    private bool HasDied(string silo) =>
        _services.GetService<IClusterMembershipService>()?.CurrentSnapshot.Members.Values.Where(start => start.Name == silo).ToList()
            is [_, ..] starts
        && starts.TrueForAll(start => start.Status == SiloStatus.Dead);
}
