using Actors.Node.Lifetime;
using Actors.Pages.Tracing;
using Actors.Rungs;
using Actors.Silo.Configuration;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Orleans.Configuration;
using Orleans.Dashboard;
using Orleans.Storage;

namespace Actors.Silo.Nodes;

/// <summary>Builds the host for one start of a node.</summary>
internal static class NodeHost
{
    /// <summary>How often a silo wakes for its statistics. With the default of a second, this would be most of the work of an idle
    /// node.</summary>
    private const int DashboardIntervalMs = 10_000;

    /// <summary>The dashboard counts the cached addresses of grains every second, and passes over each place of the cache. With the default
    /// of a million places, this is half of the work of an idle node.</summary>
    private const int DirectoryCacheSize = 1 << 15;

    /// <param name="address">Which of the nodes it is.</param>
    /// <param name="settings">The whole cluster.</param>
    /// <param name="cuts">Which nodes of this process are cut off.</param>
    /// <param name="shared">What the process runs for all its nodes.</param>
    /// <param name="loggers">Shared by all nodes of the process.</param>
    /// <param name="restart">Called with the reason when the silo cannot go on.</param>
    public static IHost Build(
        NodeEntry address,
        SiloSettings settings,
        NodeCuts cuts,
        SharedServices shared,
        ILoggerFactory loggers,
        Action<string> restart
    )
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
        shared.AddTo(builder.Services.AddSingleton(loggers));
        // The process handles signals, and stops its nodes.
        builder.Services.Replace(ServiceDescriptor.Singleton<IHostLifetime, NodeLifetime>());
        builder.Services.AddSingleton<IFatalErrorHandler>(new RestartOnFatalError(restart));
        // If a node is a separate process, only its network can cut it off.
        if (settings.Node is null)
            builder.Services.AddSingleton(cuts);
        builder.UseOrleans(silo =>
        {
            SiloClustering.Configure(silo, address, settings);
            silo.AddRounds();
            ConfigureRungs(silo, settings.HasOrdersInGrains);
            silo.AddDashboard(options => options.CounterUpdateIntervalMs = DashboardIntervalMs);
            silo.Configure<GrainDirectoryOptions>(options => options.CacheSize = DirectoryCacheSize);
        });
        return builder.Build();
    }

    private static void ConfigureRungs(ISiloBuilder silo, bool hasOrdersInGrains)
    {
        // Orleans hosts every grain class that the program references.
        silo.Services.PostConfigure<GrainTypeOptions>(grains =>
            grains.Classes.RemoveWhere(grain =>
                grain.Assembly == typeof(PaxosRegisters).Assembly && (!hasOrdersInGrains || grain.IsAssignableTo(typeof(ICoordinatorGrain)))
            )
        );
        if (!hasOrdersInGrains)
            return;
        silo.AddWriteOnceGrainStorage(PaxosRegisters.Storage);
        silo.Services.AddKeyedSingleton<IGrainStorageSerializer, OrleansGrainStorageSerializer>(PaxosRegisters.Storage);
    }
}
