using Actors.Protocol.Declarations;
using Actors.Server.Declarations;
using Actors.Server.Grains;
using Microsoft.Extensions.DependencyInjection;
using Orleans.GrainDirectory;

namespace Actors.Server.GrainDirectory;

/// <summary>Declares the named grain directories of a silo, ours and all others. Silos with different providers under one name do not
/// see each other's activations.</summary>
internal static class DirectoryFeatures
{
    public static void Add(IServiceCollection silo) =>
        silo.Declare(services =>
            from name in silo.Where(service => service.ServiceType == typeof(IGrainDirectory))
                .Select(service => service.ServiceKey)
                .OfType<string>()
            where name != NoGrainDirectory.Name
            let directory = services.GetRequiredKeyedService<IGrainDirectory>(name)
            let provider = directory is WriteOnceGrainDirectory ? SettingNames.OurProvider : directory.GetType().Name
            select Feature.Of(FeatureKinds.Directory, name, (SettingNames.Provider, provider))
        );
}
