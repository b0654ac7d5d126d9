namespace Actors;

/// <summary>
/// Lists, reads and corrects the stored states of grains, and activates none of them. Each silo with <c>UseWriteOnce</c> or
/// <c>AddWriteOnce</c> has this service.
/// <code>
/// await foreach (var cart in states.ListAsync&lt;CartState&gt;("cart", cancellationToken))
///     Console.WriteLine($"{cart.Id.Grain}: {cart.State.Items.Count} items, {cart.Size} bytes");
/// </code>
/// </summary>
/// <remarks>
/// A list is no snapshot. A state that exists throughout it is listed once, in a version that was the latest at some moment of the list;
/// one that is absent throughout is not listed. States come in the order of their storage, their name, and the percent-encoded id of their
/// grain. All calls throw a <see cref="RegisterException"/> if no quorum answers.
/// </remarks>
public interface IGrainStates
{
    /// <summary>Lists states as objects of a class, and holds one page of them in memory.</summary>
    /// <typeparam name="T">The class. If the grains have several states, it selects the one that they declare with this class.</typeparam>
    /// <param name="query">A grain type, such as <c>"cart"</c>, or a <see cref="StateQuery"/>.</param>
    /// <param name="cancellationToken">Ends the list.</param>
    /// <exception cref="ArgumentException">The grains have several states, and neither the class nor the query selects one.</exception>
    IAsyncEnumerable<StoredState<T>> ListAsync<T>(StateQuery query, CancellationToken cancellationToken = default);

    /// <summary>Lists one page of states, as bytes.</summary>
    /// <param name="query">A grain type, or a <see cref="StateQuery"/>.</param>
    /// <param name="after">The <see cref="StatePage.Next"/> of the page before, from any silo; null for the first page.</param>
    /// <param name="limit">The most states, 1 to 10,000.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <exception cref="ArgumentException">The limit is out of its range, or no page has given this token.</exception>
    Task<StatePage> ListPageAsync(StateQuery query, string? after = null, int limit = 100, CancellationToken cancellationToken = default);

    /// <summary>Counts states. That takes as long as a list of them.</summary>
    /// <param name="query">A grain type, or a <see cref="StateQuery"/>.</param>
    /// <param name="cancellationToken">Ends the count.</param>
    Task<StateCount> CountAsync(StateQuery query, CancellationToken cancellationToken = default);

    /// <summary>Reads one state. Linearizable.</summary>
    /// <typeparam name="T">The class of the state.</typeparam>
    /// <returns>Null if the state was never written, or is cleared.</returns>
    Task<StoredState<T>?> FindAsync<T>(GrainStateId id, CancellationToken cancellationToken = default);

    /// <summary>Writes a new version of a state, if it still has the version that was read. An active grain is asked to deactivate,
    /// and its next write is refused. Until then it may answer with the old state.</summary>
    /// <typeparam name="T">The class of the state.</typeparam>
    /// <param name="id">The state.</param>
    /// <param name="state">The new version.</param>
    /// <param name="etag">The <see cref="StoredState.ETag"/> that was read; null if the state must not exist.</param>
    /// <param name="cancellationToken">Ends the call. The state may be written all the same.</param>
    /// <returns>The new ETag.</returns>
    /// <exception cref="Orleans.Storage.InconsistentStateException">The state has another version, or an unfinished transaction. Nothing
    /// was written.</exception>
    /// <exception cref="ArgumentException">The state is too large, or the class that the grain declares cannot read it.</exception>
    Task<string> WriteAsync<T>(GrainStateId id, T state, string? etag, CancellationToken cancellationToken = default);

    /// <summary>Clears a state, if it still has the version that was read. An active grain fares as with
    /// <see cref="WriteAsync{T}"/>.</summary>
    /// <param name="id">The state.</param>
    /// <param name="etag">The <see cref="StoredState.ETag"/> that was read.</param>
    /// <param name="cancellationToken">Ends the call. The state may be cleared all the same.</param>
    /// <exception cref="Orleans.Storage.InconsistentStateException">The state has another version, or an unfinished transaction. Nothing
    /// was written.</exception>
    Task ClearAsync(GrainStateId id, string etag, CancellationToken cancellationToken = default);
}
