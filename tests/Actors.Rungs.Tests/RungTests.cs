using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Rungs.Tests;

public sealed class LocalWriteOnceTests : WriteOnceContract
{
    private readonly ConcurrentDictionary<string, object> _variables = new();

    protected override IWriteOnce<T> Variable<T>(string key) => (IWriteOnce<T>)_variables.GetOrAdd(key, _ => new LocalWriteOnce<T>());
}

public sealed class LockedWriteOnceTests : WriteOnceContract
{
    private readonly ConcurrentDictionary<string, object> _variables = new();

    protected override IWriteOnce<T> Variable<T>(string key) => (IWriteOnce<T>)_variables.GetOrAdd(key, _ => new LockedWriteOnce<T>());
}

[Collection<Silos>]
public sealed class CoordinatorTests(SilosFixture fixture) : WriteOnceContract
{
    protected override IWriteOnce<T> Variable<T>(string key) =>
        fixture.Cluster.Grains("n1").GetGrain<ICoordinatorGrain>(key).AsWriteOnce<T>();
}

/// <summary>The product, by its grain.</summary>
[Collection<Silos>]
[Trait("Tier", "Product")]
public sealed class WriteOnceGrainTests(SilosFixture fixture) : WriteOnceContract
{
    protected override IWriteOnce<T> Variable<T>(string key) =>
        fixture.Cluster.Grains("n1").GetGrain<IWriteOnceGrain>(key).AsWriteOnce<T>();
}

/// <summary>The product, by the registers of a silo.</summary>
[Collection<Silos>]
public sealed class RegistersTests(SilosFixture fixture) : WriteOnceContract
{
    protected override IWriteOnce<T> Variable<T>(string key) =>
        fixture.Cluster.Services("n1").GetRequiredService<IRegisters>().WriteOnce<T>(key);
}

/// <summary>The product, as a client of the cluster sees it.</summary>
[Collection<Silos>]
public sealed class ClientRegistersTests(SilosFixture fixture) : WriteOnceContract
{
    protected override IWriteOnce<T> Variable<T>(string key) =>
        fixture.Cluster.Client.ServiceProvider.GetRequiredService<IRegisters>().WriteOnce<T>(key);
}
