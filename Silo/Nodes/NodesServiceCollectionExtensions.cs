using Actors.Infrastructure;
using Actors.Pages.Cluster;
using Actors.Pages.Seats;
using Actors.Pages.Tracing;
using Actors.Server.Clustering;
using Actors.Server.Diagnostics;
using Actors.Server.Maps;
using Actors.Silo.Configuration;
using Actors.Silo.Http.Callers;

namespace Actors.Silo.Nodes;

/// <summary>The nodes of this process, and the registers through them.</summary>
internal static class NodesServiceCollectionExtensions
{
    public static void AddNodes(this IServiceCollection services, SiloSettings settings)
    {
        services.AddSingleton(settings);
        services.AddSingleton(TimeProvider.System);
        services.AddSingleton<NodeCuts>();
        services.AddSingleton<HostedMaps>();
        services.AddSingleton<RunningMachines>();
        services.AddSingleton<SharedServices>();
        services.AddSingleton<LocalNodes>();
        services.AddSingleton<OwnMachine>();
        services.AddSingleton<NodeSwitches>();
        services.AddSingleton<IClusterFigures, LocalFigures>();
        services.AddSingleton<LocalStatus>();
        services.AddSingleton<IClusterStatus>(provider => provider.GetRequiredService<LocalStatus>());
        // Nodes come and go.
        services.AddTransient<IClusterOperator>(provider => provider.GetRequiredService<LocalStatus>().Operator);
        services.AddSingleton<LocalRegisters>();
        services.AddSingleton<IRegisters>(provider => provider.GetRequiredService<LocalRegisters>());
        services.AddSingleton<IClusterInspector>(provider => provider.GetRequiredService<LocalRegisters>());
        services.AddSingleton<ServedMachines>();
        services.AddSingleton<INodeChooser, LocalSeats>();
        services.AddSingleton<IOrderDesks, LocalDesks>();
        services.AddSingleton<IRoundWatch, LocalRoundWatch>();
        services
            .AddHealthChecks()
            .AddCheck<LocalNodesHealthCheck>(WriteOnceHealthChecksBuilderExtensions.Node)
            .AddCheck<LocalQuorumHealthCheck>(WriteOnceHealthChecksBuilderExtensions.Quorum);
    }
}
