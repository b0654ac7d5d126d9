using System.Buffers.Binary;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Accepting;

/// <summary>Has the store of a node apply each <see cref="PurgeList"/> in turn, and keeps messages that mean one life of a log away from
/// all others.</summary>
/// <param name="memory">The store, and what the acceptors remember of it.</param>
internal sealed class StorePurges(AcceptorMemory memory)
{
    /// <summary>Logs that share a place of the table are refused together, which costs a writer a read. 4 MiB make that rare.</summary>
    private const int Places = 1 << 20;

    // For each place, by how many generations after _since a log of it was last purged. Purges up to _since are forgotten.
    private uint[]? _purged;
    private long _since = GenerationOf(memory.Store.Read);

    /// <summary>The last generation whose list the store has applied.</summary>
    public long Generation { get; private set; } = GenerationOf(memory.Store.Read);

    /// <summary>The same for any store, or view of one.</summary>
    /// <param name="read">Reads it: see <see cref="IRegisterStore.Read"/>.</param>
    public static long GenerationOf(Func<RegisterKey, AcceptorState> read) =>
        read(NodeKeys.OwnPurges).Chosen is { } record ? BinaryPrimitives.ReadInt64BigEndian(record.Value.Bytes.Span) : 0;

    /// <summary>Whether the store surely has the life of the log that a message means. A read is answered only in the store's own
    /// generation, so that its sender learns of each new one before it writes.</summary>
    public bool Admits(RegisterMessage message) =>
        message.Generation == Generation
        || !PurgeList.Covers(message.Key)
        || !SlotKey.TrySplit(message.Key, out var log, out _)
        || (
            message.Message is Read or ReadLast
                ? message is { Message: Read, Generation: RegisterMessage.AnyGeneration }
                : message.Generation < Generation && message.Generation >= _since + (_purged?[PlaceOf(log)] ?? 0)
        );

    /// <summary>Applies the decided list of a generation, durably, if that is the next one. The store keeps the list for those that have
    /// not applied it.</summary>
    /// <exception cref="StoreException">It is unknown whether it was applied.</exception>
    public void Apply(long generation, Proposal list)
    {
        if (generation != Generation + 1 || PurgeList.Decode(list.Value) is not { } logs)
            return;
        var decision = AcceptorState.Initial with { Chosen = list };
        memory.Keep(store =>
            store.Purge(logs, memory.Notes.WithPurge([new(PurgeList.KeyOf(generation), decision), RecordOf(generation)], logs))
        );
        // Below the floors that have gone, it remembers slots that the store no longer had.
        memory.Clear();
        Generation = generation;
        foreach (var log in logs)
            (_purged ??= new uint[Places])[PlaceOf(log)] = checked((uint)(generation - _since));
    }

    /// <summary>Puts a store that has no logs of states into a generation, durably.</summary>
    /// <exception cref="StoreException">It is unknown whether it is there.</exception>
    public void Begin(long generation)
    {
        memory.Keep(store => store.Note(NodeKeys.OwnPurges, RecordOf(generation).Value));
        OnReopened();
    }

    /// <summary>The store was read back. The write that failed may have been a purge, and be on disk all the same.</summary>
    public void OnReopened()
    {
        if (GenerationOf(memory.Store.Read) is var stored && stored != Generation)
            (Generation, _since, _purged) = (stored, stored, null);
    }

    private static KeyValuePair<RegisterKey, AcceptorState> RecordOf(long generation)
    {
        var bytes = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(bytes, generation);
        var record = IdentityProposal.Of(NodeKeys.OwnPurges, new RegisterValue(bytes, "application/vnd.actors.generation"));
        return new(NodeKeys.OwnPurges, AcceptorState.Initial with { Chosen = record });
    }

    /// <summary>FNV-1a, which is the same in each run of the simulation.</summary>
    private static int PlaceOf(ReadOnlySpan<char> log)
    {
        var hash = 2166136261;
        foreach (var character in log)
            hash = (hash ^ character) * 16777619;
        return (int)((hash ^ (hash >> 20)) % Places);
    }
}
