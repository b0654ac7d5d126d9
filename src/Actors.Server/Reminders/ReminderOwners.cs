using System.Collections.Concurrent;
using Actors.Protocol.Declarations;
using Actors.Protocol.Reminders;
using Actors.Server.Declarations;
using Actors.Server.Sharing;
using Orleans.Configuration;
using Orleans.Metadata;

namespace Actors.Server.Reminders;

/// <summary>
/// Says which silo ticks the reminders of a grain: the next one on the ring that has the table and the grain's class. Without the class, a
/// silo may lack the grain's directory or placement, so it ticks only if no other can. A silo that has not told what it is may have both.
/// So two silos that know the same members never take the same grain.
/// </summary>
/// <param name="silos">The active silos.</param>
/// <param name="serviceId">Names the table.</param>
/// <param name="options">Those of Orleans' ring.</param>
internal sealed class ReminderOwners(IReadOnlyList<RunningSilo> silos, string serviceId, ConsistentRingOptions options)
{
    private static readonly string Remindable = typeof(IRemindable).FullName!;

    private readonly ConcurrentDictionary<GrainType, (SiloRing Ring, bool HasClass)> _types = new();

    public IReadOnlyList<RunningSilo> Active => silos;

    /// <summary>The silos that have the table.</summary>
    public IEnumerable<RunningSilo> Silos => silos.Where(HasTable);

    /// <summary>The classes that can get ticks.</summary>
    public IEnumerable<string> Classes =>
        silos
            .SelectMany(silo => silo.Manifest?.Grains ?? [])
            .Where(type => type.Value.Properties.Any(IsRemindable))
            .Select(type => $"{type.Key}")
            .Distinct();

    /// <summary>Null if no silo can tick them.</summary>
    public RunningSilo? OwnerOf(GrainId grain) => Of(grain.Type).Ring.OwnerOf(grain.GetUniformHashCode());

    /// <summary>The parts of the ring on which a silo ticks a class. Without any silo that has the class, a tick could only fail.</summary>
    public IEnumerable<RingPart> ShareOf(SiloAddress silo, string type) =>
        Of(GrainType.Create(type)) is (var ring, true) ? ring.PartsOf(silo) : [];

    private static bool IsRemindable(KeyValuePair<string, string> property) =>
        property.Value == Remindable
        && property.Key.StartsWith(WellKnownGrainTypeProperties.ImplementedInterfacePrefix, StringComparison.Ordinal);

    private (SiloRing Ring, bool HasClass) Of(GrainType type) =>
        _types.TryGetValue(type, out var found) ? found : _types[type] = Find(type);

    private (SiloRing Ring, bool HasClass) Find(GrainType type)
    {
        List<RunningSilo> best = [.. silos.Where(silo => !silo.HasAnswered || (HasTable(silo) && silo.CanHost(type)))];
        return (new(best.Count > 0 ? best : Silos, options), silos.Any(silo => silo.HasAnswered && silo.CanHost(type)));
    }

    private bool HasTable(RunningSilo silo) => silo.Find(serviceId, FeatureKinds.Reminders)?.IsOurs() == true;
}
