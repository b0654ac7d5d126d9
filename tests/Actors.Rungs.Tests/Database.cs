using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Runtime.Hosting;
using Orleans.Serialization;
using Orleans.Serialization.Serializers;
using Orleans.Storage;

namespace Actors.Rungs.Tests;

/// <summary>A grain storage that outlives the silos, as a database does: with ETags, and with writes that fail on demand.</summary>
public sealed class Database
{
    private readonly ConcurrentDictionary<(string State, GrainId Grain), (BinaryData Bytes, string ETag)> _rows = new();

    /// <summary>What happens to the next write of a grain.</summary>
    public Func<GrainId, WriteFault> Fault { get; set; } = _ => WriteFault.None;

    /// <summary>How long a write takes.</summary>
    public TimeSpan Latency { get; set; }

    /// <summary>Makes this the storage of the Paxos grains in a silo.</summary>
    public void AddTo(ISiloBuilder silo) =>
        silo.Services.AddGrainStorage(PaxosRegisters.Storage, (services, _) =>
            new Connection(
                this,
                new OrleansGrainStorageSerializer(services.GetRequiredService<Serializer>()),
                services.GetRequiredService<IActivatorProvider>()
            )
        );

    private sealed class Connection(Database database, IGrainStorageSerializer serializer, IActivatorProvider activators) : IGrainStorage
    {
        public Task ReadStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
        {
            var exists = database._rows.TryGetValue((stateName, grainId), out var row);
            grainState.State = exists ? serializer.Deserialize<T>(row.Bytes) : activators.GetActivator<T>().Create();
            (grainState.ETag, grainState.RecordExists) = (row.ETag, exists);
            return Task.CompletedTask;
        }

        public async Task WriteStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
        {
            var (key, next) = ((stateName, grainId), (serializer.Serialize(grainState.State), Guid.NewGuid().ToString()));
            var fault = database.Fault(grainId);
            await Task.Yield();
            await Task.Delay(database.Latency);
            if (fault == WriteFault.Before)
                throw new IOException("The write failed before it took effect.");
            if (!(grainState.ETag is { } etag ? TryReplace(key, etag, next) : database._rows.TryAdd(key, next)))
                throw new InconsistentStateException("Another activation wrote first.");
            if (fault == WriteFault.After)
                throw new IOException("The write failed after it took effect.");
            (grainState.ETag, grainState.RecordExists) = (next.Item2, true);
        }

        public Task ClearStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) => throw new NotSupportedException();

        private bool TryReplace((string, GrainId) key, string etag, (BinaryData, string) next) =>
            database._rows.TryGetValue(key, out var row) && row.ETag == etag && database._rows.TryUpdate(key, next, row);
    }
}

/// <summary>How a write of <see cref="Database"/> fails.</summary>
public enum WriteFault
{
    None,
    Before,
    After,
}
