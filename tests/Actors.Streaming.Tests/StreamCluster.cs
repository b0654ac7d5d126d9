using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Configuration;
using Orleans.Providers.Streams.Common;
using Orleans.Runtime.Providers;
using Orleans.Storage;
using Orleans.Streams;

namespace Actors.Streaming.Tests;

/// <summary>Three silos and a client, with providers of one queue each.</summary>
public sealed class StreamCluster : IAsyncLifetime
{
    /// <summary>Providers that keep their events for an hour, and that keep none. Grouped ones deliver three batches at a time.</summary>
    public const string Kept = "kept",
        KeptGrouped = "kept-grouped",
        Brief = "brief",
        BriefGrouped = "brief-grouped";

    /// <summary>A provider that never gives up on an event, and has little memory and little room for subscriptions.</summary>
    public const string Patient = "patient";

    private static readonly string[] Providers = [Kept, KeptGrouped, Brief, BriefGrouped, Patient];

    private IHost _client = null!;

    public SiloCluster Silos { get; private set; } = null!;

    public IGrainFactory Grains => _client.Services.GetRequiredService<IGrainFactory>();

    public async ValueTask InitializeAsync()
    {
        Silos = await SiloCluster.StartAsync(silo: Configure);
        _client = await ConnectAsync();
    }

    public Task<IHost> ConnectAsync(Action<IClientBuilder>? configure = null) =>
        Silos.ConnectAsync(client =>
        {
            foreach (var provider in Providers)
                client.AddWriteOnceStreams(provider);
            configure?.Invoke(client);
        });

    /// <summary>A new stream, as the client sees it.</summary>
    public IAsyncStream<int> NewStream(string provider, string space = "explicit") =>
        StreamOf<int>(_client.Services, provider, StreamId.Create(space, $"{Guid.NewGuid():N}"));

    public static IAsyncStream<T> StreamOf<T>(IServiceProvider services, string provider, StreamId stream) =>
        services.GetRequiredKeyedService<IStreamProvider>(provider).GetStream<T>(stream);

    /// <summary>Sends the numbers below one, the first three as a batch.</summary>
    /// <returns>A subscriber that has them.</returns>
    public static async Task<Probe> FillAsync(IAsyncStream<int> stream, int count)
    {
        var probe = new Probe();
        await stream.SubscribeAsync((IAsyncObserver<int>)probe);
        await stream.OnNextBatchAsync([0, 1, 2]);
        for (var number = 3; number < count; number++)
            await stream.OnNextAsync(number);
        await probe.WaitForAsync(count - 1);
        return probe;
    }

    /// <summary>Waits until the stored progress of a provider has passed an event.</summary>
    public Task DeliveredAsync(string provider, StreamSequenceToken token) => Eventually.IsAsync($"{token} counts as delivered", async () =>
        {
            var factory = (StreamAdapterFactory)Silos.Services("n1").GetRequiredKeyedService<IQueueAdapterFactory>(provider);
            var queue = await factory.FindLogAsync(default);
            return (await QueueAgent.StoredProgressAsync(Silos.Registers("n1"), queue.Name)).Delivered > token.SequenceNumber;
        });

    /// <summary>Ends the agent of a provider, as Orleans does when a silo joins or leaves.</summary>
    public Task StopAgentAsync(string provider) => CommandAsync(provider, PersistentStreamProviderCommand.StopAgents);

    public Task StartAgentAsync(string provider) => CommandAsync(provider, PersistentStreamProviderCommand.StartAgents);

    public async ValueTask DisposeAsync()
    {
        await _client.StopAsync();
        _client.Dispose();
        await Silos.DisposeAsync();
    }

    private Task<object?[]> CommandAsync(string provider, PersistentStreamProviderCommand command) =>
        Grains.GetGrain<IManagementGrain>(0).SendControlCommandToProvider<PersistentStreamProvider>(provider, (int)command, null);

    private static void Configure(ISiloBuilder silo)
    {
        silo.AddWriteOnceGrainStorage(Patient, options => options.StateBytesMax = 4096)
            .AddWriteOnceStreams(Patient, options => (options.CacheBytes, options.DelayedAfter) = (1 << 20, TimeSpan.FromMilliseconds(1)))
            .Services.Configure<StreamPullingAgentOptions>(Patient, options => options.MaxEventDeliveryTime = TimeSpan.FromHours(1));
        foreach (var provider in Providers)
            silo.AddWriteOnceStreams(provider, options =>
                (options.Queues, options.Retention) = (1, TimeSpan.FromHours(provider is Kept or KeptGrouped ? 1 : 0))
            );
        silo.Services.AddKeyedSingleton<IMessageDeliveryBackoffProvider, ShortBackoff>(KeyedService.AnyKey);
        foreach (var provider in new[] { KeptGrouped, BriefGrouped })
            silo.Services.Configure<StreamPullingAgentOptions>(provider, options => options.BatchContainerBatchSize = 3);
        silo.Configure<SiloMessagingOptions>(options => options.ClientDropTimeout = TimeSpan.FromMilliseconds(300));
        silo.AddWriteOnceGrainStorage(FailingStorage.Behind);
        silo.Services.AddSingleton<IGrainStorage, FailingStorage>();
    }

    internal sealed class ShortBackoff : IMessageDeliveryBackoffProvider
    {
        public TimeSpan Next(int attempt) => TimeSpan.FromMilliseconds(20);
    }
}

/// <summary>The tests that share the silos.</summary>
[CollectionDefinition]
public sealed class OnStreamCluster : ICollectionFixture<StreamCluster>;
