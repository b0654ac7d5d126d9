using System.Buffers;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Row = System.Collections.Generic.KeyValuePair<Actors.Protocol.Register.RegisterKey, Actors.Protocol.Register.AcceptorState>;

namespace Actors.Protocol.Node.Accepting;

/// <summary>
/// Notes which rows of a store change, for named readers such as a chain of backups. A note is part of the write that it describes, so it
/// needs no sync of its own, and no crash leaves a change without it. A store without readers notes nothing.
/// </summary>
/// <remarks>For the thread of the acceptors. A reader that lags too far is dropped, and learns that from <see cref="Advance"/>.</remarks>
internal sealed class ChangeNotes(AcceptorMemory memory)
{
    /// <summary>A further reader takes the place of the one that lags most.</summary>
    public const int ReadersMax = 64;

    /// <summary>Deleting so many notes holds the acceptors for a fraction of a millisecond.</summary>
    private const int DeletedAtOnce = 64;

    private readonly ArrayBufferWriter<byte> _buffer = new();
    private readonly List<RegisterKey> _keys = [];
    private readonly List<Row> _rows = [];
    private Dictionary<string, NoteCursor> _readers = [];
    private NoteCursor _deleted,
        _last;

    /// <summary>How far a reader may lag: about four million writes.</summary>
    public long BytesMax { get; set; } = 256_000_000;

    /// <summary>The last note that no power loss undoes. Every vote that the node has answered is noted up to it.</summary>
    public NoteCursor Durable { get; private set; }

    /// <summary>No note after this one names a log that has been purged since.</summary>
    public long LastPurge { get; private set; }

    /// <summary>The place of each reader.</summary>
    public IReadOnlyDictionary<string, NoteCursor> Readers => _readers;

    /// <summary>The last note that all readers have passed.</summary>
    private NoteCursor Passed
    {
        get
        {
            var passed = _last;
            foreach (var place in _readers.Values)
                if (place.Number < passed.Number)
                    passed = place;
            return passed;
        }
    }

    /// <summary>Reads the state of the notes from a store that has just been opened, where all of them are durable.</summary>
    /// <exception cref="StoreException">The store cannot be read.</exception>
    public void Load()
    {
        var record = OwnRecord.In(memory.Store.Read(NodeKeys.OwnChanges), NotesJson.Default.NotesRecord);
        (_readers, _deleted) = (record?.Readers ?? [], record?.Deleted ?? default);
        _last = _deleted;
        for (var step = record is null ? 0 : 1L << 32; step > 0; step /= 2)
            _last = ChangeNote.Find(memory.Store.Read, _last.Number + step) ?? _last;
        (Durable, LastPurge) = (_last, _last.Number);
    }

    /// <summary>Syncs an empty note, so that all earlier changes are durable. An unknown reader begins there; a known one keeps its place.
    /// </summary>
    /// <param name="reader">The name of the reader, up to 200 characters of ASCII.</param>
    /// <param name="stamp">A new random id.</param>
    /// <exception cref="StoreException">It is unknown what was written.</exception>
    public NoteCursor Bookmark(string reader, Guid stamp)
    {
        memory.Keep(store =>
        {
            // A reader that was dropped just after its Advance may still find its notes, and must not read on across the gap.
            (var note, _last) = ChangeNote.After(_last, stamp, _readers.Count == 0 ? [ChangeNote.Gap] : [], _buffer);
            if (_readers.TryAdd(reader, _last) && _readers.Count > ReadersMax)
                _readers.Remove(_readers.MinBy(other => other.Value.Number).Key);
            store.Write([new(ChangeNote.KeyOf(_last.Number), note), Record()], durable: true);
        });
        return Durable = _last;
    }

    /// <summary>Moves a reader to a cursor, whose earlier notes it needs no more.</summary>
    /// <returns>Whether every change since is noted. If not, the reader has lost its place, and nothing has changed.</returns>
    /// <exception cref="StoreException">It is unknown what was written.</exception>
    public bool Advance(string reader, NoteCursor cursor)
    {
        // Before the reader's place, notes may be deleted, or the store may have taken none for a while.
        if (!_readers.TryGetValue(reader, out var place) || cursor.Number <= place.Number)
            return cursor == place && cursor != default;
        if (ChangeNote.Find(memory.Store.Read, cursor.Number) != cursor)
            return false;
        _readers[reader] = cursor;
        DeletePassed();
        return true;
    }

