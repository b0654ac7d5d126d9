using System.Text.Json;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Repairing;

/// <summary>What a <see cref="RepairRound"/> asks of one store. Every request may be repeated.</summary>
/// <param name="Epoch">The epoch of the round.</param>
/// <param name="Head">The store's answer to <see cref="RepairKind.Open"/>; in that request, a new session.</param>
internal sealed record RepairRequest(RepairKind Kind, long Epoch, JournalHead Head, string[] Keys, long Chunk = 0, byte[]? Page = null)
{
    /// <summary>Reads the store, on any thread.</summary>
    /// <returns>The rest, for the thread of the acceptors. The session is checked there, so it has outlasted the read.</returns>
    /// <exception cref="StoreException">The store cannot be read.</exception>
    public Func<AcceptorEngine, byte[]> Prepare(IRegisterStore store)
    {
        var keys = Array.ConvertAll(Keys, key => new RegisterKey(key));
        var read = Kind switch
        {
            RepairKind.Scan => Read(() => ReplicaPages.Scan(store, keys is [var after] ? after : null)),
            RepairKind.Digests => Read(() => ReplicaPages.Digests(store, keys)),
            RepairKind.Values => Read(() => ReplicaPages.Values(store, keys)),
            _ => null,
        };
        var page = Kind is RepairKind.Store ? PageCodec.Decode(Page) : null;
        return acceptors =>
        {
            acceptors.Repairs.Require(Epoch, Kind is RepairKind.Open ? null : Head.Session);
            return read ?? Answer(acceptors.Repairs, store, keys, page);
        };

        byte[] Read(Func<StorePage> rows) => PageCodec.Encode(StoreGeneration.Read(store, rows));
    }

    private byte[] Answer(StoreRepairs repairs, IRegisterStore store, RegisterKey[] keys, StorePage? page)
    {
        switch (Kind)
        {
            case RepairKind.Open when repairs.Journal.Head is not null || ReplicaPages.CanScan(store):
                return JsonSerializer.SerializeToUtf8Bytes(repairs.Journal.Cut(Head.Session), JournalJson.Default.JournalHead);
            case RepairKind.Journal:
                return repairs.Journal.Read(Chunk, Head.End);
            case RepairKind.Store:
                foreach (var open in keys)
                    repairs.Journal.Add(open, null);
                return repairs.Take(page!) ? [1] : [];
            case RepairKind.Sync:
                repairs.Sync();
                break;
            case RepairKind.Drop:
                repairs.Journal.Drop(Head);
                break;
            case RepairKind.Forget:
                repairs.Journal.Forget();
                break;
            case RepairKind.Complete:
                repairs.Journal.Complete();
                break;
        }
        return [];
    }
}

/// <summary>The numbers travel between nodes.</summary>
internal enum RepairKind
{
    /// <summary>Answers with the journal's head, or with nothing if the store has no pages.</summary>
    Open,

    /// <inheritdoc cref="VoteJournal.Read"/>
    Journal,

    /// <inheritdoc cref="ReplicaPages.Scan"/>
    Scan,

    /// <inheritdoc cref="ReplicaPages.Digests"/>
    Digests,

    /// <inheritdoc cref="ReplicaPages.Values"/>
    Values,

    /// <summary>Stores a page of repairs, and journals the keys again. Answers with nothing if the page is outdated.</summary>
    Store,

    /// <inheritdoc cref="StoreRepairs.Sync"/>
    Sync,

    /// <inheritdoc cref="VoteJournal.Drop"/>
    Drop,

    /// <inheritdoc cref="VoteJournal.Complete"/>
    Complete,

    /// <inheritdoc cref="VoteJournal.Forget"/>
    Forget,
}
