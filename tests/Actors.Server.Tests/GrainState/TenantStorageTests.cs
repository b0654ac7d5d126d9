using System.Collections.Concurrent;
using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Storage;

namespace Actors.Server.Tests;

public sealed class TenantStorageTests : IAsyncDisposable
{
    private const string Storage = "carts";

    private readonly LocalSilo _silo = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private IGrainStates States => _silo.Services.GetRequiredService<IGrainStates>();

    public ValueTask DisposeAsync() => _silo.DisposeAsync();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task States_of_tenants_are_separate_durable_and_open_to_operators()
    {
        // The second storage has the same name as the provider of the tenant "old".
        await _silo.StartAsync(silo => AddTenants(silo, Storage).AddWriteOnceGrainStorage($"old_{Storage}"));
        await _silo.RequireProviderProblemsAsync();
        Assert.Equal((1, 2, 1), (await CountAsync("acme"), await CountAsync("acme"), await CountAsync("old")));
        await _silo.KillAndStartAsync();
        Assert.Equal((3, 2), (await CountAsync("acme"), await CountAsync("old")));

        var stored = Assert.Single(await States.ListAsync<Tally>("tenantcart/old|", Token).ToListAsync(Token));
        Assert.Equal((Storage, 2), (stored.Id.Storage, stored.State.Count));
        await States.WriteAsync(stored.Id, new Tally(), stored.ETag, Token);
        Assert.Equal((4, 1), (await CountAsync("acme"), await CountAsync("old")));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task States_of_tenants_expire()
    {
        await _silo.StartAsync(silo => AddTenants(silo, Storage, Expire).AddWriteOnceGrainStorage(Storage, Expire));
        Assert.Equal(1, await CountAsync("acme"));
        await Eventually.IsAsync("the state expires", async () => (await States.CountAsync("", Token)).States == 0);
        Assert.Equal(1, await CountAsync("acme"));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_option_of_one_tenant_and_a_storage_in_doubt_are_refused()
    {
        await _silo.StartAsync(silo => AddTenants(AddTenants(silo, Storage, Expire), $"old_{Storage}"));
        Assert.Contains(
            "share the ExpireAfter",
            (await Assert.ThrowsAsync<OrleansConfigurationException>(() => CountAsync("acme"))).Message
        );
        Assert.Contains(
            "'carts' and 'old_carts'",
            (await Assert.ThrowsAsync<OrleansConfigurationException>(() => CountAsync("old"))).Message
        );
        var missing = Assert.Throws<OrleansConfigurationException>(() => new WriteOnceTenantStorage("acme_other", new(), _silo.Services));
        Assert.Contains("AddWriteOnceGrainStorage", missing.Message);
    }

    private static void Expire(WriteOnceGrainStorageOptions options) => options.ExpireAfter = TimeSpan.FromSeconds(1);

    private static ISiloBuilder AddTenants(ISiloBuilder silo, string name, Action<WriteOnceGrainStorageOptions>? configure = null) =>
        silo.AddWriteOnceGrainStorage(name)
            .ConfigureServices(services =>
                services.AddKeyedSingleton<IGrainStorage>(name, (all, _) => new MultitenantStorage(all, name, configure))
            );

    private async Task<int> CountAsync(string tenant)
    {
        var storage = _silo.Services.GetRequiredKeyedService<IGrainStorage>(Storage);
        var (grain, tally) = (GrainId.Create("tenantcart", $"{tenant}|ada"), new GrainState<Tally>(new()));
        await storage.ReadStateAsync("tally", grain, tally);
        var count = tally.State!.Add();
        await storage.WriteStateAsync("tally", grain, tally);
        return count;
    }

    /// <summary>The serializer that the library puts into a tenant's options would lose this count.</summary>
    [GenerateSerializer]
    internal sealed class Tally
    {
        [Id(0)]
        public int Count { get; private set; }

        public int Add() => ++Count;
    }

    /// <summary>Makes a tenant's validator and provider at first use, with the arguments that Orleans.Multitenant passes.</summary>
    private sealed class MultitenantStorage(IServiceProvider services, string name, Action<WriteOnceGrainStorageOptions>? configure)
        : IGrainStorage
    {
        private readonly ConcurrentDictionary<string, IGrainStorage> _tenants = new();

        public Task ReadStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
            Of(grainId).ReadStateAsync(stateName, grainId, grainState);

        public Task WriteStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
            Of(grainId).WriteStateAsync(stateName, grainId, grainState);

        public Task ClearStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
            Of(grainId).ClearStateAsync(stateName, grainId, grainState);

        private IGrainStorage Of(GrainId grain) => _tenants.GetOrAdd($"{grain.Key.ToString().Split('|')[0]}_{name}", provider =>
            {
                var options = new WriteOnceGrainStorageOptions
                {
                    GrainStorageSerializer = services.GetRequiredService<IGrainStorageSerializer>(),
                };
                configure?.Invoke(options);
                ActivatorUtilities.CreateInstance<WriteOnceTenantStorageValidator>(services, options, provider).ValidateConfiguration();
                return ActivatorUtilities.CreateInstance<WriteOnceTenantStorage>(services, provider, options);
            });
    }
}
