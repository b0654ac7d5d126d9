namespace Actors.Log.Moves;

/// <summary>
/// Moves the states of grains from another provider's storage to one in write-once registers, while the application runs. It is a service
/// whose key is the name of the storage.
/// <code>
/// var move = services.GetRequiredKeyedService&lt;IGrainStorageMove&gt;("Default");
/// var changes = await move.SweepAsync&lt;CartState&gt;("cart", carts);
/// </code>
/// </summary>
public interface IGrainStorageMove
{
    /// <summary>
    /// Compares the state of each grain in both storages, and makes both the same. A state that was never in the registers is copied there.
    /// From then on the registers count, and the other storage gets what they have. A sweep that finds every state and changes nothing
    /// shows that both storages have the same states for these ids.
    /// </summary>
    /// <remarks>Sixteen grains are compared at a time. If a grain fails, the sweep logs the cause, counts the grain and goes on. It can be
    /// repeated at any time, on any silo.</remarks>
    /// <typeparam name="T">The class of the state.</typeparam>
    /// <param name="stateName">The name of the state: the first argument of <c>[PersistentState]</c>, or <c>state</c> for a
    /// <see cref="Grain{TGrainState}"/>.</param>
    /// <param name="grains">The ids of the grains, in any order. Storages cannot list them.</param>
    /// <param name="progress">Gets the counts so far after each grain.</param>
    /// <param name="cancellationToken">Ends the sweep. What it has copied stays.</param>
    /// <returns>The counts of the whole sweep.</returns>
    Task<MoveCounts> SweepAsync<T>(
        string stateName,
        IAsyncEnumerable<GrainId> grains,
        IProgress<MoveCounts>? progress = null,
        CancellationToken cancellationToken = default
    );
}

/// <summary>What a sweep of <see cref="IGrainStorageMove"/> has found and done.</summary>
public sealed record MoveCounts
{
    /// <summary>The grains that it has looked at.</summary>
    public long Grains { get; init; }

    /// <summary>The states that it has copied from the other storage into the registers.</summary>
    public long MovedIn { get; init; }

    /// <summary>The states that it has copied or cleared in the other storage, because the registers had a later one.</summary>
    public long CopiedBack { get; init; }

    /// <summary>The grains whose state the other storage lacks, and the registers have never had. Unless these grains have no state, the
    /// name of the state or their ids are wrong, and their states have not moved.</summary>
    public long NotFound { get; init; }

    /// <summary>The grains that failed. The log has the causes.</summary>
    public long Failed { get; init; }
}
