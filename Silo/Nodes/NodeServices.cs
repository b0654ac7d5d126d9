using Actors.Infrastructure;
using Actors.Pages.Tracing;
using Actors.Server.Diagnostics;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Actors.Silo.Nodes;

/// <summary>The interfaces of a node, from one start to its stop.</summary>
/// <param name="Grains">The grains, as this silo calls them.</param>
/// <param name="Registers">The registers.</param>
/// <param name="States">The stored states of grains.</param>
/// <param name="Inspector">Shows the state of the nodes and their acceptors.</param>
/// <param name="Rounds">Shows the messages about registers.</param>
/// <param name="Figures">Shows the figures of the nodes.</param>
/// <param name="Health">Its health checks.</param>
/// <param name="Stopping">Cancelled when the node stops.</param>
internal sealed record NodeServices(
    IGrainFactory Grains,
    ILogRegisters Registers,
    IGrainStates States,
    IClusterInspector Inspector,
    IRoundWatch Rounds,
    IClusterFigures Figures,
    HealthCheckService Health,
    CancellationToken Stopping
)
{
    public static NodeServices Of(IServiceProvider services) =>
        new(
            services.GetRequiredService<IGrainFactory>(),
            (ILogRegisters)services.GetRequiredService<IRegisters>(),
            services.GetRequiredService<IGrainStates>(),
            services.GetRequiredService<IClusterInspector>(),
            services.GetRequiredService<IRoundWatch>(),
            services.GetRequiredService<IClusterFigures>(),
            services.GetRequiredService<HealthCheckService>(),
            services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping
        );

    /// <summary>Whether a call has failed because the node stops. It may have arrived.</summary>
    public bool HasStopped(Exception failure) =>
        Stopping.IsCancellationRequested
        || failure is SiloUnavailableException or RegisterException { InnerException: SiloUnavailableException };
}
