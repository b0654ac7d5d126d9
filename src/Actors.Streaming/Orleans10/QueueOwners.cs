using Actors.Protocol.Declarations;
using Actors.Server.Declarations;
using Actors.Server.Sharing;
using Orleans.Configuration;
using Orleans.Streams;

namespace Actors.Streaming.Orleans10;

/// <summary>
/// Says which silo delivers a queue: the next one on the ring that has the provider for the same service. A silo is passed over if another
/// one reaches more subscribers. A silo whose declaration is missing keeps its part, because it delivers those queues anyway.
/// </summary>
internal sealed class QueueOwners
{
    private readonly SiloRing _ring;

    public QueueOwners(IReadOnlyList<RunningSilo> silos, string serviceId, string provider, ConsistentRingOptions options)
    {
        var peers = silos.Where(silo => silo.Find(serviceId, FeatureKinds.Streams, provider) is not null).ToList();
        var used = peers.SelectMany(static silo => silo.Declaration!.Classes.Values).ToHashSet();
        var reaches = peers.ConvertAll(silo => ReachOf(silo, provider, used).ToHashSet());
        var silent = silos.Where(silo => silo.Declaration is null && ProviderProperties.Has(silo, provider));
        _ring = new(peers.Where((_, place) => !reaches.Exists(reaches[place].IsProperSubsetOf)).Concat(silent), options);
    }

    /// <summary>Null if no silo can take it.</summary>
    public SiloAddress? OwnerOf(QueueId queue) => _ring.OwnerOf(queue.GetUniformHashCode())?.Address;

    /// <summary>What a silo must have itself to find and call subscribers. Their classes are no part of it, unless they bring code that
    /// finds their grains.</summary>
    private static IEnumerable<(string Kind, string Name)> ReachOf(RunningSilo silo, string provider, HashSet<string> directories)
    {
        var kinds = silo.Declaration!.Find(FeatureKinds.Streams, provider)!.ValueOf(nameof(StreamPubSubOptions.PubSubType));
        if (kinds != nameof(StreamPubSubType.ImplicitOnly))
            yield return ("subscriptions", "explicit");
        if (kinds != nameof(StreamPubSubType.ExplicitGrainBasedOnly))
            yield return ("subscriptions", "implicit");
        foreach (var directory in directories.Where(name => silo.Declaration.Find(FeatureKinds.Directory, name) is not null))
            yield return ("directory", directory);
        foreach (var (type, _) in silo.Manifest!.Grains.Where(static grain => SubscriberClasses.BringsCode(grain.Value)))
            yield return ("class", type.ToString()!);
    }
}
