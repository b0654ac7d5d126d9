using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;
using Orleans.Metadata;

namespace Actors.Streaming.Tests;

/// <summary>Silos with other settings or classes cost no stream an event.</summary>
public sealed class UnequalSilosTests
{
    private const string Provider = "events";

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_short_retention_trims_nothing_and_another_application_is_a_harmless_gateway()
    {
        await using var cluster = SiloCluster.Prepare();
        await Task.WhenAll(
            cluster.StartWithAsync("n1", silo => Without<Numbered>(silo, TimeSpan.FromHours(1))),
            cluster.StartWithAsync("n2", silo => Without<Numbered>(silo)),
            cluster.StartWithAsync("n3", silo =>
                silo.AddWriteOnceStreams("other").Services.AddSingleton<IGrainPropertiesProvider, OwnPredicate>()
            )
        );
        var n1 = cluster.Services("n1").GetRequiredService<SubscriberClasses>();
        await Eventually.IsAsync("n1 knows of the predicate", () =>
            Task.FromResult(Record.Exception(() => n1.RequirePredicates("other")) is TypeLoadException)
        );
        var gateway = cluster.Services("n3").GetRequiredService<ILocalSiloDetails>().GatewayAddress.Endpoint;
        using var client = await cluster.ConnectAsync(client => client.AddWriteOnceStreams(Provider).UseStaticClustering(gateway));
        var queues = StreamAdapterFactory.Of(cluster.Services("n1"), Provider);
        await Task.WhenAll(
            NewKeys()
                .Select(async key =>
                {
                    await SendAsync(client.Services, key, 1);
                    await Probe.Of(key).ExpectAsync(1);
                    var (queue, position) = (await queues.FindLogAsync(StreamOf(key)), Probe.Of(key).TokenOf(1).SequenceNumber);
                    await Eventually.IsAsync("the event counts as delivered", async () => (await ProgressAsync()).Delivered > position);
                    Assert.InRange((await ProgressAsync()).Kept, 0, position);

                    Task<QueueProgress> ProgressAsync() => QueueAgent.StoredProgressAsync(cluster.Registers("n1"), queue.Name);
                })
        );
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Events_pass_a_silo_of_another_service_and_wait_for_the_only_one_with_their_class()
    {
        await using var cluster = SiloCluster.Prepare();
        await Task.WhenAll(
            cluster.StartWithAsync("n1", silo => Without<ProbeGrain>(silo)),
            cluster.StartWithAsync("n2", silo => Without<ProbeGrain>(silo).Configure<ClusterOptions>(o => o.ServiceId = "other")),
            cluster.StartWithAsync("n3", silo => silo.AddWriteOnceStreams(Provider))
        );
        var n1 = cluster.Services("n1");
        var silos = n1.GetRequiredService<IClusterManifestProvider>();
        await Eventually.IsAsync("n1 knows the classes", () => Task.FromResult(silos.Current.Silos.Count == 3));
        var (before, meanwhile) = (NewKeys(), NewKeys());
        await Task.WhenAll(before.Select(key => SendAsync(n1, key, 1)));
        await Task.WhenAll(before.Select(key => Probe.Of(key).ExpectAsync(1)));

        await cluster.StopAsync("n3");
        await Eventually.IsAsync("n1 has all queues, and no class", () =>
            Task.FromResult(
                silos.Current.Silos.Count == 2 && StreamAdapterFactory.Of(n1, Provider).Queues.All(queue => queue.Here is not null)
            )
        );
        await Task.WhenAll([.. before.Select(key => SendAsync(n1, key, 2)), .. meanwhile.Select(key => SendAsync(n1, key, 2))]);
        await cluster.StartWithAsync("n3", silo => silo.AddWriteOnceStreams(Provider));
        await Task.WhenAll([
            .. before.Select(key => Probe.Of(key).ExpectAsync(1, 2)),
            .. meanwhile.Select(key => Probe.Of(key).ExpectAsync(2)),
        ]);
    }

    private static ISiloBuilder Without<TClass>(ISiloBuilder silo, TimeSpan retention = default) =>
        silo.AddWriteOnceStreams(Provider, o => o.Retention = retention)
            .ConfigureServices(services => services.PostConfigure<GrainTypeOptions>(o => o.Classes.Remove(typeof(TClass))));

    private static List<string> NewKeys() => [.. Enumerable.Range(0, 24).Select(_ => $"{Guid.NewGuid():N}")];

    private static StreamId StreamOf(string key) => StreamId.Create(ProbeGrain.Implicit, key);

    private static Task SendAsync(IServiceProvider from, string key, int number) =>
        StreamCluster.StreamOf<int>(from, Provider, StreamOf(key)).OnNextAsync(number);

    /// <summary>As if the class were in an assembly that only this silo has.</summary>
    private sealed class OwnPredicate : IGrainPropertiesProvider
    {
        public void Populate(Type grainClass, GrainType grainType, Dictionary<string, string> properties)
        {
            if (grainClass == typeof(Numbered))
                properties[properties.Keys.Single(key => key.EndsWith(".pattern", StringComparison.Ordinal))] =
                    "ctor:Other.Predicate,Other";
        }
    }
}
