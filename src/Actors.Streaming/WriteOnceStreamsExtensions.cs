using Actors;
using Actors.ClusterClient.Orleans10;
using Actors.Infrastructure;
using Actors.Server.Declarations;
using Actors.Server.Node.Start;
using Actors.Server.Sharing;
using Actors.Server.Streaming;
using Actors.Streaming;
using Actors.Streaming.Failures;
using Actors.Streaming.Orleans10;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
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
    /// <c>PubSubStore</c>.</remarks>
    /// <param name="builder">The silo.</param>
    /// <param name="name">The name of the provider.</param>
    /// <param name="configure">Changes the defaults. A second call adds its options to those of the first.</param>
    /// <returns>The same builder.</returns>
    public static ISiloBuilder AddWriteOnceStreams(this ISiloBuilder builder, string name, Action<WriteOnceStreamOptions>? configure = null)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        if (configure is not null)
            builder.Services.Configure(name, configure);
        if (builder.Services.HasKeyed<IQueueAdapterFactory>(name))
            return builder;
        if (!builder.Services.HasKeyed<IGrainStorage>(name))
            builder.AddWriteOnceGrainStorage(ProviderConstants.DEFAULT_PUBSUB_PROVIDER_NAME);
        builder.Services.TryAddEnumerable(ServiceDescriptor.Singleton<IConfigurationValidator, RegistersValidator>());
        builder.Services.AddSingleton<IConfigurationValidator>(services =>
            ActivatorUtilities.CreateInstance<WriteOnceStreamOptionsValidator>(services, name)
        );
        builder.Services.AddSingleton<ILifecycleParticipant<ISiloLifecycle>>(services => new QueuesCheck(services, name));
        builder.Services.AddKeyedSingleton<IStreamFailures>(name, static (services, name) => FailuresOf(services, name));
        builder.Services.AddSingleton<IFailedDeliveries>(services => FailuresOf(services, name));
        builder.Services.AddSingleton<IProblemSource>(services => new StreamProblems(StreamAdapterFactory.Of(services, name), services));
        builder.Services.AddSingleton<ILifecycleParticipant<ISiloLifecycle>>(services => new LagGauge(services, name));
        builder.Services.TryAddEnumerable(ServiceDescriptor.Singleton<IOutgoingGrainCallFilter, AgentCalls>());
        OrleansCheck.Add(builder.Services, Reliances.OfStreams);
        builder.Services.Declare(services => [StreamFeature.Of(services, name)]);
        AddBalancer(builder.Services, name);
        // The queue itself waits for events. The agent's timer only delays what comes between two waits.
        builder.Services.Configure<StreamPullingAgentOptions>(name, static options =>
            options.GetQueueMsgsTimerPeriod = TimeSpan.FromMilliseconds(10)
        );
        return builder.AddPersistentStreams(name, static (services, name) => new StreamAdapterFactory(services, name), static _ => { });
    }

    /// <summary>Adds a stream provider of the silos to an Orleans client, under the same name. The client stays connected to all
    /// gateways. If the silos remove its subscriptions while they cannot reach it, it subscribes again.</summary>
    /// <param name="builder">The client.</param>
    /// <param name="name">The name of the provider.</param>
    /// <returns>The same builder.</returns>
    public static IClientBuilder AddWriteOnceStreams(this IClientBuilder builder, string name)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        if (builder.Services.HasKeyed<IQueueAdapterFactory>(name))
            return builder;
        builder.StayConnected();
        OrleansCheck.Add(builder.Services, Reliances.OfStreamClient);
        builder.Services.AddSingleton<ILifecycleParticipant<IClusterClientLifecycle>>(services =>
            services.GetRequiredKeyedService<Resubscriber>(name)
        );
        builder.Services.AddSingleton<IClusterConnectionStatusObserver>(services => services.GetRequiredKeyedService<Resubscriber>(name));
        builder.Services.AddKeyedSingleton(name, static (services, name) => new Resubscriber((string)name!, services));
        return builder.AddPersistentStreams(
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
    }

    private static void AddBalancer(IServiceCollection services, string name)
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
        services.TryAddKeyedSingleton(name, QueueBalancer.For);
    }

    private static FailureLog FailuresOf(IServiceProvider services, object? provider) =>
        StreamAdapterFactory.Of(services, provider).Failures;

    private static bool HasKeyed<T>(this IServiceCollection services, string name) =>
        services.Any(service => service.ServiceType == typeof(T) && name.Equals(service.ServiceKey));
}
