using System.Collections.Concurrent;
using System.Text.Json;
using Orleans.Storage;

namespace Actors.GrainState.Tests;

/// <summary>Another provider's storage, with ETags as Redis and SQL have them: also a cleared state has one.</summary>
internal sealed class OtherStorage(IGrainStorageSerializer? serializer = null) : IGrainStorage
{
    private readonly ConcurrentDictionary<(string, GrainId), (string? Json, string ETag)> _rows = new();

    private int _changes;

    /// <summary>Runs before each call, and learns whether it changes a state. It may throw.</summary>
    public Func<bool, Task> Before { get; set; } = _ => Task.CompletedTask;

    public async Task ReadStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        await Before(false);
        var (json, etag) = _rows.GetValueOrDefault((stateName, grainId));
        grainState.State =
            json is null ? (serializer is null ? Activator.CreateInstance<T>() : grainState.State)
            : serializer is not null ? serializer.Deserialize<T>(new(json))!
            : JsonSerializer.Deserialize<T>(json)!;
        (grainState.ETag, grainState.RecordExists) = (etag, json is not null);
    }

    public Task WriteStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
        ChangeAsync(
            stateName,
            grainId,
            grainState,
            serializer?.Serialize(grainState.State).ToString() ?? JsonSerializer.Serialize(grainState.State)
        );

    public Task ClearStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
        ChangeAsync(stateName, grainId, grainState, null);

    private async Task ChangeAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState, string? json)
    {
        await Before(true);
        lock (_rows)
        {
            var (_, stored) = _rows.GetValueOrDefault((stateName, grainId));
            if (stored != grainState.ETag)
                throw new InconsistentStateException("Stale.", stored, grainState.ETag);
            var etag = $"{++_changes}";
            _rows[(stateName, grainId)] = (json, etag);
            (grainState.ETag, grainState.RecordExists) = (etag, json is not null);
        }
    }
}
