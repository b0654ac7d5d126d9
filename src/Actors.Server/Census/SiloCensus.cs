using Actors.GrainState.Storage;
using Actors.Protocol.Declarations;
using Actors.Server.Declarations;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Microsoft.Extensions.Options;

namespace Actors.Server.Census;

/// <summary>The silos that count, at one moment.</summary>
/// <param name="Roster">With all running silos, also those that are not admitted.</param>
/// <param name="Running">The active silos.</param>
/// <param name="Unknown">The silos whose settings and classes are unknown: they are active and do not answer, or are nodes that are down
/// and have never declared.</param>
internal sealed record CountedSilos(Roster Roster, IReadOnlyList<RunningSilo> Running, IReadOnlyList<string> Unknown)
{
    /// <inheritdoc cref="Roster.Expiring"/>
    public IReadOnlyDictionary<string, TimeSpan> Expiring => field ??= Roster.Expiring();

    /// <summary>The types that a stored grain may have, of those whose class a silo has or has declared. Mostly there is one.</summary>
    public List<string> TypesOf(GrainId grain) => [.. GrainTypes.ClassesOf(grain.ToString()).Where(Types.Contains)];

    private HashSet<string> Types =>
        field ??= [
            .. Roster.Types(),
            .. Running.SelectMany(silo => silo.Manifest?.Grains.Keys ?? []).Select(type => $"{type}"),
            // Silos declare only the application's classes. A silo with streams has had this one too.
            .. ServiceScope.ProvidersIn(Roster.ServiceIds.Keys).Select(_ => SubscriptionLists.ListType),
        ];
}

/// <summary>Finds out on a node which silos count, and keeps the roster in step with them.</summary>
internal sealed class SiloCensus(
    RosterStore store,
    Admission admission,
    DeclaredSilos declared,
    RegisterHost host,
    IOptions<WriteOnceOptions> options,
    [OwnClock] TimeProvider time
)
{
    private readonly Lock _lock = new();

    // Since when this node has missed each silo. After its restart they count for longer, never for a shorter time.
    private Dictionary<SiloId, long> _missed = [];
    private volatile CountedSilos? _latest;

    /// <summary>The result of the latest <see cref="TakeAsync"/>; null before the first.</summary>
    public CountedSilos? Latest => _latest;

    /// <summary>Whether a silo has been missed for so long that the next count drops it.</summary>
    public bool IsDue => Latest is { } count && Overdue(count.Roster).Count > 0;

    /// <summary>The longest <see cref="WriteOnceOptions.DeploymentTime"/> of some silos; null if none has one.</summary>
    public static TimeSpan? DeploymentTimeOf(IEnumerable<SiloDeclaration> silos) =>
        silos.Max(silo => silo.Find(FeatureKinds.Registers)?.TimeOf(SettingNames.DeploymentTime));

    /// <summary>Counts. A silo that was admitted before the call is in the result.</summary>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<CountedSilos> TakeAsync(CancellationToken cancellationToken)
    {
        var running = await declared.AllAsync(3 * options.Value.MessageTimeout, cancellationToken);
        var stored = await store
            .ChangeAsync(roster => Task.FromResult(Tidied(roster, running)), cancellationToken)
            .WaitAsync(cancellationToken);
        // A restore has replaced the roster.
        if (!stored.Has(admission.Applicant.Id))
            await admission.AskAsync(cancellationToken);
        var all = With(stored, running);
        return _latest = new(all, running, UnknownOf(all, running));
    }

    /// <summary>This can only lengthen a rule.</summary>
    private static Roster With(Roster roster, IEnumerable<RunningSilo> silos) =>
        silos.Aggregate(roster, (some, silo) => silo.Declaration is { } declaration ? some.With(silo.Id, declaration) : some);

    /// <summary>A silo is only entered by itself, because it may be refused.</summary>
    private Roster Tidied(Roster roster, RunningSilo[] running)
    {
        var (nodes, active) = (host.Node.Layout.Nodes, running.Select(silo => silo.Id).ToHashSet());
        var missed = roster.Silos().Select(silo => silo.Id).Where(silo => !nodes.Contains(silo.Name)).Except(active);
        lock (_lock)
            _missed = missed.ToDictionary(silo => silo, silo => _missed.GetValueOrDefault(silo, time.GetTimestamp()));
        return roster.Tidied(Overdue(roster), active);
    }

    private HashSet<SiloId> Overdue(Roster roster)
    {
        var gracePeriod = DeploymentTimeOf(roster.Entries.Select(entry => entry.Declaration)) ?? options.Value.DeploymentTime;
        lock (_lock)
            return [.. _missed.Where(silo => time.GetElapsedTime(silo.Value) >= gracePeriod).Select(silo => silo.Key)];
    }

    private List<string> UnknownOf(Roster roster, RunningSilo[] running)
    {
        var known = roster.Silos().Select(silo => silo.Id).ToList();
        var silent = running.Where(silo => !silo.HasAnswered && !known.Contains(silo.Id)).Select(silo => silo.Name);
        return [.. silent.Union(host.Nodes.Except(known.Select(silo => silo.Name)).Except(running.Select(silo => silo.Name)))];
    }
}
