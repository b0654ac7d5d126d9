using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;

namespace Actors.ClusterClient.Orleans10;

/// <summary>Orleans' strongly consistent grain directory: an option in Orleans 10, and the default in Orleans 11.</summary>
internal static class DistributedDirectory
{
    public const string Name = "DistributedGrainDirectory",
        Class = $"Orleans.Runtime.GrainDirectory.{Name}";

    private static readonly Type? Directory = typeof(GrainDirectoryOptions).Assembly.GetType(Class);

    /// <summary>Adds it to a silo.</summary>
    /// <param name="silo">The silo.</param>
    /// <param name="name">The name of the directory; null for the default one.</param>
#pragma warning disable ORLEANSEXP003 // The operator asks for the experimental directory.
    public static void AddTo(ISiloBuilder silo, string? name) => silo.AddDistributedGrainDirectory(name);
#pragma warning restore ORLEANSEXP003

    /// <summary>Whether a silo uses it.</summary>
    public static bool IsIn(IServiceProviderIsService services) => Directory is not null && services.IsService(Directory);
}
