using System.Reflection;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;

namespace Actors.ClusterClient.Orleans10;

/// <summary>Finds the activations of a silo. Orleans' public ways activate the grain, or fail for generic grains and stateless
/// workers.</summary>
internal sealed class LocalActivations(IServiceProvider services)
{
    private static readonly MethodInfo? Method = typeof(GrainDirectoryOptions)
        .Assembly.GetType("Orleans.Runtime.ActivationDirectory")
        ?.GetMethod("FindTarget", [typeof(GrainId)]);

    /// <summary>Whether this version of Orleans shows them.</summary>
    public static bool AreShown => Method is not null;

    private Func<GrainId, IGrainContext?> FindTarget =>
        field ??= Method?.CreateDelegate<Func<GrainId, IGrainContext?>>(services.GetRequiredService(Method.ReflectedType!))
            ?? throw new NotSupportedException("This version of Orleans does not show the activations of a silo.");

    /// <summary>Null if the grain is not active here. One context stands for all copies of a stateless worker.</summary>
    /// <exception cref="NotSupportedException">Orleans has changed.</exception>
    public IGrainContext? Find(GrainId grain) => FindTarget(grain);
}
