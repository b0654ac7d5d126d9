using Actors.Protocol.Log;

namespace Actors.Log;

/// <summary>
/// A log that every node of a cluster sees alike: entries in slots, numbered from 0, each slot decided once, permanently.
/// <code>
/// await using var orders = registers.Log&lt;OrderEvent&gt;("orders");
/// var slot = await orders.AppendAsync(new OrderEvent(17, "placed"));
/// await foreach (var each in orders.TailAsync(slot, ct)) Show(each.Slot, each.Entries);
/// </code>
/// Keep the object: entries that are appended through it at the same time travel together.
/// </summary>
/// <remarks>
/// Entries whose appends overlap in time may come in either order. An append that has failed or was cancelled takes effect before the
/// later appends of its process, or never. All calls throw <see cref="NoQuorumException"/> and
/// <see cref="UnknownOutcomeException"/> as <see cref="IWriteOnce{T}"/> does.
/// </remarks>
public interface IReplicatedLog<T> : IAsyncDisposable
{
    /// <summary>Makes an id for an entry to append. A caller that keeps the id can repeat the append on any node, however late, and the
    /// entry counts once.</summary>
    /// <param name="value">Names the entry; a new uuid if null. The same uuid with a new id is still recognised for 4096 slots.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    Task<EntryId> NewIdAsync(Guid? value = null, CancellationToken cancellationToken = default);

    /// <summary>Appends an entry, exactly once for an id. Completes when the entry and all before it are decided.</summary>
    /// <returns>The slot that holds it.</returns>
    /// <exception cref="UnknownOutcomeException">The entry may yet get in: ask again under the same id. Or the id is so old that this
    /// attempt does not count, and it is forgotten whether an earlier one did.</exception>
    /// <exception cref="ArgumentException">The entry is too large, would not read back equal, or has text with an unpaired surrogate.
    /// Nothing was appended.</exception>
    /// <exception cref="LogFullException">More than 32 MiB wait to be appended here, perhaps because there is no quorum.
    /// Nothing was done. Without a caller's id, an entry waits for admission instead, and may be shed: see
    /// <see cref="UnknownOutcomeException.IsOverloaded"/>.</exception>
    Task<long> AppendAsync(T entry, EntryId id, CancellationToken cancellationToken = default);

    /// <summary>Appends an entry under a new id. Repeating the call appends another entry.</summary>
    /// <inheritdoc cref="AppendAsync(T, EntryId, CancellationToken)"/>
    async Task<long> AppendAsync(T entry, CancellationToken cancellationToken = default) =>
        await AppendAsync(entry, await NewIdAsync(null, cancellationToken).ConfigureAwait(false), cancellationToken).ConfigureAwait(false);

    /// <summary>Reads the slots from one up to another, or up to the present end of the log if that comes first. Slots without
    /// entries are left out.</summary>
    /// <exception cref="LogTrimmedException">The slots were trimmed.</exception>
    /// <exception cref="System.Text.Json.JsonException">An entry is no <typeparamref name="T"/>. The message names its slot.</exception>
    IAsyncEnumerable<LogSlot<T>> ReadAsync(long from, long to = long.MaxValue, CancellationToken cancellationToken = default);

    /// <summary>
    /// Follows the log from a slot on: returns what is there, then waits for more, without end. Outlasts the death of the node that it
    /// reads from. To resume, begin with the slot after the last one that was seen.
    /// </summary>
    /// <inheritdoc cref="ReadAsync"/>
    IAsyncEnumerable<LogSlot<T>> TailAsync(long from, CancellationToken cancellationToken = default);

    /// <summary>The number of slots. Linearizable: every entry appended before the call is in a lower slot.</summary>
    Task<long> LengthAsync(CancellationToken cancellationToken = default);

    /// <summary>Gives back the space of all slots below one. Reading them fails from then on. The last 4096 of them are kept, to recognise
    /// repeated entries.</summary>
    Task TrimAsync(long below, CancellationToken cancellationToken = default);
}

/// <summary>A slot of a log.</summary>
/// <param name="Slot">Its number.</param>
/// <param name="Entries">The entries appended with this slot, in order. Entries of earlier slots are not repeated.</param>
public sealed record LogSlot<T>(long Slot, IReadOnlyList<T> Entries);

/// <summary>Too many entries wait to be appended, so this one was refused. Try again later. Without a quorum, the log
/// makes no progress.</summary>
[GenerateSerializer, Alias("actors.log-full-exception")]
public sealed class LogFullException(string log, long bytes)
    : RegisterException(
        $"Log '{log}': this entry was refused, because {bytes} bytes already wait to be appended here. Entries come faster than the log "
            + "takes them, or too few nodes vote. Try again later.",
        "",
        null
    );

/// <summary>The log was trimmed and no longer has these slots.</summary>
[GenerateSerializer, Alias("actors.log-trimmed-exception")]
public sealed class LogTrimmedException(string log, long slot, Exception? inner = null)
    : Exception(
        $"Slot {slot} of log '{log}' was trimmed, or slots that are needed to read it were. Begin with a later slot or a snapshot.",
        inner
    );
