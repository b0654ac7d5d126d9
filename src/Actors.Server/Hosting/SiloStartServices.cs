using Actors.ClusterClient.Orleans10;
using Actors.Server.Calls;
using Actors.Server.GrainState;
using Actors.Server.Handover;
using Actors.Server.Membership;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Actors.Server.Hosting;

/// <summary>Gives a silo one <see cref="SiloStart"/>, whether it has the clustering, the registers, or both in any order.</summary>
internal static class SiloStartServices
{
    /// <param name="membership">Finds the membership that the start runs; null if the caller adds none.</param>
    public static void AddSiloStart(this IServiceCollection services, Func<IServiceProvider, ISiloMembership>? membership = null)
    {
        var start = ServiceDescriptor.Singleton(silo => new SiloStart(membership?.Invoke(silo), silo));
        if (membership is null)
            services.TryAdd(start);
        else
        {
            services.Replace(start);
            // Through the start, which closes the store that Orleans opens when it asks for the silo's address.
            services.AddSingleton(silo => silo.GetRequiredService<SiloStart>().Membership!);
        }
        services.TryAddEnumerable(ServiceDescriptor.Singleton<ILifecycleParticipant<ISiloLifecycle>, Participant>());
        FailedStart.Add(services);
        SuccessorConnections.Add(services);
        CallHandover.Add(services);
        CommitDeadline.Add(services);
        FilterCheck.Add(services);
        OrleansCheck.Add(services, Reliances.OfSilo);
    }

    /// <summary>If the start itself were the participant, the container would dispose of it before Orleans' users of the table.</summary>
    private sealed class Participant(SiloStart start) : ILifecycleParticipant<ISiloLifecycle>
    {
        public void Participate(ISiloLifecycle lifecycle) => start.Subscribe(lifecycle);
    }
}
