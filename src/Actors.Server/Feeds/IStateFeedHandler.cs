using Actors.GrainState.Json;
using Actors.Server.Feeds;
using Orleans.Storage;

namespace Actors;

/// <summary>Keeps a target, such as a table or a search index, equal to the states of grains: see <c>AddStateFeed</c>.</summary>
/// <remarks>It gets one call at a time. A call's token is cancelled when this silo no longer runs the feed, when an operator
/// pauses or changes the feed, and after <see cref="StateFeedOptions.HandlerTimeout"/>.</remarks>
public interface IStateFeedHandler
{
    /// <summary>Stores the latest version of some states, and deletes the cleared ones. Return only once that is durable. A state may come
    /// again, and a deletion may be of a state that the target never had.</summary>
    /// <remarks>The first batch is empty, and so is the one after an exception. If that fails too, the target is down, and the feed waits.
    /// Otherwise it sets aside the states that fail alone, and retries them: see <see cref="StateRefusedException"/>.</remarks>
    Task HandleAsync(StateBatch batch, CancellationToken cancellationToken);

    /// <summary>Deletes the rows whose <see cref="StateBatch.Version"/> is below the given one. It ends each list of all states: these
    /// rows are of states that are gone, or no longer selected.</summary>
    Task RemoveOlderAsync(long version, CancellationToken cancellationToken);

    /// <summary>The greatest <see cref="StateBatch.Version"/> that the target has stored, of empty batches too; 0 for a new target. The
    /// feed asks first, after an exception, and now and then. It lists again if the target is ahead or has lost batches.</summary>
    /// <returns>Default: null, for a target that keeps no such number.</returns>
    Task<long?> GetVersionAsync(CancellationToken cancellationToken) => Task.FromResult<long?>(null);

    /// <summary>What the last <see cref="GetVersionAsync"/> has read beside the version. With a mark, the feed leaves the target of
    /// another cluster alone. Default: null, for a target that stores no <see cref="StateBatch.Owner"/>.</summary>
    TargetMark? Mark => null;

    /// <summary>Does a part of the work of <see cref="RemoveOlderAsync"/>. Changes arrive between the steps. The default calls that method,
    /// and then <see cref="HandleAsync"/>. It cannot spare rows, so it postpones that while over 1,000 states are set aside.</summary>
    /// <param name="removal">The same object in all steps.</param>
    /// <param name="batch">An empty batch to store in the same transaction, so that the feed notices if the target loses the step.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <returns>Whether this was the last step.</returns>
    /// <exception cref="StateRefusedException">The feed repeats the step. If the exception names states, they must be all whose old rows
    /// are left: waits for other grains then end.</exception>
    async Task<bool> RemoveStepAsync(RowRemoval removal, StateBatch batch, CancellationToken cancellationToken)
    {
        removal.IsPostponed = removal.Kept.Count > AsideStates.NamedMax;
        if (!removal.IsPostponed)
            await RemoveOlderAsync(removal.Version, cancellationToken);
        await HandleAsync(batch, cancellationToken);
        return true;
    }
}

/// <summary>What a target has stored of its last batch.</summary>
/// <param name="version">See <see cref="Version"/>.</param>
/// <param name="owner">See <see cref="Owner"/>.</param>
public sealed class TargetMark(long version, string? owner)
{
    /// <summary>The <see cref="StateBatch.Version"/>, also if the target has lost rows since; 0 for a new target.</summary>
    public long Version => version;

    /// <summary>The <see cref="StateBatch.Owner"/>; null if none is stored.</summary>
    public string? Owner => owner;

    /// <summary>How an operator upgrades the target, for the notice <c>feed-target-outdated</c>. Default: null, it is up to date.</summary>
    public string? Upgrade { get; init; }
}

/// <summary>The rows to delete at the end of a list of all states.</summary>
/// <param name="version">See <see cref="Version"/>.</param>
/// <param name="kept">See <see cref="Kept"/>.</param>
public sealed class RowRemoval(long version, IReadOnlyCollection<GrainStateId> kept)
{
    /// <summary>The rows with a lower <see cref="StateBatch.Version"/> are deleted.</summary>
    public long Version => version;

    /// <summary>The states that are set aside. They exist, so their old rows stay.</summary>
    public IReadOnlyCollection<GrainStateId> Kept => kept;

    internal bool IsPostponed { get; set; }
}

/// <summary>Tells a feed that the target is up, and refuses a state of the batch. The feed finds that state in fewer calls than after
/// another exception, and shows the message.</summary>
/// <param name="message">The error's code or constraint, for the list of problems. It must not quote the state.</param>
/// <param name="inner">The error, for the log.</param>
[GenerateSerializer, Alias("actors.state-refused-exception")]
public sealed class StateRefusedException(string message, Exception? inner = null) : Exception(message, inner)
{
    /// <summary>The refused states, if the handler knows them. The feed then sends the others together. Default: empty.</summary>
    [Id(0)]
    public IReadOnlyCollection<GrainStateId> States { get; init; } = [];
}

/// <summary>Some changed states.</summary>
/// <param name="Feed">The name of the feed.</param>
/// <param name="Version">The version of all these states. It rises with each batch, across silos, purges and restores, and a greater one
/// never has an older value. A target that refuses a batch below the greatest version so far is safe from a former leader.</param>
/// <param name="States">Each state at most once: up to 1,000 of them, and no further one after 4 MiB.</param>
public sealed record StateBatch(string Feed, long Version, IReadOnlyList<ChangedState> States)
{
    /// <summary>Names the cluster and its timeline; null unless the handler has a <see cref="IStateFeedHandler.Mark"/>. Store it with the
    /// version, and throw if the stored owner is not the one that this handler has last read or written.</summary>
    public string? Owner { get; init; }

    /// <summary>Whether this is the first batch after an operator has let the feed adopt its target.</summary>
    internal bool Adopts { get; init; }
}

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

    /// <summary>Makes JSON for queries, in UTF-8: references are resolved, collections are arrays or objects without metadata, a subclass
    /// has its name in <c>$type</c>, and a transactional state is its committed value. docs/feeds.md has the form and its limits.</summary>
    /// <returns>Null for a deletion, and for a state that is not JSON or has more than 1,000 levels.</returns>
    public byte[]? ToPlainJson() => bytes is { } state ? PlainJson.Of(state) : null;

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
        catch (Exception exception) when (!MemoryShortage.Is(exception))
        {
            throw new InvalidDataException($"The {id} cannot be read as {typeof(T)}. {exception.Message}", exception);
        }
    }
}
