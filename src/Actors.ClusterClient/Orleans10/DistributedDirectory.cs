using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;

namespace Actors.ClusterClient.Orleans10;

/// <summary>Orleans' strongly consistent grain directory: an option in Orleans 10, and the default in Orleans 11.</summary>
internal static class DistributedDirectory
{
    public const string Class = "Orleans.Runtime.GrainDirectory.DistributedGrainDirectory";

    private static readonly Type? Directory = typeof(GrainDirectoryOptions).Assembly.GetType(Class);

    /// <summary>Whether a silo uses it.</summary>
    public static bool IsIn(IServiceProviderIsService services) => Directory is not null && services.IsService(Directory);
}
