using Actors.ClusterClient.Orleans10;
using Microsoft.Extensions.Logging;
using Orleans.Services;

namespace Actors.Server.Handover;

/// <summary>What a silo that stops tells the others: see <see cref="CallHandover"/>.</summary>
/// <remarks>Orleans derives the address of a service from the full name of its interface: do not rename or move it.</remarks>
[Alias(HandoverService.Name), GrainInterfaceType(HandoverService.Name)]
internal interface IHandoverService : IGrainService
{
    /// <summary>A silo has deactivated all its grains. The receiver drops the addresses of those from its caches.</summary>
    [Alias("forget")]
    Task ForgetAsync(SiloAddress silo);
}

/// <inheritdoc cref="IHandoverService"/>
internal sealed class HandoverService(GrainId id, Silo own, ILoggerFactory loggers, IServiceProvider services)
    : GrainService(id, own, loggers),
        IHandoverService
{
    public const string Name = "actors.handover";

    public Task ForgetAsync(SiloAddress silo)
    {
        AddressCaches.Forget(services, silo);
        return Task.CompletedTask;
    }
}
