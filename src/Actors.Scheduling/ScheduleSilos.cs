using System.Globalization;
using Actors.Protocol.Declarations;
using Actors.Server.Declarations;
using Actors.Server.Grains;
using Actors.Server.Sharing;

namespace Actors.Scheduling;

/// <summary>What follows for a schedule from the silos that have it.</summary>
/// <param name="silos">The active silos.</param>
/// <param name="serviceId">The service of the schedule.</param>
/// <param name="name">Its name.</param>
/// <param name="own">Its options on this silo.</param>
internal sealed class ScheduleSilos(SiloView silos, string serviceId, string name, ScheduleOptions own)
{
    private static readonly GrainType OfNodes = GrainType.Create(WriteOnceGrain.TypeName);

    /// <summary>Whether the clocks of the silos with the schedule count, guests included, instead of those of all nodes. They do once a
    /// node lacks it. A node of 0.5 knows only the clocks of all nodes.</summary>
    public bool CountsHolders =>
        silos.Silos.Where(static silo => silo.CanHost(OfNodes)).ToList() is var nodes
        && nodes.TrueForAll(static node => node.Declaration is not null)
        && nodes.Exists(node => FeatureOf(node) is null);

    /// <summary>The names of the silos whose clocks count then; none if this silo is not among them. Of guests with one name, the first
    /// counts.</summary>
    /// <param name="self">This silo.</param>
    /// <param name="onlyAlike">Whether to leave out those with another calendar. They report nothing for this one.</param>
    public IReadOnlyList<string> HoldersFor(SiloAddress self, bool onlyAlike)
    {
        var holders = silos.Silos.Where(silo => FeatureOf(silo) is not null).DistinctBy(static silo => silo.Name).ToList();
        return silos.IsComplete && holders.Exists(silo => silo.Address.Equals(self))
            ? [.. holders.Where(silo => !onlyAlike || IsAlike(FeatureOf(silo)!)).Select(static silo => silo.Name)]
            : [];
    }

    /// <summary>The options of an attempt. One silo's must not use up an occurrence that the others would finish, or let it run beside
    /// another one.</summary>
    public ScheduleOptions ForAttempts()
    {
        var all = silos.FeaturesOf(serviceId, FeatureKinds.Schedule, name).Append(own.ToFeature(name)).ToList();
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

    private bool IsAlike(Feature other) =>
        other.ValueOf(nameof(own.Expression)) == own.Expression && other.ValueOf(nameof(own.TimeZone)) == own.TimeZone;
}
