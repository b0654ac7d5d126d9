using System.Globalization;
using Actors.Protocol.Declarations;
using Actors.Server.Declarations;
using Actors.Server.Grains;
using Actors.Server.Sharing;

namespace Actors.Scheduling;

/// <summary>What follows for a schedule from the silos that have it.</summary>
/// <param name="silos">The active silos.</param>
/// <param name="serviceId">The service of the schedule.</param>
/// <param name="own">Its options on this silo.</param>
internal sealed class ScheduleSilos(SiloView silos, string serviceId, string name, ScheduleOptions own)
{
    private static readonly GrainType OfNodes = GrainType.Create(WriteOnceGrain.TypeName);

    private readonly Feature _own = own.ToFeature(name);

    /// <summary>Whether the silos with the schedule report what is due, guests included, by the <see cref="NodeTime"/>. They do once a
    /// node lacks it.</summary>
    public bool CountsHolders => silos.Silos.Any(silo => silo.CanHost(OfNodes) && silo.Declaration is not null && FeatureOf(silo) is null);

    /// <summary>The names of the silos whose reports count then; none if this silo is not among them. Of guests with one name, the first
    /// counts.</summary>
    /// <param name="self">This silo.</param>
    /// <param name="isInForce">Whether its calendar counts. Then those with another one are left out: they report nothing for it.</param>
    /// <returns>The names, and whether the report of any one suffices.</returns>
    public (IReadOnlyList<string> Names, bool OneSuffices) HoldersFor(SiloAddress self, bool isInForce)
    {
        var holders = silos.Silos.Where(silo => FeatureOf(silo) is not null).DistinctBy(static silo => silo.Name).ToList();
        if (!silos.IsComplete || !holders.Exists(silo => silo.Address.Equals(self)))
            return ([], false);
        if (isInForce)
            holders.RemoveAll(silo => !IsAlike(silo, nameof(own.Expression), nameof(own.TimeZone)));
        // They have one time and would all report the same, so no majority is needed, which guests that hang could block.
        var oneSuffices = isInForce && holders.TrueForAll(silo => IsAlike(silo, nameof(own.Missed), nameof(own.MayOverlap)));
        return ([.. holders.Select(static silo => silo.Name)], oneSuffices);
    }

    /// <summary>The options of an attempt. One silo's must not use up an occurrence that the others would finish, or let it run beside
    /// another one.</summary>
    public ScheduleOptions ForAttempts()
    {
        var all = silos.FeaturesOf(serviceId, FeatureKinds.Schedule, name).Append(_own).ToList();
        var limits = all.ConvertAll(static each => each.TimeOf(nameof(own.TimeLimit)));
        return new()
        {
            MayOverlap = all.TrueForAll(static each => each.ValueOf(nameof(own.MayOverlap)) == bool.TrueString),
            Attempts = all.Max(static each => int.Parse(each.ValueOf(nameof(own.Attempts)) ?? "1", CultureInfo.InvariantCulture)),
            TimeLimit = limits.Contains(null) ? null : limits.Max(),
            RetryDelay = own.RetryDelay,
            Lease = own.Lease,
        };
    }

    private Feature? FeatureOf(RunningSilo silo) => silo.Find(serviceId, FeatureKinds.Schedule, name);

    private bool IsAlike(RunningSilo other, params string[] settings) =>
        Array.TrueForAll(settings, setting => FeatureOf(other)!.ValueOf(setting) == _own.ValueOf(setting));
}
