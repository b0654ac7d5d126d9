using System.Diagnostics.CodeAnalysis;
using Actors.Server.Calls;
using Microsoft.Extensions.DependencyInjection;
using Orleans.GrainDirectory;
using Orleans.Metadata;
using Orleans.Runtime.GrainDirectory;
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
        if (silo.Services.Any(service => service.ServiceType == typeof(IGrainDirectory) && Name.Equals(service.ServiceKey)))
            return;
        var none = new NoGrainDirectory();
        silo.AddGrainDirectory(Name, (_, _) => none).Services.AddSingleton<IGrainDirectoryResolver>(new OfOwnWorkers(none));
    }

    public Task<GrainAddress?> Lookup(GrainId grainId) => Task.FromResult<GrainAddress?>(null);

    public Task<GrainAddress?> Register(GrainAddress address) => Task.FromResult<GrainAddress?>(address);

    public Task Unregister(GrainAddress address) => Task.CompletedTask;

    public Task UnregisterSilos(List<SiloAddress> siloAddresses) => Task.CompletedTask;

    /// <summary>Orleans registers no stateless worker, but looks each one up. That fails while the silo with the entry's partition is down,
    /// which lasts as long as the cluster has no quorum, and Orleans logs each failure.</summary>
    /// <remarks>An attribute would also bind the silos that only reference the package, and lack this directory.</remarks>
    private sealed class OfOwnWorkers(NoGrainDirectory none) : IGrainDirectoryResolver
    {
        public bool TryResolveGrainDirectory(
            GrainType type,
            GrainProperties? properties,
            [NotNullWhen(true)] out IGrainDirectory? directory
        )
        {
            var isOwn =
                type.ToString()
                is ClientEndpointGrain.TypeName
                    or WriteOnceGrain.TypeName
                    or FilterProbeGrain.TypeName
                    or "actors.stream-appender";
            var placement = properties?.Properties.GetValueOrDefault(WellKnownGrainTypeProperties.PlacementStrategy);
            directory = isOwn && placement == "StatelessWorkerPlacement" ? none : null;
            return directory is not null;
        }
    }
}
