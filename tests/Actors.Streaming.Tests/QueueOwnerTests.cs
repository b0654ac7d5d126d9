using System.Collections.Immutable;
using System.Net;
using Actors.Protocol.Declarations;
using Actors.Server.Declarations;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;
using Orleans.Metadata;
using Orleans.Streams;
using static Orleans.Runtime.Placement.IPlacementDirector;

namespace Actors.Streaming.Tests;

/// <summary>Queues belong to the silos that have their provider.</summary>
public sealed class QueueOwnerTests
{
    private const string Provider = "events";

    private static readonly QueueId[] Queues =
    [
        .. new HashRingBasedStreamQueueMapper(new() { TotalQueueCount = 64 }, Provider).GetAllQueues(),
    ];

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Silos_without_the_provider_get_no_queue_and_no_subscriber()
    {
        var configured = 0;
        await using var cluster = await SiloCluster.StartAsync(silo: silo =>
        {
            if (Interlocked.Increment(ref configured) is var number and < 3)
                silo.AddWriteOnceStreams(number == 1 ? Provider : "other");
        });
        var services = cluster.Nodes.Select(cluster.Services).Single(each => each.GetKeyedService<IStreamProvider>(Provider) is not null);
        var balancer = services.GetRequiredKeyedService<QueueBalancer>(Provider);
        var silos = cluster.Nodes.Select(node => cluster.Services(node).GetRequiredService<ILocalSiloDetails>().SiloAddress).ToList();
        await Eventually.IsAsync("the silo knows the others", () => Task.FromResult(silos.Count(balancer.Lacks) == 2));
        await Task.WhenAll(
            Enumerable
                .Range(0, 32)
                .Select(async number =>
                {
                    var key = $"{Guid.NewGuid():N}";
                    // Other callers have activated most of the subscribers, on all silos.
                    if (cluster.Nodes.Count > number % 4)
                    {
                        RequestContext.Set(PlacementHintKey, silos[number % 4]);
                        await cluster.Grains("n1").GetGrain<IProbeGrain>(key).WakeAsync();
                        RequestContext.Clear();
                    }
                    await StreamCluster.StreamOf<int>(services, Provider, StreamId.Create(ProbeGrain.Implicit, key)).OnNextAsync(1);
                    await Probe.Of(key).ExpectAsync(1);
                })
        );
    }

    /// <param name="silos">A word for each. P: it has the provider, S: for another service, I: with implicit subscriptions only, E: it
    /// has not told its declaration, D: it has a directory and a class in it, U: a directory that no class uses, C: a subscriber class,
    /// M: one with a mapper.</param>
    /// <param name="owners">The places of those that get queues.</param>
    [Theory]
    [InlineData("P P P", "0 1 2")]
    [InlineData("P - PS", "0")]
    [InlineData("PI P P", "1 2")]
    [InlineData("PI PI -", "0 1")]
    [InlineData("P PD PD", "1 2")]
    [InlineData("P PU PC", "0 1 2")]
    [InlineData("P PM M", "1")]
    [InlineData("PD PM P", "0 1")]
    [InlineData("PE E P", "0 2")]
    public void Queues_go_to_the_silos_that_can_deliver_them(string silos, string owners) =>
        Assert.Equal(owners, string.Join(' ', OwnersOf(silos).Distinct().Order()));

    private static IEnumerable<int?> OwnersOf(string silos)
    {
        var owners = new QueueOwners([.. silos.Split(' ').Select(Silo)], "shop", Provider, new ConsistentRingOptions());
        return Queues.Select(queue => owners.OwnerOf(queue)?.Endpoint.Port - 1);
    }

    private static RunningSilo Silo(string parts, int place)
    {
        var (grains, appender) = (new Dictionary<GrainType, Dictionary<string, string>>(), GrainType.Create(ProviderProperties.Appender));
        var (features, classes) = (new List<Feature>(), new Dictionary<string, string>());
        if (parts.Contains('P'))
        {
            new ProviderProperties(Provider).Populate(typeof(object), appender, grains[appender] = []);
            var kinds = parts.Contains('I') ? StreamPubSubType.ImplicitOnly : StreamPubSubType.ExplicitGrainBasedAndImplicit;
            features.Add(Feature.Of(FeatureKinds.Streams, Provider, (nameof(StreamPubSubOptions.PubSubType), kinds)));
        }
        if (parts.AsSpan().ContainsAny("DU"))
            features.Add(Feature.Of(FeatureKinds.Directory, "strong"));
        if (parts.Contains('D'))
            classes["account"] = "strong";
        if (parts.AsSpan().ContainsAny("CM"))
            grains[GrainType.Create("subscriber")] = new ImplicitStreamSubscriptionAttribute("space", parts.Contains('M') ? "own" : null)
                .GetBindings(null!, typeof(ProbeGrain), default)
                .Single()
                .ToDictionary(each => $"{WellKnownGrainTypeProperties.BindingPrefix}.1.{each.Key}", each => each.Value!);
        return new(
            $"{place}",
            SiloAddress.New(IPAddress.Loopback, 1 + place, 1),
            new(
                grains.ToImmutableDictionary(
                    each => each.Key,
                    each => new GrainProperties(each.Value.ToImmutableDictionary(StringComparer.Ordinal))
                ),
                ImmutableDictionary<GrainInterfaceType, GrainInterfaceProperties>.Empty
            ),
            parts.Contains('E') ? null : new("0.6", 11, parts.Contains('S') ? "other" : "shop", classes, features)
        );
    }
}
