using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;
using Orleans.Streams;
using static Orleans.Runtime.Placement.IPlacementDirector;

namespace Actors.Streaming.Tests;

/// <summary>Queues belong to the silos that have their provider.</summary>
public sealed class QueueOwnerTests
{
    private const string Provider = "events";

    private static readonly SiloAddress[] Silos = [.. Enumerable.Range(1, 3).Select(port => SiloAddress.New(IPAddress.Loopback, port, 1))];

    [Fact(Timeout = 600_000)]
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

    /// <summary>A silo of 0.4 takes the queues in its part of the ring, whatever the others do, and no others.</summary>
    [Fact]
    public void Beside_silos_of_the_last_release_each_queue_has_one_owner()
    {
        var queues = new HashRingBasedStreamQueueMapper(new() { TotalQueueCount = 64 }, Provider).GetAllQueues().ToList();
        foreach (var queue in queues)
            Assert.Equal(
                OwnerOf(queue, SiloPart.Ring, SiloPart.Ring, SiloPart.Ring) == Silos[0] ? Silos[0] : Silos[1],
                OwnerOf(queue, SiloPart.Ring, SiloPart.Any, SiloPart.None)
            );
        Assert.Equal(3, queues.Select(queue => OwnerOf(queue, SiloPart.Ring, SiloPart.Any, SiloPart.Any)).Distinct().Count());
    }

    private static SiloAddress? OwnerOf(QueueId queue, params SiloPart?[] parts) =>
        QueueBalancer.OwnerOf(queue, Silos.Zip(parts).ToDictionary(), new ConsistentRingOptions());
}
