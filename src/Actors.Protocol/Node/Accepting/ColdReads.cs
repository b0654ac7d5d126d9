using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Accepting;

/// <summary>Finds the messages whose answers would wait for the disk, so that other threads can first load their rows into the store's
/// cache. The acceptors then read by themselves, so no reply rests on what another thread has read.</summary>
internal sealed class ColdReads(AcceptorMemory memory)
{
    private static readonly ReadLast OfLog = new(WithValue: false);

    /// <summary>What to <see cref="Load"/> before the acceptors take an inherited part. Any thread may call this at any time.</summary>
    public List<RegisterMessage> Find(InheritanceStep part)
    {
        var store = memory.Store;
        if (!store.ReadsSlowly)
            return [];
        try
        {
            var registers = part.Registers.Where(row => store.ReadCached(row.Key) is null);
            var floors = part.Floors.Where(floor => store.ReadCached(floor.FloorKey) is null || !store.HasCachedLastSlot(floor));
            return [.. registers.Select(row => RegisterMessage.Inspect(row.Key)), .. floors.Select(floor => Before(floor.Log))];
        }
        catch (Exception exception) when (exception is StoreException or ObjectDisposedException)
        {
            // The acceptors reopen the store, or report the failure.
            return [];
        }
    }

    /// <summary>What to <see cref="Load"/> before some messages; null if nothing. Only for the thread of the acceptors.</summary>
    /// <exception cref="StoreException">The store cannot be read.</exception>
    public List<RegisterMessage>? Find(IReadOnlyList<RegisterMessage> messages)
    {
        if (!memory.Store.ReadsSlowly || memory.MustReopen)
            return null;
        List<RegisterMessage>? cold = null;
        for (var i = 0; i < messages.Count; i++)
        {
            var sent = messages[i];
            if (!IsCached(sent))
                (cold ??= []).Add(sent);
            if (sent.Message is Learn { Proposal.Value: var list } && PurgeList.GenerationOf(sent.Key) is not null)
                foreach (var purged in (PurgeList.Decode(list) ?? []).Select(Before).Where(log => !IsCached(log)))
                    (cold ??= []).Add(purged);
        }
        return cold;
    }

    /// <summary>Reads what the answer to a message will read. Any thread may call this at any time.</summary>
    /// <exception cref="StoreException">The store cannot be read.</exception>
    public void Load(RegisterMessage sent)
    {
        var store = memory.Store;
        if (SlotKey.TryParse(sent.Key, out var slot))
        {
            var floor = TrimmedSlot.FloorOf(store.Read(slot.FloorKey));
            if (sent.Message is ReadLast or Trim)
                store.FindLastSlot(new(slot.Log, floor));
            if (sent.Message is ReadLast || slot.Slot < floor)
                return;
        }
        if (VersionKeptBy(sent) is { } version)
            store.Read(version);
        store.Read(sent.Key);
    }

    private static RegisterMessage Before(string log) => new(new SlotKey(log, 0).Key, OfLog);

    private bool IsCached(RegisterMessage sent) =>
        sent.Message switch
        {
            ReadLast when SlotKey.TryParse(sent.Key, out var first) => memory.FindFloor(first.Log, isCacheOnly: true) is { } floor
                && memory.Store.HasCachedLastSlot(new(first.Log, floor)),
            Trim when SlotKey.TryParse(sent.Key, out var below) => IsTrimCached(below, sent.Key),
            _ => memory.IsCached(sent.Key) && (VersionKeptBy(sent) is not { } version || memory.IsCached(version)),
        };

    /// <summary>The slot that an acceptor must hold before a trim rides on an accept.</summary>
    private static RegisterKey? VersionKeptBy(RegisterMessage sent) =>
        sent.Message is Accept { Trims: true } ? SlotKey.StateSlotBefore(sent.Key)?.Key : null;

    /// <summary>A trim reads the store, whatever the acceptors remember. A node that lacks the version looks for its last one.</summary>
    private bool IsTrimCached(SlotKey below, RegisterKey key) =>
        memory.Store.ReadCached(below.FloorKey) is { } floor
        && (
            !SlotKey.IsOfGrain(key)
            || memory.Store.ReadCached(key) is { } version
                && (version.Held is not null || memory.Store.HasCachedLastSlot(new(below.Log, TrimmedSlot.FloorOf(floor))))
        );
}
