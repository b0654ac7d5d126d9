using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Orleans.Metadata;
using Orleans.Runtime.Services;
using Orleans.Services;

namespace Actors.Server.Calls;

/// <summary>The client of a grain service, which callers reach by the address of a silo.</summary>
internal sealed class SiloService<T>(IServiceProvider services, GrainInterfaceTypeResolver interfaces) : GrainServiceClient<T>(services)
    where T : IGrainService
{
    private readonly GrainInterfaceType _type = interfaces.GetGrainInterfaceType(typeof(T));

    public T At(SiloAddress silo) => GetGrainService(silo);

    /// <summary>Whether a silo has marked the service as running. A silo that only references this library has the interface too, and would
    /// log an error for each call.</summary>
    public bool RunsIn(GrainManifest? silo) => silo?.Interfaces.GetValueOrDefault(_type)?.Properties.ContainsKey($"{_type}") == true;
}

internal static class SiloServices
{
    /// <summary>Adds a grain service, its mark in the silo's manifest, and its <see cref="SiloService{T}"/>.</summary>
    public static void AddSiloService<T, TService>(this IServiceCollection services)
        where T : IGrainService
        where TService : GrainService, T
    {
        services.AddGrainService<TService>();
        services.AddSingleton<SiloService<T>>();
        services.AddSingleton<IGrainInterfacePropertiesProvider>(new Mark(typeof(T)));
        // Orleans logs each change of the ring, which these services do not use. An application's rule comes later, and wins.
        services.PostConfigure<LoggerFilterOptions>(static options =>
            options.Rules.Insert(0, new(null, typeof(TService).FullName, LogLevel.Warning, null))
        );
    }

    private sealed class Mark(Type service) : IGrainInterfacePropertiesProvider
    {
        public void Populate(Type interfaceType, GrainInterfaceType grainInterfaceType, Dictionary<string, string> properties)
        {
            if (interfaceType == service)
                properties[$"{grainInterfaceType}"] = "";
        }
    }
}
