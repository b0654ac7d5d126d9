using System.Buffers;
using System.Text.Json;
using System.Text.Json.Serialization;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Accepting;

/// <summary>The votes of one store that have not been compared with the other replicas yet, as chunks of <see cref="JournalEntry"/>. The
/// journal is in memory, so a vote costs no further write. A graceful stop saves the journal.</summary>
/// <remarks>For the thread of the acceptors. Nothing is recorded outside a session.</remarks>
internal sealed class VoteJournal
{
    private const int ChunkBytes = 60 * 1024;
    private const string ContentType = "application/vnd.actors.journal";

    private readonly List<byte[]> _chunks = [];
    private readonly ArrayBufferWriter<byte> _open = new();
    private long _bytes,
        _entries;

    /// <summary>The size at which the session ends: about 400,000 votes.</summary>
    public long BytesMax { get; set; } = 32 * 1024 * 1024;

    /// <summary>The session and its closed chunks; null outside a session.</summary>
    public JournalHead? Head { get; private set; }

    /// <summary>Closes the open chunk. Outside a session, begins one with the given id.</summary>
    public JournalHead Cut(Guid session)
    {
        if (_open.WrittenCount > 0)
        {
            _chunks.Add(_open.WrittenSpan.ToArray());
            _bytes += _open.WrittenCount;
            _open.Clear();
        }
        return Head = Head is null ? new(session) : Head with { End = Head.First + _chunks.Count, Entries = _entries };
    }

    /// <summary>Ends the session, because the store may lose writes, or take writes that the journal does not record.</summary>
    public void End()
    {
        (Head, _bytes, _entries) = (null, 0, 0);
        _chunks.Clear();
        _open.Clear();
    }

    /// <inheritdoc cref="JournalEntry.Write"/>
    public void Add(RegisterKey key, AcceptorState? state)
    {
        if (Head is null)
            return;
        JournalEntry.Write(_open, key, state);
        _entries++;
        if (_open.WrittenCount >= ChunkBytes)
            Cut(Head.Session);
        if (_bytes > BytesMax)
            End();
    }

    /// <summary>A count in one byte, and so many chunks of a range. While a node is down, each round leaves a small chunk.</summary>
    /// <exception cref="OtherConfigurationException">The first chunk was dropped.</exception>
    public byte[] Read(long first, long end)
    {
        if (first < Head!.First || first >= end || end > Head.End)
            throw new OtherConfigurationException("Another node compares the replicas at the same time.");
        var (start, count, bytes) = ((int)(first - Head.First), 0, 0);
        do bytes += _chunks[start + count++].Length;
        while (count < Math.Min(end - first, byte.MaxValue) && bytes + _chunks[start + count].Length <= ChunkBytes);
        var answer = new byte[1 + bytes];
        answer[0] = (byte)count;
        for (int chunk = start, at = 1; at < answer.Length; at += _chunks[chunk++].Length)
            _chunks[chunk].CopyTo(answer, at);
        return answer;
    }

    /// <summary>Drops the chunks of an earlier head.</summary>
    public void Drop(JournalHead compared)
    {
        if (compared.End <= Head!.First)
            return;
        _chunks.RemoveRange(0, (int)(compared.End - Head.First));
        (Head, _bytes) = (Head with { First = compared.End, Dropped = compared.Entries }, _chunks.Sum(chunk => chunk.Length));
    }

    /// <summary>A scan has compared all votes from before the session.</summary>
    public void Complete() => Head = Head! with { IsComplete = true };

    /// <summary>A round has found more undecided votes than the journals keep.</summary>
    public void Forget() => Head = Head! with { LacksUndecided = true };

    /// <summary>Stores the session. The store must take no write afterwards.</summary>
    /// <exception cref="StoreException">The session may be lost.</exception>
    public void Save(IRegisterStore store, long epoch)
    {
        if (Head is null)
            return;
        var saved = new SavedJournal(epoch, Cut(Head.Session));
        var rows = _chunks.Select((chunk, i) => Row(KeyOf(i), chunk));
        store.Write(
            [.. rows, Row(NodeKeys.OwnJournal, JsonSerializer.SerializeToUtf8Bytes(saved, JournalJson.Default.SavedJournal))],
            false
        );
        store.Sync();
    }

    /// <summary>Resumes a saved session, and deletes it durably: after a crash, it would lack the later votes.</summary>
    /// <exception cref="StoreException">The store cannot be read or written.</exception>
    public void Load(IRegisterStore store, long epoch)
    {
        if (OwnRecord.In(store.Read(NodeKeys.OwnJournal), JournalJson.Default.SavedJournal) is not { Head: var head } saved)
            return;
        RegisterKey[] keys = [.. Enumerable.Range(0, (int)(head.End - head.First)).Select(KeyOf)];
        if (saved.Epoch == epoch)
        {
            _chunks.AddRange(keys.Select(key => store.Read(key).Chosen!.Value.Bytes.ToArray()));
            (Head, _bytes, _entries) = (head, _chunks.Sum(chunk => chunk.Length), head.Entries);
        }
        store.Delete(keys, new(NodeKeys.OwnJournal, AcceptorState.Initial));
        store.Sync();
    }

    private static RegisterKey KeyOf(int chunk) => new($"{NodeKeys.OwnJournal}-{chunk}");

    private static KeyValuePair<RegisterKey, AcceptorState> Row(RegisterKey key, byte[] bytes) =>
        new(key, AcceptorState.Initial with { Chosen = IdentityProposal.Of(key, new(bytes, ContentType)) });
}

/// <summary>The state of a <see cref="VoteJournal"/>.</summary>
/// <param name="Session">A random id. During a session, the store stays in one epoch, loses no write, and journals each vote.</param>
/// <param name="IsComplete">Whether the votes from before the session were compared too.</param>
/// <param name="First">The number of the first chunk.</param>
/// <param name="End">The number after the last chunk.</param>
/// <param name="Dropped">The session's entries before <paramref name="First"/>.</param>
/// <param name="Entries">The session's entries before <paramref name="End"/>.</param>
/// <param name="LacksUndecided">Whether undecided votes were dropped. A decision may then be only in the journal of its last voter.</param>
internal sealed record JournalHead(
    Guid Session,
    bool IsComplete = false,
    long First = 0,
    long End = 0,
    long Dropped = 0,
    long Entries = 0,
    bool LacksUndecided = false
);

internal sealed record SavedJournal(long Epoch, JournalHead Head);

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(SavedJournal))]
internal sealed partial class JournalJson : JsonSerializerContext;
