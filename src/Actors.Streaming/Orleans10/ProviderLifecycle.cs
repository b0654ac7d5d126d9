using Microsoft.Extensions.DependencyInjection;
using Orleans.Streams;

namespace Actors.Streaming.Orleans10;

/// <summary>Each <c>AddPersistentStreams</c> starts the last provider of its name, so two calls would start one provider twice.</summary>
internal static class ProviderLifecycle
{
    /// <summary>Has the call that was just made leave the start to any other call with that name, earlier or later.</summary>
    public static void StartOnce<TLifecycle>(IServiceCollection services, string name)
        where TLifecycle : ILifecycleObservable
    {
        var start = services.Last(static service => service.ServiceType == typeof(ILifecycleParticipant<TLifecycle>));
        services[services.IndexOf(start)] = ServiceDescriptor.Singleton(start.ServiceType, all =>
            services.Count(service => service.ServiceType == typeof(IStreamProvider) && name.Equals(service.ServiceKey)) > 1
                ? new IdleParticipant<TLifecycle>()
                : start.ImplementationFactory!(all)
        );
    }
}

/// <summary>Stands in for a part that must not start.</summary>
internal sealed class IdleParticipant<TLifecycle> : ILifecycleParticipant<TLifecycle>
    where TLifecycle : ILifecycleObservable
{
    public void Participate(TLifecycle lifecycle) { }
}
