using System.Collections.Concurrent;
using Actors.Protocol.Declarations;
using Actors.Server.Declarations;
using Actors.Server.Sharing;
using Orleans.Configuration;

namespace Actors.Server.Reminders;

/// <summary>
/// Says which silo ticks the reminders of a grain: the next one on the ring that has the table and the grain's class. Without the class, a
/// silo may lack the grain's directory or placement, so it ticks only if no other can. A silo of 0.5 ticks its part of the ring of all
/// silos, whatever the others do, and nothing else.
/// </summary>
/// <param name="silos">The active silos.</param>
/// <param name="serviceId">Names the table.</param>
/// <param name="earlier">The silos of 0.5 that have reminders.</param>
/// <param name="options">Those of Orleans' ring.</param>
internal sealed class ReminderOwners(
    IReadOnlyList<RunningSilo> silos,
    string serviceId,
    IReadOnlySet<SiloAddress> earlier,
    ConsistentRingOptions options
)
{
    private readonly SiloRing _all = new(earlier.Count == 0 ? [] : silos, options);
    private readonly ConcurrentDictionary<GrainType, (SiloRing Ring, bool HasClass)> _types = new();

    private IReadOnlyList<RunningSilo> Active => silos;

    private bool HasEarlier => earlier.Count > 0;

    /// <summary>Null if no silo can tick them.</summary>
    public RunningSilo? OwnerOf(GrainId grain) =>
        _all.OwnerOf(grain.GetUniformHashCode()) is { } first && earlier.Contains(first.Address)
            ? first
            : Of(grain.Type).Ring.OwnerOf(grain.GetUniformHashCode());

    /// <summary>Whether any silo has the class. Otherwise a tick can only fail.</summary>
    public bool HasClass(GrainType type) => Of(type).HasClass;

    /// <summary>The silos that have the table.</summary>
    public IEnumerable<RunningSilo> Silos => silos.Where(HasTable);

    /// <summary>Whether a silo ticks the reminders of a grain.</summary>
    public bool Ticks(SiloAddress silo, GrainId grain) => silo.Equals(OwnerOf(grain)?.Address) && HasClass(grain.Type);

    /// <summary>Whether a silo may tick reminders that it did not tick before. It does not if only other silos with the table have
    /// joined.</summary>
    public bool MayGiveMoreTo(SiloAddress silo, ReminderOwners before) =>
        HasEarlier
        || before.HasEarlier
        || before.Active.Except(silos).Any()
        || silos.Except(before.Active).Any(joined => joined.Address.Equals(silo) || !HasTable(joined));

    /// <summary>The reminders that a silo ticks. Only rows are read by parts of the ring, and no silo of 0.5 runs beside rows.</summary>
    public ReminderSelection ShareOf(SiloAddress silo) =>
        new(grain => Ticks(silo, grain), type => Of(GrainType.Create(type)) is (var ring, true) ? ring.PartsOf(silo) : []);

    private (SiloRing Ring, bool HasClass) Of(GrainType type) =>
        _types.TryGetValue(type, out var found) ? found : _types[type] = Find(type);

    private (SiloRing Ring, bool HasClass) Find(GrainType type)
    {
        var able = Silos.ToList();
        var best = able.FindAll(silo => silo.CanHost(type));
        return (new(best.Count > 0 ? best : able, options), silos.Any(silo => silo.CanHost(type)));
    }

    private bool HasTable(RunningSilo silo) => silo.Find(serviceId, FeatureKinds.Reminders)?.IsOurs() == true;
}
