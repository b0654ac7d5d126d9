using Actors.GrainState.Versions;
using Actors.Protocol.Declarations;
using Actors.Server.Declarations;
using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Storage;

namespace Actors.Server.GrainState;

/// <summary>Declares the grain storages of a silo. Those of other providers count too: under the same name, they would split the
/// states of a grain.</summary>
internal static class StorageDeclarations
{
    public static void Add(IServiceCollection added) =>
        added.Declare(services =>
            [
                .. services.GetServices<StorageName>().Select(storage => Ours(storage.Name, services)),
                .. from service in added
                where service.ServiceType == typeof(IGrainStorage) && service.ServiceKey is string
                select Feature.Of(FeatureKinds.Storage, (string)service.ServiceKey!, (SettingNames.Provider, "another")),
            ]
        );

    private static Feature Ours(string name, IServiceProvider services)
    {
        var options = services.GetRequiredService<IOptionsMonitor<WriteOnceGrainStorageOptions>>().Get(name);
        var formerNames = Names.Of(options.FormerNames.Select(former => $"{former.Key} = {former.Value.Name}"));
        var handed = Names.Of(options.SystemTextJsonTypes.Select(type => type.Name));
        var isLowered = options.StateBytesMax < StateLog.StateBytesMax;
        // A silo of 0.9 leaves the default out too, so no difference is reported.
        (string, object?)[] lowered = isLowered ? [(nameof(options.StateBytesMax), options.StateBytesMax)] : [];
        return Feature.Of(
            FeatureKinds.Storage,
            name,
            [
                (SettingNames.Provider, SettingNames.OurProvider),
                (SettingNames.ExpireAfter, options.ExpireAfter),
                (SettingNames.MoveFrom, options.MoveFrom),
                .. lowered,
                ($"{nameof(options.StateBytesMax)} is lowered", isLowered),
                (nameof(options.GrainStorageSerializer), options.GrainStorageSerializer.GetType().Name),
                (nameof(options.FormerNames), formerNames.Length == 0 ? null : formerNames),
                (nameof(options.SystemTextJsonTypes), handed.Length == 0 ? null : handed),
            ]
        );
    }
}
