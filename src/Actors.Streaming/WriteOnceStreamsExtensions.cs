using Actors;
using Actors.ClusterClient.Orleans10;
using Actors.Infrastructure;
using Actors.Providers;
using Actors.Server.Declarations;
using Actors.Server.Node.Start;
using Actors.Server.Sharing;
using Actors.Server.Streaming;
using Actors.Streaming;
using Actors.Streaming.Failures;
using Actors.Streaming.Orleans10;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Metadata;
using Orleans.Providers;
using Orleans.Serialization;
using Orleans.Storage;
using Orleans.Streams;

namespace Orleans.Hosting;

/// <summary>Persistent streams whose events the silos keep.</summary>
public static class WriteOnceStreamsExtensions
{
    private static readonly ProviderKind Kind = new(
        "stream provider",
        typeof(IQueueAdapterFactory),
        nameof(AddWriteOnceStreams),
        "Events do not move. To change to WriteOnce, let the other provider deliver its events, and then remove that provider.",
        static type => type.IsGenericType && type.GetGenericTypeDefinition() == typeof(MemoryAdapterFactory<>)
    );

    /// <summary>
    /// Adds a stream provider whose events the silos themselves keep, without a queue or a database beside them. An event is on the disks
    /// of a majority when <c>OnNextAsync</c> returns. Each subscription gets it at least once, in the order of its stream, whatever silo
    /// dies. Needs <c>UseWriteOnce</c> in the same silo.
    /// <code>
    /// silo.UseWriteOnce(...).AddWriteOnceStreams("events");
    /// await this.GetStreamProvider("events").GetStream&lt;OrderPlaced&gt;("orders", id).OnNextAsync(placed);
    /// </code>
    /// </summary>
    /// <remarks>Subscriptions are stored in the registers too, unless the application has a grain storage named
    /// <c>PubSubStore</c>, or one with the provider's name. The call replaces an earlier memory storage that would keep the subscriptions,
    /// and earlier memory streams of its own name.</remarks>
    /// <param name="builder">The silo.</param>
    /// <param name="name">The name of the provider.</param>
    /// <param name="configure">Changes the defaults. A second call adds its options to those of the first.</param>
    /// <returns>The same builder.</returns>
    public static ISiloBuilder AddWriteOnceStreams(this ISiloBuilder builder, string name, Action<WriteOnceStreamOptions>? configure = null)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        if (configure is not null)
            builder.Services.Configure(name, configure);
        if (!ProviderClaim.Make(builder.Services, Kind, name, Demand.Ours, claim => Register(builder, name, claim)).IsMet)
            return builder;
        // Orleans keeps the subscriptions in the storage with the provider's name, if there is one.
        ProviderClaim.Watch(builder.Services, GrainStorageSiloBuilderExtensions.Kind, name, Demand.Durable);
        var hasStorage = builder.Services.Any(service => service.ServiceType == typeof(IGrainStorage) && name.Equals(service.ServiceKey));
        builder.ClaimGrainStorage(hasStorage ? name : ProviderConstants.DEFAULT_PUBSUB_PROVIDER_NAME, Demand.Durable);
        return builder;
    }

    /// <summary>Adds a stream provider of the silos to an Orleans client, under the same name. The client stays connected to all
    /// gateways. If the silos remove its subscriptions while they cannot reach it, it subscribes again.</summary>
    /// <param name="builder">The client.</param>
    /// <param name="name">The name of the provider.</param>
    /// <returns>The same builder.</returns>
    public static IClientBuilder AddWriteOnceStreams(this IClientBuilder builder, string name)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        ProviderClaim.Make(builder.Services, Kind, name, Demand.Ours, _ => Register(builder, name));
        return builder;
    }

    /// <summary>If a later provider takes the name, the parts that need our queues do nothing.</summary>
    private static void Register(ISiloBuilder builder, string name, ProviderClaim claim)
    {
        builder.Services.TryAddEnumerable(ServiceDescriptor.Singleton<IConfigurationValidator, RegistersValidator>());
        builder.Services.AddSingleton<IConfigurationValidator>(services =>
            ActivatorUtilities.CreateInstance<WriteOnceStreamOptionsValidator>(services, name)
        );
        builder.Services.AddSingleton<ILifecycleParticipant<ISiloLifecycle>>(services =>
            claim.IsMet ? new QueuesCheck(services, name) : new IdleParticipant<ISiloLifecycle>()
        );
        builder.Services.AddKeyedSingleton<IStreamFailures>(name, static (services, name) => FailuresOf(services, name));
        builder.Services.AddKeyedSingleton<IFailedDeliveries>(name, static (services, name) => FailuresOf(services, name));
        builder.Services.AddSingleton<IStreamErasure>(services => new StreamErasure(
            claim.IsMet ? StreamAdapterFactory.Of(services, name) : null,
            services.GetRequiredService<ILogger<StreamErasure>>()
        ));
        builder.Services.AddSingleton<IProblemSource>(services =>
            claim.IsMet ? new StreamProblems(StreamAdapterFactory.Of(services, name), services) : new NoProblems()
        );
        builder.Services.AddSingleton<ILifecycleParticipant<ISiloLifecycle>>(services =>
            claim.IsMet ? new LagGauge(services, name) : new IdleParticipant<ISiloLifecycle>()
        );
        builder.Services.TryAddEnumerable(ServiceDescriptor.Singleton<IOutgoingGrainCallFilter, AgentCalls>());
        builder.Services.TryAddEnumerable(ServiceDescriptor.Singleton<IOutgoingGrainCallFilter, ListCalls>());
        builder.Services.TryAddEnumerable(ServiceDescriptor.Singleton<IIncomingGrainCallFilter, ListCalls>());
        AcceptedEvents.Add(builder.Services);
        OrleansCheck.Add(builder.Services, Reliances.OfStreams);
        builder.Services.Declare(services => claim.IsMet ? [StreamFeature.Of(services, name)] : []);
        AddBalancer(builder.Services, name, claim);
        // The queue itself waits for events. The agent's timer only delays what comes between two waits.
        builder.Services.Configure<StreamPullingAgentOptions>(name, static options =>
            options.GetQueueMsgsTimerPeriod = TimeSpan.FromMilliseconds(10)
        );
        builder.AddPersistentStreams(name, static (services, name) => new StreamAdapterFactory(services, name), static _ => { });
        ProviderLifecycle.StartOnce<ISiloLifecycle>(builder.Services, name);
    }

    private static void Register(IClientBuilder builder, string name)
    {
        builder.StayConnected();
        AcceptedEvents.Add(builder.Services);
        OrleansCheck.Add(builder.Services, Reliances.OfStreamClient);
        builder.Services.AddSingleton<ILifecycleParticipant<IClusterClientLifecycle>>(services =>
            services.GetRequiredKeyedService<Resubscriber>(name)
        );
        builder.Services.AddSingleton<IClusterConnectionStatusObserver>(services => services.GetRequiredKeyedService<Resubscriber>(name));
        builder.Services.AddKeyedSingleton(name, static (services, name) => new Resubscriber((string)name!, services));
        builder.AddPersistentStreams(
            name,
            static (services, name) =>
                new ClientAdapterFactory(
                    name,
                    services.GetRequiredService<IOptions<ClusterOptions>>().Value.ServiceId,
                    services.GetRequiredService<IGrainFactory>(),
                    services.GetRequiredService<Serializer>(),
                    services.OwnClock()
                ),
            static _ => { }
        );
        ProviderLifecycle.StartOnce<IClusterClientLifecycle>(builder.Services, name);
    }

    private static void AddBalancer(IServiceCollection services, string name, ProviderClaim claim)
    {
        services.TryAddSingleton<KnownSilos>();
        services.TryAddSingleton<SubscriberClasses>();
        services.TryAddEnumerable(
            ServiceDescriptor.Singleton<ILifecycleParticipant<ISiloLifecycle>, SubscriberClasses>(static all =>
                all.GetRequiredService<SubscriberClasses>()
            )
        );
        // Before Orleans' own, which throws.
        if (!services.Any(static service => !service.IsKeyedService && service.ImplementationType == typeof(AbsentPredicates)))
            services.Insert(0, ServiceDescriptor.Singleton<IStreamNamespacePredicateProvider, AbsentPredicates>());
        services.AddSingleton<IGrainPropertiesProvider>(new ProviderProperties(name));
        services.AddKeyedSingleton(name, (all, _) => ActivatorUtilities.CreateInstance<QueueBalancer>(all, name));
        services.TryAddKeyedSingleton(name, (all, _) =>
            claim.IsMet ? QueueBalancer.For(all, name) : all.GetRequiredService<IStreamQueueBalancer>()
        );
    }

    private static FailureLog FailuresOf(IServiceProvider services, object? provider) =>
        StreamAdapterFactory.Of(services, provider).Failures;

    private sealed class NoProblems : IProblemSource
    {
        public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken) =>
            Task.FromResult<IReadOnlyList<Finding>>([]);
    }
}