    /// <summary>Forgets a reader, if there is one of that name.</summary>
    /// <exception cref="StoreException">It is unknown what was written.</exception>
    public void Drop(string reader)
    {
        if (_readers.Remove(reader))
            DeletePassed();
    }

    /// <summary>Drops the readers that have not passed a note, and deletes some of the notes up to it.</summary>
    /// <returns>Whether they are all deleted; otherwise call it again.</returns>
    /// <exception cref="StoreException">It is unknown what was written.</exception>
    public bool Erase(long upto)
    {
        if (_deleted.Number >= Math.Min(upto, _last.Number))
            return true;
        DropWhere(place => place.Number < upto);
        DeletePassed();
        return false;
    }

    /// <summary>A batch with its notes, valid until the next call. The caller writes it at once, or has the store read back.</summary>
    /// <param name="batch">The rows.</param>
    /// <param name="durable">Whether the write is synced.</param>
    /// <param name="trims">The logs that the write trims or purges.</param>
    /// <exception cref="StoreException">It is unknown which earlier notes were deleted.</exception>
    public IReadOnlyCollection<Row> With(IReadOnlyCollection<Row> batch, bool durable, IEnumerable<SlotKey> trims)
    {
        Tidy();
        if (_readers.Count == 0)
            return batch;
        _keys.Clear();
        _rows.Clear();
        var stamp = _last.Stamp;
        foreach (var row in batch)
        {
            _rows.Add(row);
            _keys.Add(row.Key);
            stamp = row.Value.Accepted?.Proposal.Id.Value ?? stamp;
        }
        foreach (var below in trims)
            _keys.Add(below.FloorKey);
        for (var first = 0; first < _keys.Count; first += ChangeNote.KeysMax)
        {
            var keys = CollectionsMarshal.AsSpan(_keys).Slice(first, Math.Min(ChangeNote.KeysMax, _keys.Count - first));
            (var note, _last) = ChangeNote.After(_last, stamp, keys, _buffer);
            _rows.Add(new(ChangeNote.KeyOf(_last.Number), note));
        }
        if (durable)
            Durable = _last;
        return _rows;
    }

    /// <summary>The same for the records of a purge.</summary>
    public IReadOnlyCollection<Row> WithPurge(IReadOnlyCollection<Row> records, IReadOnlyList<string> logs)
    {
        var rows = With(records, durable: true, logs.Select(log => new SlotKey(log, 0)));
        if (logs.Count > 0)
            LastPurge = _last.Number;
        return rows;
    }

    /// <summary>Keeps the notes bounded. Each write deletes more of the needless ones than it adds.</summary>
    private void Tidy()
    {
        var passed = Passed;
        var overflows = _last.Bytes - passed.Bytes > BytesMax;
        if (overflows)
            DropWhere(place => _last.Bytes - place.Bytes > BytesMax);
        if (overflows || passed.Number - _deleted.Number >= (_readers.Count == 0 ? 1 : DeletedAtOnce))
            DeletePassed();
    }

    private void DropWhere(Func<NoteCursor, bool> lags) => _readers = _readers.Where(reader => !lags(reader.Value)).ToDictionary();

    /// <summary>Stores the readers, and deletes some notes that all have passed. It needs no sync: a power loss that brings a reader back
    /// also undoes the later writes, which have no notes.</summary>
    private void DeletePassed() =>
        memory.Keep(store =>
        {
            var (first, count) = (_deleted.Number + 1, (int)Math.Min(Passed.Number - _deleted.Number, DeletedAtOnce));
            _deleted = ChangeNote.Find(store.Read, _deleted.Number + count) ?? _deleted;
            store.Delete([.. Enumerable.Range(0, count).Select(i => ChangeNote.KeyOf(first + i))], Record());
        });

    private Row Record()
    {
        const string ContentType = "application/vnd.actors.changes+json";
        var record = OwnRecord.ToProposal(NodeKeys.OwnChanges, new(_deleted, _readers), NotesJson.Default.NotesRecord, ContentType);
        return new(NodeKeys.OwnChanges, AcceptorState.Initial with { Chosen = record });
    }
}

/// <summary>What a store records of its <see cref="ChangeNotes"/>.</summary>
/// <param name="Deleted">The last note that is deleted.</param>
/// <param name="Readers">The place of each reader.</param>
internal sealed record NotesRecord(NoteCursor Deleted, Dictionary<string, NoteCursor> Readers);

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(NotesRecord))]
internal sealed partial class NotesJson : JsonSerializerContext;
