using System.Collections.Concurrent;
using Actors.Protocol.Declarations;
using Actors.Server.Declarations;
using Actors.Server.Sharing;
using Orleans.Configuration;

namespace Actors.Server.Reminders;

/// <summary>
/// Says which silo ticks the reminders of a grain: the next one on the ring that has the table and the grain's class. Without the class, a
/// silo may lack the grain's directory or placement, so it ticks only if no other can.
/// </summary>
/// <param name="silos">The active silos.</param>
/// <param name="serviceId">Names the table.</param>
/// <param name="options">Those of Orleans' ring.</param>
internal sealed class ReminderOwners(IReadOnlyList<RunningSilo> silos, string serviceId, ConsistentRingOptions options)
{
    private readonly ConcurrentDictionary<GrainType, (SiloRing Ring, bool HasClass)> _types = new();

    private IReadOnlyList<RunningSilo> Active => silos;

    /// <summary>Null if no silo can tick them.</summary>
    public RunningSilo? OwnerOf(GrainId grain) => Of(grain.Type).Ring.OwnerOf(grain.GetUniformHashCode());

    /// <summary>Whether any silo has the class. Otherwise a tick can only fail.</summary>
    public bool HasClass(GrainType type) => Of(type).HasClass;

    /// <summary>The silos that have the table.</summary>
    public IEnumerable<RunningSilo> Silos => silos.Where(HasTable);

    /// <summary>Whether a silo ticks the reminders of a grain.</summary>
    public bool Ticks(SiloAddress silo, GrainId grain) => silo.Equals(OwnerOf(grain)?.Address) && HasClass(grain.Type);

    /// <summary>Whether a silo may tick reminders that it did not tick before. It does not if only other silos with the table have
    /// joined.</summary>
    public bool MayGiveMoreTo(SiloAddress silo, ReminderOwners before) =>
        before.Active.Except(silos).Any() || silos.Except(before.Active).Any(joined => joined.Address.Equals(silo) || !HasTable(joined));

    /// <summary>The reminders that a silo ticks.</summary>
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
