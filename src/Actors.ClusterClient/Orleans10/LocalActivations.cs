using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;

namespace Actors.ClusterClient.Orleans10;

/// <summary>Finds the activations of a silo. Orleans' public ways activate the grain, or fail for generic grains and stateless
/// workers.</summary>
internal sealed class LocalActivations(IServiceProvider services)
{
    private static readonly Type? Directory = typeof(GrainDirectoryOptions).Assembly.GetType("Orleans.Runtime.ActivationDirectory");

    private Func<GrainId, IGrainContext?> FindTarget =>
        field ??= Directory
            ?.GetMethod("FindTarget", [typeof(GrainId)])
            ?.CreateDelegate<Func<GrainId, IGrainContext?>>(services.GetRequiredService(Directory))
            ?? throw new NotSupportedException("This version of Orleans does not show the activations of a silo.");

    /// <summary>Null if the grain is not active here. One context stands for all copies of a stateless worker.</summary>
    /// <exception cref="NotSupportedException">Orleans has changed.</exception>
    public IGrainContext? Find(GrainId grain) => FindTarget(grain);
}
