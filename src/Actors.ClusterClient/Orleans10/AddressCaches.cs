using System.Reflection;
using Orleans.Configuration;
using Orleans.Runtime.GrainDirectory;

namespace Actors.ClusterClient.Orleans10;

/// <summary>Where a silo remembers the addresses of grains: one cache for Orleans' default directory, and one for all others. Orleans
/// has no public way to them.</summary>
internal static class AddressCaches
{
    private const BindingFlags Hidden = BindingFlags.Instance | BindingFlags.NonPublic;

    private static readonly Assembly Runtime = typeof(GrainDirectoryOptions).Assembly;
    private static readonly PropertyInfo? OfDefault = Runtime
        .GetType("Orleans.Runtime.GrainDirectory.LocalGrainDirectory")
        ?.GetProperty("DirectoryCache", Hidden);
    private static readonly FieldInfo? OfOthers = Runtime
        .GetType("Orleans.Runtime.GrainDirectory.CachedGrainLocator")
        ?.GetField("cache", Hidden);

    /// <summary>Makes a silo ask the directory again for the grains that it has known on another silo.</summary>
    public static void Forget(IServiceProvider services, SiloAddress other)
    {
        object?[] caches =
        [
            OfDefault?.GetValue(services.GetService(OfDefault.DeclaringType!)),
            OfOthers?.GetValue(services.GetService(OfOthers.DeclaringType!)),
        ];
        // The check at the start has warned of one that is missing.
        foreach (var cache in caches.OfType<IGrainDirectoryCache>())
        foreach (var (address, _) in cache.KeyValues)
            if (other.Equals(address.SiloAddress))
                cache.Remove(address);
    }
}
