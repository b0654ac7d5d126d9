using Orleans.GrainDirectory;
using Orleans.Runtime.Hosting;

namespace Actors.Server.Grains;

/// <summary>An empty directory, for grains whose placement says where they are. It saves them the hop to the real one.</summary>
internal sealed class NoGrainDirectory : IGrainDirectory
{
    public const string Name = "actors-none";

    /// <summary>Every silo needs it, also one without registers. Otherwise a message for a grain of the silo that had its address before
    /// would end its process.</summary>
    public static void Add(ISiloBuilder silo)
    {
        if (!silo.Services.Any(service => service.ServiceType == typeof(IGrainDirectory) && Name.Equals(service.ServiceKey)))
            silo.AddGrainDirectory(Name, static (_, _) => new NoGrainDirectory());
    }

    public Task<GrainAddress?> Lookup(GrainId grainId) => Task.FromResult<GrainAddress?>(null);

    public Task<GrainAddress?> Register(GrainAddress address) => Task.FromResult<GrainAddress?>(address);

    public Task Unregister(GrainAddress address) => Task.CompletedTask;

    public Task UnregisterSilos(List<SiloAddress> siloAddresses) => Task.CompletedTask;
}
