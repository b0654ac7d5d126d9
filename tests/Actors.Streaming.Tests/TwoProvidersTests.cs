using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Providers;
using Orleans.Streams;

namespace Actors.Streaming.Tests;

/// <summary>Our streams, or the storage of their subscriptions, and another provider under the same name.</summary>
public sealed class TwoProvidersTests : IAsyncDisposable
{
    private const string Name = "twice";

    private readonly LocalSilo _silo = new();

    private IQueueAdapterFactory Adapter => _silo.Services.GetRequiredKeyedService<IQueueAdapterFactory>(Name);

    public ValueTask DisposeAsync() => _silo.DisposeAsync();

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData]
    [InlineData($"Streaming:{Name}=WriteOnce")]
    public async Task Streams_replace_events_and_subscriptions_in_memory(params string[] configured)
    {
        await _silo.StartAsync(
            silo => silo.AddMemoryGrainStorage("PubSubStore").AddMemoryStreams(Name).AddWriteOnceStreams(Name),
            configured
        );
        Assert.IsType<StreamAdapterFactory>(Adapter);
        await RequireDeliveryAsync();
        var subscriptions = await _silo
            .Services.GetRequiredService<IGrainStates>()
            .CountAsync(new() { Storage = "PubSubStore" }, TestContext.Current.CancellationToken);
        Assert.Equal(1, subscriptions.States);
        await _silo.RequireProviderProblemsAsync();
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Streams_replace_an_earlier_memory_storage_with_their_own_name()
    {
        await _silo.StartAsync(silo => silo.AddMemoryGrainStorage(Name).AddWriteOnceStreams(Name));
        await RequireDeliveryAsync();
        var subscriptions = await _silo
            .Services.GetRequiredService<IGrainStates>()
            .CountAsync(new() { Storage = Name }, TestContext.Current.CancellationToken);
        Assert.Equal(1, subscriptions.States);
        await _silo.RequireProviderProblemsAsync();
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_later_provider_delivers_and_is_a_problem()
    {
        await _silo.StartAsync(silo => LocalSilo.InDevelopment(silo).AddWriteOnceStreams(Name).AddMemoryStreams(Name));
        await RequireDeliveryAsync();
        await _silo.RequireProviderProblemsAsync($"provider-replaced: stream provider '{Name}'");
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData("PubSubStore")]
    [InlineData(Name)]
    public async Task Subscriptions_in_a_later_memory_storage_are_a_problem(string storage)
    {
        await _silo.StartAsync(silo => LocalSilo.InDevelopment(silo).AddWriteOnceStreams(Name).AddMemoryGrainStorage(storage));
        await _silo.RequireProviderProblemsAsync($"provider-replaced: grain storage '{storage}'");
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Outside_development_events_or_subscriptions_in_memory_fail_the_start()
    {
        await _silo.RequireRefusalAsync($"stream provider '{Name}'", silo => silo.AddWriteOnceStreams(Name).AddMemoryStreams(Name));
        foreach (var storage in (string[])["PubSubStore", Name])
            await _silo.RequireRefusalAsync($"grain storage '{storage}'", silo =>
                silo.AddWriteOnceStreams(Name).AddMemoryGrainStorage(storage)
            );
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Any_other_earlier_provider_stays_with_a_notice()
    {
        await _silo.StartAsync(silo =>
            silo.AddWriteOnceGrainStorage("PubSubStore")
                .AddPersistentStreams(
                    Name,
                    (services, name) => new Broker(MemoryAdapterFactory<DefaultMemoryMessageBodySerializer>.Create(services, name)),
                    _ => { }
                )
                .AddWriteOnceStreams(Name)
        );
        Assert.IsType<Broker>(Adapter);
        await _silo.RequireProviderProblemsAsync($"provider-unused: stream provider '{Name}'");
    }

    [Fact]
    public void A_client_replaces_memory_streams_too()
    {
        using var host = SiloHosts.Build(builder =>
            builder.UseOrleansClient(client => client.UseStaticClustering().AddMemoryStreams(Name).AddWriteOnceStreams(Name))
        );
        Assert.IsType<ClientAdapterFactory>(host.Services.GetRequiredKeyedService<IQueueAdapterFactory>(Name));
    }

    private async Task RequireDeliveryAsync()
    {
        var stream = _silo.Services.GetRequiredService<IClusterClient>().GetStreamProvider(Name).GetStream<int>(Name, "ada");
        var received = new TaskCompletionSource<int>(TaskCreationOptions.RunContinuationsAsynchronously);
        await stream.SubscribeAsync((number, _) => Task.FromResult(received.TrySetResult(number)));
        await stream.OnNextAsync(17);
        Assert.Equal(17, await received.Task);
    }

    private sealed class Broker(IQueueAdapterFactory queues) : IQueueAdapterFactory
    {
        public Task<IQueueAdapter> CreateAdapter() => queues.CreateAdapter(CancellationToken.None);

        public IQueueAdapterCache GetQueueAdapterCache() => queues.GetQueueAdapterCache();

        public IStreamQueueMapper GetStreamQueueMapper() => queues.GetStreamQueueMapper();

        public Task<IStreamFailureHandler> GetDeliveryFailureHandler(QueueId queueId) => queues.GetDeliveryFailureHandler(queueId);
    }
}
