using Actors.Server.GrainState;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Storage;

namespace Actors.Server.Hosting;

/// <summary>
/// The grain storage of one tenant of Orleans.Multitenant.
/// <code>
/// silo.AddMultitenantGrainStorageAsDefault&lt;WriteOnceTenantStorage, WriteOnceGrainStorageOptions, WriteOnceTenantStorageValidator&gt;(
///     (silo, name) => silo.AddWriteOnceGrainStorage(name));
/// </code>
/// </summary>
/// <remarks>The library puts the tenant into the key of each grain, and those keys keep the tenants' states apart. All tenants use the
/// storage that <c>AddWriteOnceGrainStorage</c> has added, so its options, expiry, feeds and commands apply to them.</remarks>
public sealed class WriteOnceTenantStorage : IGrainStorage
{
    private readonly IGrainStorage _storage;

    /// <summary>The library calls this at a tenant's first use of the storage.</summary>
    /// <inheritdoc cref="WriteOnceTenantStorageValidator" path="/param"/>
    /// <inheritdoc cref="WriteOnceTenantStorageValidator.ValidateConfiguration" path="/exception"/>
    public WriteOnceTenantStorage(string name, WriteOnceGrainStorageOptions options, IServiceProvider services) =>
        _storage = services
            .GetRequiredKeyedService<OwnStorage>(new WriteOnceTenantStorageValidator(options, name, services).RequireStorage())
            .Storage;

    /// <inheritdoc/>
    public Task ReadStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
        _storage.ReadStateAsync(stateName, grainId, grainState);

    /// <inheritdoc/>
    public Task WriteStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
        _storage.WriteStateAsync(stateName, grainId, grainState);

    /// <inheritdoc/>
    public Task ClearStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
        _storage.ClearStateAsync(stateName, grainId, grainState);
}
