using Actors.Protocol.Node.Backups;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node;

/// <summary>The durable memory of one node's acceptors: a map from register to state, with one writer. It is synchronous, so that "store,
/// adopt, answer" is three lines and not three callbacks.</summary>
/// <remarks>Any thread may call <see cref="Read"/> at any time. <see cref="Write"/>, <see cref="Note"/>, <see cref="Reopen"/> and
/// <see cref="RaiseIncarnation"/> must be called from one thread at a time.</remarks>
public interface IRegisterStore : IDisposable
{
    /// <summary>A random id, made when the store was created. It differs from that of any other store, even of an empty one
    /// at the same path.</summary>
    Guid StoreId { get; }

    /// <summary>
    /// The number of durable <see cref="Write"/>s. It is stored with them, so it never falls, not even after a power loss: a store
    /// that shows less than before is an older copy. Nothing else raises it. If a start did, it could hide that the store is
    /// behind. Only the writer reads it.
    /// </summary>
    long Sequence { get; }

    /// <summary>Why the store is closed; null if it is open. It may close itself at any time, and <see cref="Reopen"/> opens it again. Any
    /// thread may read it at any time.</summary>
    Exception? Failure => null;

    /// <summary>The size on disk; null if unknown. Any thread may read it at any time.</summary>
    long? SizeBytes => null;

    /// <summary>The last written state of a register; <see cref="AcceptorState.Initial"/> if there is none.</summary>
    /// <exception cref="StoreException">The record is unreadable or damaged, so nothing may be answered for this register.</exception>
    AcceptorState Read(RegisterKey key);

    /// <summary>
    /// Reads the registers after a key, in the order of the keys' UTF-8 bytes, with the node's own records. Concurrent writes may be in the
    /// page or not. But it never contains a vote or promise that a power loss could undo, because the new store that inherits the page
    /// counts the votes in it. Any thread may call this at any time.
    /// </summary>
    /// <param name="after">The key; null to begin with the first register.</param>
    /// <param name="bytesMax">The approximate size of the page. It has at least one register, if any follows.</param>
    /// <exception cref="StoreException">The store is unreadable or damaged.</exception>
    /// <exception cref="NotSupportedException">The store has no order, so no node can inherit from it.</exception>
    StorePage ReadPage(RegisterKey? after, int bytesMax) => throw new NotSupportedException($"{GetType().Name} has no pages.");

    /// <summary>Does the same as <see cref="ReadPage"/> for a caller that needs only the keys before some UTF-8 bytes. A store may end
    /// there, and need not pass the deleted keys that follow.</summary>
    /// <exception cref="StoreException">The store is unreadable or damaged.</exception>
    internal StorePage ReadPageBefore(byte[] end, RegisterKey? after, int bytesMax) => ReadPage(after, bytesMax);

    /// <summary>About how many times larger a range of registers is than its first part; null if unknown. Reads none of them. Any thread
    /// may call this at any time.</summary>
    /// <param name="first">The key or prefix with which both begin.</param>
    /// <param name="middle">The key before which the first part ends.</param>
    /// <param name="end">The key before which the range ends.</param>
    /// <exception cref="StoreException">The store is closed.</exception>
    double? CompareRanges(string first, string middle, string end) => null;

    /// <summary>Freezes the present registers, unaffected by later writes. Only the writer may call this.</summary>
    /// <exception cref="StoreException">The store is closed.</exception>
    /// <exception cref="NotSupportedException">The store cannot be frozen, so its node cannot take part in backups.</exception>
    IStoreView Freeze() => throw new NotSupportedException($"{GetType().Name} cannot be backed up.");

    /// <summary>Writes the whole batch or nothing. If <paramref name="durable"/> is true, it returns only once the batch and all earlier
    /// writes survive a power loss.</summary>
    /// <exception cref="StoreException">The outcome is unknown: the batch may be there now, later, or never. Answer nothing, and call
    /// <see cref="Reopen"/> before the next call.</exception>
    void Write(IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> batch, bool durable);

    /// <summary>Writes a record that the node keeps for itself. Returns only once it and all earlier writes survive a power loss. It is no
    /// vote, so it does not count in <see cref="Sequence"/>.</summary>
    /// <exception cref="StoreException">The outcome is unknown. Call <see cref="Reopen"/> before the next call.</exception>
    void Note(RegisterKey key, AcceptorState state);

    /// <summary>Makes all writes durable by one more synced write. It does not raise <see cref="Sequence"/>, so a stale store stays behind
    /// its marks. By default, it overwrites one empty local record.</summary>
    /// <exception cref="StoreException">The writes may be lost. Call <see cref="Reopen"/> before the next call.</exception>
    internal void Sync() => Note(new($"{KeySpace.Node}/journal-sync"), AcceptorState.Initial);

    /// <summary>
    /// Records under its <see cref="SlotKey.FloorKey"/> that a log is forgotten below a slot, and deletes the registers below it,
    /// together with that record or later. They must never be deleted before it, because a missing slot without a floor looks as if no
    /// acceptor had ever voted on it. Returns without waiting for many deletions. The floor need not be durable: a power loss undoes it
    /// only together with the deletions.
    /// </summary>
    /// <exception cref="StoreException">The outcome is unknown. Call <see cref="Reopen"/> before the next call.</exception>
    void Trim(SlotKey below);

