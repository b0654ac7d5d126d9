using Orleans.Storage;

namespace Actors;

/// <summary>Keeps a target, such as a table or a search index, equal to the states of grains: see <c>AddStateFeed</c>.</summary>
/// <remarks>It gets one call at a time. Each token is cancelled when this silo no longer runs the feed.</remarks>
public interface IStateFeedHandler
{
    /// <summary>Stores the latest version of some states, and deletes the cleared ones. Return only once that is durable. A state may come
    /// again, and a deletion may be of a state that the target never had.</summary>
    /// <remarks>The first batch is empty, and so is the one after an exception. If that fails too, the target is down, and the feed waits.
    /// Otherwise it sets aside the states that fail alone, and retries them.</remarks>
    Task HandleAsync(StateBatch batch, CancellationToken cancellationToken);

    /// <summary>Deletes the rows whose <see cref="StateBatch.Version"/> is below the given one. It ends each list of all states: these
    /// rows are of states that are gone, or no longer selected.</summary>
    Task RemoveOlderAsync(long version, CancellationToken cancellationToken);

    /// <summary>The greatest <see cref="StateBatch.Version"/> that the target has stored, of empty batches too; 0 for a new target. The
    /// feed asks first, after an exception, and now and then. It lists again if the target is ahead or has lost batches.</summary>
    /// <returns>Default: null, for a target that keeps no such number.</returns>
    Task<long?> GetVersionAsync(CancellationToken cancellationToken) => Task.FromResult<long?>(null);
}

/// <summary>Some changed states.</summary>
/// <param name="Feed">The name of the feed.</param>
/// <param name="Version">The version of all these states. It rises with each batch, across silos, purges and restores, and a greater one
/// never has an older value. A target that refuses a batch below the greatest version so far is safe from a former leader.</param>
/// <param name="States">Each state at most once: up to 1,000 of them, and no further one after 4 MiB.</param>
public sealed record StateBatch(string Feed, long Version, IReadOnlyList<ChangedState> States);

/// <summary>The latest version of a state, or its deletion.</summary>
/// <param name="id">The grain, the state and the storage.</param>
/// <param name="bytes">The serialized state; null for a deletion.</param>
/// <param name="etag">The ETag that the grain sees.</param>
/// <param name="serializer">Reads the bytes for <see cref="Read{T}"/>.</param>
public sealed class ChangedState(
    GrainStateId id,
    ReadOnlyMemory<byte>? bytes,
    string? etag = null,
    IGrainStorageSerializer? serializer = null
)
{
    /// <summary>The grain, the state and the storage.</summary>
    public GrainStateId Id => id;

    /// <summary>The serialized state: JSON, unless the storage has another serializer. Null for a deletion.</summary>
    public ReadOnlyMemory<byte>? Bytes => bytes;

    /// <summary>The ETag that the grain sees; null for a deletion.</summary>
    public string? ETag => etag;

    /// <summary>Whether the state is cleared or has expired.</summary>
    public bool IsDeleted => bytes is null;

    /// <summary>Reads the state as an object of a class.</summary>
    /// <exception cref="InvalidDataException">It does not fit the class.</exception>
    /// <exception cref="InvalidOperationException">It is deleted, or this silo lacks its storage.</exception>
    public T Read<T>()
    {
        if (bytes is not { } state)
            throw new InvalidOperationException($"The {id} is deleted. Check {nameof(IsDeleted)} first.");
        if (serializer is null)
            throw new InvalidOperationException($"This silo has no grain storage '{id.Storage}'. Add it with AddWriteOnceGrainStorage.");
        try
        {
            return serializer.Deserialize<T>(new BinaryData(state))!;
        }
        catch (Exception exception)
        {
            throw new InvalidDataException($"The {id} cannot be read as {typeof(T)}. {exception.Message}", exception);
        }
    }
}
