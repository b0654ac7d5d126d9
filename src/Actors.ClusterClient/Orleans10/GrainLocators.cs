using Orleans.Configuration;
using Orleans.GrainDirectory;

namespace Actors.ClusterClient.Orleans10;

/// <summary>Finds a silo's view of a grain directory, with its cache. Orleans' public way is a call of the management grain.</summary>
internal static class GrainLocators
{
    public const string Resolver = "Orleans.Runtime.GrainDirectory.GrainLocatorResolver";

    /// <summary>Null if this version of Orleans does not show the locators.</summary>
    public static IGrainLocator? Find(IServiceProvider silo, GrainType type) =>
        typeof(GrainDirectoryOptions).Assembly.GetType(Resolver) is { } kind && silo.GetService(kind) is { } resolver
            ? kind.GetMethod("GetGrainLocator", [typeof(GrainType)])?.Invoke(resolver, [type]) as IGrainLocator
            : null;
}