    /// <summary>Writes a batch, which may be empty, and then trims logs, each at most once. A store may do both in one write.</summary>
    /// <exception cref="StoreException">The outcome is unknown. Call <see cref="Reopen"/> before the next call.</exception>
    internal void WriteAndTrim(
        IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> batch,
        bool durable,
        IReadOnlyCollection<SlotKey> floors
    )
    {
        if (batch.Count > 0)
            Write(batch, durable);
        foreach (var below in floors)
            Trim(below);
    }

    /// <summary>Trims logs, each at most once, and then writes those registers of a batch that are not trimmed. A crash may lose the last
    /// calls, as with any write that is not durable. Meant for a store that does not vote, and gets many registers in the order of their
    /// keys: any other write in between may be slow.</summary>
    /// <exception cref="StoreException">The outcome is unknown. Call <see cref="Reopen"/> before the next call.</exception>
    internal void Fill(IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> batch, IReadOnlyCollection<SlotKey> floors)
    {
        if (floors.Where(below => below.Slot > FloorOf(below)).ToList() is [_, ..] raised)
            WriteAndTrim([], durable: false, raised);
        if (batch.Where(row => !SlotKey.TryParse(row.Key, out var slot) || slot.Slot >= FloorOf(slot)).ToList() is [_, ..] kept)
            WriteAndTrim(kept, durable: false, []);

        long FloorOf(SlotKey log) => TrimmedSlot.FloorOf(Read(log.FloorKey));
    }

    /// <summary>Tells the store that no further <see cref="Fill"/> follows.</summary>
    /// <exception cref="StoreException">The outcome is unknown. Call <see cref="Reopen"/> before the next call.</exception>
    internal void EndFill() { }

    /// <summary>The last slot of a log in which a proposal is accepted or chosen, with its record. Any thread may call this at any
    /// time.</summary>
    /// <param name="floor">The first slot to look at.</param>
    /// <returns>A slot below the floor if there is none; null if the store cannot tell.</returns>
    /// <exception cref="StoreException">The store is unreadable or damaged.</exception>
    internal LastSlot? FindLastSlot(SlotKey floor) => null;

    /// <summary>Whether a proposal is accepted or chosen in a register. A store need not decode the value.</summary>
    /// <exception cref="StoreException">The record is unreadable or damaged.</exception>
    internal bool Holds(RegisterKey key) => Read(key).Held is not null;

    /// <summary>Whether reads that miss the store's cache wait for a disk at present. Any thread may read it at any time.</summary>
    internal bool ReadsSlowly => false;

    /// <summary>Like <see cref="Read"/>, but null instead of reading a file.</summary>
    internal AcceptorState? ReadCached(RegisterKey key) => Read(key);

    /// <summary>Whether <see cref="FindLastSlot"/> would read no file.</summary>
    internal bool HasCachedLastSlot(SlotKey floor) => true;

    /// <summary>No release before 0.7 will open the store any more. So it may keep each grain's state in one row, unseen by its
    /// callers.</summary>
    /// <exception cref="StoreException">The outcome is unknown. Call <see cref="Reopen"/> before the next call.</exception>
    internal void UseRows() { }

    /// <summary>Whether it has <see cref="Purge"/>. Nothing is purged in a cluster with a store that has not.</summary>
    internal bool CanPurge => false;

    /// <summary>Deletes all slots of some logs and their floors, and writes records, in one durable <see cref="Write"/>. Deletions that an
    /// earlier <see cref="Trim"/> has left for later must not reach the slots that are written afterwards.</summary>
    /// <exception cref="StoreException">The outcome is unknown. Call <see cref="Reopen"/> before the next call.</exception>
    internal void Purge(IReadOnlyList<string> logs, IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> records) =>
        throw new StoreException($"{GetType().Name} cannot purge logs, which this cluster does. Use RocksDbRegisterStore.");

    /// <summary>Deletes registers and writes a record, in one <see cref="Write"/> that need not be durable. A store that cannot delete
    /// keeps their keys, without values.</summary>
    /// <exception cref="StoreException">The outcome is unknown. Call <see cref="Reopen"/> before the next call.</exception>
    internal void Delete(IReadOnlyList<RegisterKey> keys, KeyValuePair<RegisterKey, AcceptorState> record) =>
        Write([.. keys.Select(key => KeyValuePair.Create(key, AcceptorState.Initial)), record], durable: false);

    /// <summary>Forgets all memory and reads the state back from disk.</summary>
    /// <exception cref="StoreException">The state cannot be read. The store stays closed; try again.</exception>
    void Reopen();

    /// <summary>Counts one more start of the node. Returns the count, at least 1, once it is durable.</summary>
    /// <exception cref="StoreException">The outcome is unknown. Call <see cref="Reopen"/> before the next call.</exception>
    long RaiseIncarnation();
}
