using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Orleans10;
using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Server.Diagnostics;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Actors.Server.Overload;

internal static class OverloadServices
{
    public static void AddAdmissionControl(this IServiceCollection services)
    {
        services.AddSingleton<AdmissionCounts>();
        services.AddSingleton(static services => new StateAdmission(
            () => services.GetRequiredService<SiloRegisters>().Registers.Gate,
            services.GetRequiredService<IOptions<WriteOnceOptions>>().Value.CallTime,
            new LocalActivations(services).IsDeactivating
        ));
        // First: a filter around it would rethrow for each shed call, and could retry a call that has timed out but still runs.
        services.Insert(0, ServiceDescriptor.Singleton<IOutgoingGrainCallFilter, ActivationFilter>());
        services.AddSingleton(static services => ActivatorUtilities.CreateInstance<BypassCheck>(services, SocketExtensions.LacksBypass));
        services.AddSingleton<IConfigurationValidator>(static services => services.GetRequiredService<BypassCheck>());
        services.AddSingleton<IProblemSource>(static services => services.GetRequiredService<BypassCheck>());
        services.AddSingleton<IProblemSource>(static services => services.GetRequiredService<OverloadWatch>());
        services.AddSingleton(static services => new OverloadWatch(
            services.GetRequiredService<AdmissionCounts>(),
            services.GetRequiredService<IClusterFigures>,
            services.OwnClock()
        ));
    }
}
