using System.Collections;
using Actors.Server.GrainState;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Storage;

namespace Actors.Server.Hosting;

/// <summary>Checks the name and the options of a <see cref="WriteOnceTenantStorage"/>.</summary>
/// <param name="options">The tenant's options. Each is unset, or equal to that of the storage.</param>
/// <param name="name"><c>{tenant}_{storage}</c>, or only the name of the storage.</param>
/// <param name="services">The services of the silo.</param>
public sealed class WriteOnceTenantStorageValidator(WriteOnceGrainStorageOptions options, string name, IServiceProvider services)
    : IConfigurationValidator
{
    /// <summary>Refuses a tenant whose options would have no effect, or whose storage is in doubt.</summary>
    /// <exception cref="OrleansConfigurationException">The name fits no storage or several, or the tenant has an option of its
    /// own.</exception>
    public void ValidateConfiguration() => RequireStorage();

    /// <summary>Validates, and returns the name of the storage that has the tenant's states.</summary>
    internal string RequireStorage()
    {
        var storage = FindStorage();
        var common = services.GetRequiredService<IOptionsMonitor<WriteOnceGrainStorageOptions>>().Get(storage);
        // The library fills in this serializer. The storage's own one counts, which checks that states read back equal.
        var unset = new WriteOnceGrainStorageOptions
        {
            GrainStorageSerializer = services.GetKeyedService<IGrainStorageSerializer>(storage)
                ?? services.GetRequiredService<IGrainStorageSerializer>(),
        };
        foreach (var option in typeof(WriteOnceGrainStorageOptions).GetProperties())
            if (option.GetValue(options) is { } own && !AreEqual(own, option.GetValue(unset)) && !AreEqual(own, option.GetValue(common)))
                throw new OrleansConfigurationException(
                    $"Tenant storage '{name}': all tenants share the {option.Name} of grain storage '{storage}'. "
                        + "Set the option in AddWriteOnceGrainStorage instead of configureTenantOptions."
                );
        return storage;
    }

    private static bool AreEqual(object own, object? other) =>
        own is IEnumerable items && other is IEnumerable others
            ? items.Cast<object>().SequenceEqual(others.Cast<object>())
            : own.Equals(other);

    private string FindStorage()
    {
        var storages = services
            .GetServices<StorageName>()
            .Select(storage => storage.Name)
            .Where(storage => $"_{name}".EndsWith($"_{storage}", StringComparison.Ordinal))
            .ToList();
        // Tenants and storages may both have underscores. A storage that grains use directly has no tenants.
        if (storages.Count > 1)
            storages.RemoveAll(storage =>
                services.GetKeyedService<IGrainStorage>(storage) == services.GetRequiredKeyedService<OwnStorage>(storage).Storage
            );
        return storages switch
        {
            [var only] => only,
            [] => throw new OrleansConfigurationException(
                $"Tenant storage '{name}' belongs to no WriteOnce grain storage. Pass (silo, name) => silo.AddWriteOnceGrainStorage(name) "
                    + "as addStorageProvider, and remove other providers of that name."
            ),
            _ => throw new OrleansConfigurationException(
                $"Tenant storage '{name}' fits the grain storages '{string.Join("' and '", storages)}'. "
                    + "Rename the newer storage, so that neither name ends with an underscore and the other name."
            ),
        };
    }
}
