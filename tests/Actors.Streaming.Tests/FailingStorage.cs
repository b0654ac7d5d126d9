using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Storage;

namespace Actors.Streaming.Tests;

public enum WriteFault
{
    None,

    /// <summary>Nothing is written.</summary>
    Refused,

    /// <summary>The write takes place and throws. The next one recognises it, as in the registers.</summary>
    Unknown,

    /// <summary>The write takes place and throws. The next one meets a version that it has not read, as in a database.</summary>
    UnknownAndStale,
}

/// <summary>The storage in the registers, with writes that fail on demand.</summary>
public sealed class FailingStorage([FromKeyedServices(FailingStorage.Behind)] IGrainStorage storage) : IGrainStorage
{
    public const string Behind = "behind";

    /// <summary>What happens to the next writes of a grain, by its key.</summary>
    public static ConcurrentDictionary<string, Queue<WriteFault>> Faults { get; } = new();

    /// <summary>The last state that was written, by the key of its grain.</summary>
    public static ConcurrentDictionary<string, object> Stored { get; } = new();

    public async Task WriteStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        Faults[$"{grainId.Key}"].TryDequeue(out var fault);
        if (fault == WriteFault.Refused)
            throw new IOException("The write was refused.");
        var written = fault == WriteFault.UnknownAndStale ? new GrainState<T>(grainState.State!, grainState.ETag) : grainState;
        await storage.WriteStateAsync(stateName, grainId, written);
        Stored[$"{grainId.Key}"] = written.State!;
        if (fault != WriteFault.None)
            throw new UnknownOutcomeException("The answer was lost.");
    }

    public Task ReadStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
        storage.ReadStateAsync(stateName, grainId, grainState);

    public Task ClearStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
        storage.ClearStateAsync(stateName, grainId, grainState);
}
