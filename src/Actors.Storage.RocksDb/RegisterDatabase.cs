using System.Diagnostics;
using System.Text;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Register;

namespace Actors.Storage.RocksDb;

/// <summary>An open database. All reads, writes and checks go through it.</summary>
internal sealed class RegisterDatabase : IDisposable
{
    /// <summary>A slot of this size is probably a part of a larger value, and so not the last one.</summary>
    private const int PartBytesMin = RegisterValue.PartBytes;

    private readonly Database _database;
    private readonly StoreDirectory _directory;
    private readonly Lock _writing = new();

    // Each with the count of deletions before it.
    private readonly Dictionary<Snapshot, long> _frozen = [];
    private Exception? _failure;
    private ulong _synced,
        _log;
    private bool _isBegun;

    private RegisterDatabase(Database database, StoreDirectory directory) =>
        (_database, _directory, _log) = (database, directory, database.CurrentLog());

    /// <summary>Opens the database. All that is read afterwards is on disk, because RocksDB first moves the write-ahead log
    /// to a synced table.</summary>
    /// <exception cref="StoreException">The database is in use, damaged, incomplete or not accessible.</exception>
    internal static RegisterDatabase Open(StoreDirectory directory, RocksDbStoreOptions options)
    {
        Database? database = null;
        try
        {
            SalvageCopy.Delete(directory);
            Manifest.RequireIntact(directory);
            WriteAheadLog.EndAtHole(directory);
            database = new Database(
                DatabaseSettings.Of(options, create: directory.IsCreating),
                directory.Database,
                (DatabaseSettings.Registers(options), DatabaseSettings.Plain())
            );
            return new RegisterDatabase(database, directory);
        }
        // On Windows a tool of RocksDB holds the log too, and not only the file LOCK.
        catch (IOException exception)
            when (StoreDirectory.IsHeld(exception) || exception.Message.Contains("LOCK:", StringComparison.Ordinal))
        {
            throw StoreDirectory.InUse(directory.Path, exception);
        }
        catch
        {
            // Otherwise this process could not open it again.
            database?.Dispose();
            throw;
        }
    }

    internal ColumnFamily Meta => _database.Meta;

    /// <summary>For the work on its files, which changes no record.</summary>
    internal Database Files => _database;

    internal Deletions Deletions { get; } = new();

    internal ReadLatency Latency { get; } = new();

    internal string Statistics => _database.Statistics;

    /// <exception cref="StoreException">The record is damaged.</exception>
    internal long ReadSequence() => GetMeta(StoreSequence.Key) is { } record ? StoreSequence.FromRecord(record, _directory.Path) : 0;

    /// <inheritdoc cref="IRegisterStore.Read"/>
    internal AcceptorState Read(RegisterKey key, Snapshot? frozen = null)
    {
        if (frozen is null && ReadCached(key) is { } cached)
            return cached;
        var name = RegisterRecord.Key(key, stackalloc byte[RegisterKey.MaxBytes]);
        var began = Stopwatch.GetTimestamp();
        using var record = Get(name, _database.Registers, frozen);
        if (frozen is null)
            Latency.Observe(Stopwatch.GetElapsedTime(began));
        return record.Exists ? Decode(name, record.Bytes) : AcceptorState.Initial;
    }

    /// <inheritdoc cref="IRegisterStore.ReadCached"/>
    internal AcceptorState? ReadCached(RegisterKey key)
    {
        var name = RegisterRecord.Key(key, stackalloc byte[RegisterKey.MaxBytes]);
        if (!_database.TryGetCached(name, out var record))
            return null;
        using (record)
            return record.Exists ? Decode(name, record.Bytes) : AcceptorState.Initial;
    }

    /// <summary>The last slot of a log that has a proposal, from one on. Other registers may have names between the slots.</summary>
    /// <remarks>Most logs have a single slot, so it looks forward first. A search from the end also reads the blocks of the logs on either
    /// side, in each level.</remarks>
    /// <exception cref="StoreException">The slots cannot be read.</exception>
    internal LastSlot FindLastSlot(SlotKey floor)
    {
        if (FindLastSlot(floor, isCacheOnly: true) is { } cached)
            return cached;
        var began = Stopwatch.GetTimestamp();
        var found = FindLastSlot(floor, isCacheOnly: false)!;
        Latency.Observe(Stopwatch.GetElapsedTime(began));
        return found;
    }

    /// <returns>Null if only the cache may answer, and lacks a block.</returns>
    internal LastSlot? FindLastSlot(SlotKey floor, bool isCacheOnly)
    {
        var (first, last) = (Utf8(floor), Utf8(new SlotKey(floor.Log, SlotKey.SlotMax)));
        using var records = _database.Iterate(_database.Registers, first: first, end: [.. last, 0], isCacheOnly: isCacheOnly);
        LastSlot? found = null;
        records.Seek(first);
        if (records.IsValid && records.Value.Length < PartBytesMin)
        {
            found = SlotAt(records, floor.Log);
            records.Next();
        }
        if (records.IsValid)
            for (records.SeekBack(last); records.IsValid && (found = SlotAt(records, floor.Log)) is null; )
                records.Previous();
        if (isCacheOnly && records.FindError() is not null)
            return null;
        RequireReadable(records);
        return found ?? LastSlot.None;
    }

    private LastSlot? SlotAt(RecordIterator records, string log) =>
        SlotKey.TrySplit(RegisterKey.FromUtf8(records.Key), out var name, out var slot)
        && name.SequenceEqual(log)
        && Decode(records.Key, records.Value) is { Held: not null } state
            ? new(slot, state)
            : null;

    internal StoreMeta? ReadMeta() => GetMeta(StoreMeta.Key) is { } record ? StoreMeta.FromRecord(record, _directory.Path) : null;

    internal void WriteMeta(StoreMeta meta)
    {
        using var batch = new WriteBatch();
        batch.Put(StoreMeta.Key, meta.ToRecord(), Meta);
        Write(batch, durable: true);
    }

    /// <summary>The failure after which nothing may be read or written, because it is unknown what is on disk; null
    /// if there is none.</summary>
    internal Exception? Failure => Volatile.Read(ref _failure);

    /// <summary>Ends all use of the database because a file cannot be read. Lost data leaves a <see cref="DamageMark"/>.</summary>
    /// <param name="cause">What the reader has met.</param>
    /// <param name="file">The name of the file; null for the table that the cause names.</param>
    internal StoreException FailUnreadable(IOException cause, string? file = null)
    {
        var failure = new StoreException(
            $"The store at '{_directory.Path}' cannot be read: {cause.Message.TrimEnd('.')}. {StoreAdvice.For(cause)}",
            cause
        );
        if (StoreAdvice.IsLoss(cause))
            DamageMark.Write(_directory, DamageMark.PlaceOf(file ?? Table.NameIn(cause.Message)));
        Fail(failure);
        return failure;
    }

    /// <summary>Ends all use of the database if a compaction has met damage. Other failures wait for the next write.</summary>
    internal void CheckBackgroundWork()
    {
        try
        {
            if (Failure is null && _database.BackgroundErrors > 0)
                _database.RequireWritable();
        }
        catch (IOException exception)
        {
            FailIfTableIsLost(exception);
        }
    }

    /// <summary>A write-ahead log up to the end of a batch.</summary>
    internal StoreFile WrittenPartOf(string log)
    {
        lock (_writing)
            return StoreFile.At(log);
    }

    private void FailIfTableIsLost(Exception refusal)
    {
        if (
            refusal is IOException cause
            && StoreAdvice.IsLoss(cause)
            && (StoreAdvice.For(cause) is StoreAdvice.Damaged || Table.NameIn(cause.Message) is not null)
        )
            FailUnreadable(cause);
    }

    private void Fail(Exception failure) => Interlocked.CompareExchange(ref _failure, failure, null);

    internal void Write(WriteBatch batch, bool durable)
    {
        // One write at a time: RocksDB would merge the batches of several callers, and only one sync mark would remain.
        lock (_writing)
        {
            SyncMark.Append(batch, _synced);
            try
            {
                _database.Write(batch, durable);
                durable |= BeginLog(isSynced: durable);
            }
            catch (Exception exception)
            {
                FailIfTableIsLost(exception);
                Fail(exception);
                throw;
            }
            if (durable)
                _synced = _database.Sequence;
            if (batch.Deleted is { } deleted)
                Deletions.Add(deleted);
        }
    }

    /// <summary>Makes sure that the first batch of each write-ahead log is synced before the second is written. The log before may be
    /// deleted by then, and nothing else could tell whether a missing first page was never synced or was lost by the disk.</summary>
    /// <param name="isSynced">Whether the last batch is synced.</param>
    /// <returns>Whether it is synced now.</returns>
    private bool BeginLog(bool isSynced)
    {
        var log = _database.CurrentLog();
        // RocksDB may have begun the log after the batch. If the log was the same before the batch, the batch is in it.
        var isInIt = log == _log;
        if (isInIt && _isBegun)
            return isSynced;
        if (!isSynced)
            _database.SyncLog();
        (_log, _isBegun) = (log, isInIt);
        return true;
    }

    /// <summary>Deletes the stored slots of a log in a range, each by its own key, because other registers may have names between them. It
    /// skips the others: otherwise each node of a large cluster would write a deletion for each slot of every node.</summary>
    internal void Delete(WriteBatch batch, SlotKey first, SlotKey below)
    {
        var key = Utf8(first);
        for (var slot = first.Slot; slot < below.Slot; slot++)
        {
            SlotKey.Renumber(key, slot);
            if (_database.MayHave(key))
                batch.Delete(key);
        }
    }

    /// <summary>The keys of the stored slots of a log in a range; null if the range has more than so many rows.</summary>
    /// <exception cref="StoreException">The slots cannot be read.</exception>
    internal List<byte[]>? FindSlots(SlotKey first, SlotKey below, int most)
    {
        var (from, slots) = (Utf8(first), new List<byte[]>());
        using var records = _database.Iterate(_database.Registers, first: from, end: Utf8(below));
        for (records.Seek(from); records.IsValid && most-- > 0; records.Next())
            if (SlotKey.TrySplit(RegisterKey.FromUtf8(records.Key), out var log, out _) && log.SequenceEqual(first.Log))
                slots.Add(records.Key.ToArray());
        RequireReadable(records);
        return records.IsValid ? null : slots;
    }

    /// <summary>Deletes the floor of a log and all its slots, also any below the floor: without it, they would count again.</summary>
    /// <exception cref="StoreException">The slots cannot be read.</exception>
    internal void DeleteLog(WriteBatch batch, string log)
    {
        var first = new SlotKey(log, 0);
        using var records = _database.Iterate(_database.Registers, first: Utf8(first));
        for (records.SeekBack(Utf8(new SlotKey(log, SlotKey.SlotMax))); records.IsValid; records.Previous())
            if (SlotKey.TrySplit(RegisterKey.FromUtf8(records.Key), out var name, out _) && name.SequenceEqual(log))
                batch.Delete(records.Key);
        RequireReadable(records);
        batch.Delete(Encoding.UTF8.GetBytes(first.FloorKey.Value));
    }

    /// <summary>Deletes existing slots of a log below one, from a key on. It searches for existing slots, because slot numbers may have
    /// large gaps. It does not delete a range of keys, because other registers may have names between them.</summary>
    /// <param name="from">The key at which to begin.</param>
    /// <param name="below">The slot.</param>
    /// <param name="most">How many registers to read.</param>
    /// <returns>The key at which to continue, null if there is nothing left; and how many slots were deleted.</returns>
    /// <exception cref="StoreException">The slots cannot be read.</exception>
    internal (byte[]? Next, int Deleted) DeleteSlots(byte[] from, SlotKey below, int most)
    {
        var end = Utf8(below);
        using var writes = new WriteBatch();
        using var records = _database.Iterate(_database.Registers, end: end);
        var looked = 0;
        for (records.Seek(from); looked < most && records.IsValid; records.Next(), looked++)
            if (SlotKey.TryParse(new RegisterKey(Encoding.UTF8.GetString(records.Key)), out var slot) && slot.Log == below.Log)
                writes.Delete(records.Key);
        RequireReadable(records);
        var next = records.IsValid ? records.Key.ToArray() : null;
        if (writes.Count > 0)
            Write(writes, durable: false);
        return (next, writes.Count);
    }

    /// <summary>The slots that are still to be deleted: for each log, from the first one to its floor.</summary>
    /// <exception cref="StoreException">A record is damaged.</exception>
    internal List<(SlotKey First, SlotKey Below)> ReadUnswept()
    {
        var ranges = new List<(SlotKey, SlotKey)>();
        using var marks = _database.Iterate(Meta);
        for (marks.Seek(SweepMark.Prefix); marks.IsValid && marks.Key.StartsWith(SweepMark.Prefix); marks.Next())
        {
            var first = SweepMark.FromRecord(marks.Key, marks.Value, _directory.Path);
            if (TrimmedSlot.FloorOf(Read(first.FloorKey)) is > 0 and var floor)
                ranges.Add((first, new SlotKey(first.Log, floor)));
        }
        RequireReadable(marks);
        return ranges;
    }

    /// <summary>Frees the space of deleted slots. This may take long; reads and writes go on meanwhile.</summary>
    internal void Compact(SlotKey first, SlotKey below) => _database.CompactRange(Utf8(first), Utf8(below));

    /// <summary>Makes <see cref="Compact"/> end soon, now and in later calls.</summary>
    internal void CancelCompacting() => _database.DisableManualCompaction();

    /// <inheritdoc cref="IRegisterStore.Freeze"/>
    internal Snapshot Freeze()
    {
        lock (_frozen)
        {
            var deletions = Deletions.Count;
            var snapshot = _database.Freeze();
            _frozen.Add(snapshot, deletions);
            return snapshot;
        }
    }

    /// <summary>Whether a frozen state keeps what was deleted up to a <see cref="Deletions.Count"/>.</summary>
    internal bool IsFrozenBefore(long deletions)
    {
        lock (_frozen)
            return _frozen.Values.Any(before => before < deletions);
    }

    /// <summary>Releases a frozen state. If the database is closed, this has happened already.</summary>
    internal void Thaw(Snapshot frozen)
    {
        lock (_frozen)
            if (_frozen.Remove(frozen))
                _database.Release(frozen);
    }

    /// <inheritdoc cref="IRegisterStore.ReadPage"/>
    /// <param name="after">The key.</param>
    /// <param name="bytesMax">The approximate size of the page.</param>
    /// <param name="frozen">The frozen state to read; null for the present one.</param>
    /// <param name="end">The key before which the page ends; null for none.</param>
    internal StorePage ReadPage(RegisterKey? after, int bytesMax, Snapshot? frozen = null, byte[]? end = null)
    {
        var page = new List<KeyValuePair<RegisterKey, AcceptorState>>();
        using var records = _database.Iterate(_database.Registers, frozen, end: end);
        if (after is { } key)
            // The next possible key.
            records.Seek(Encoding.UTF8.GetBytes($"{key.Value}\0"));
        else
            records.SeekToFirst();
        for (var bytes = 0; records.IsValid && (bytes < bytesMax || page.Count == 0); records.Next())
        {
            var name = records.Key;
            var record = records.Value;
            page.Add(new(RegisterKey.FromUtf8(name), Decode(name, record)));
            bytes += name.Length + record.Length;
        }
        RequireReadable(records);
        return new StorePage(page, records.IsValid ? page[^1].Key : null, _database.EstimatedCount);
    }

    /// <inheritdoc cref="IStoreView.Scan"/>
    internal long Scan(RegisterKey? after, RowVisitor visit, Snapshot frozen)
    {
        using var records = _database.Iterate(_database.Registers, frozen);
        try
        {
            records.Seek(Encoding.UTF8.GetBytes($"{after?.Value}\0"));
            while (records.IsValid && records.Key is var key && visit(key, SealedRecord.Unseal(key, records.Value)))
                records.Next();
        }
        catch (InvalidDataException)
        {
            // Reports the damaged record, and closes the store.
            Decode(records.Key, records.Value);
            throw;
        }
        RequireReadable(records);
        return _database.EstimatedCount;
    }

    /// <inheritdoc cref="IRegisterStore.CompareRanges"/>
    /// <remarks>The write buffers are not compressed, their sizes are rough, and they may repeat rows of the files. So they count only if
    /// the files have the smaller share.</remarks>
    internal double? CompareRanges(string first, string middle, string end)
    {
        var withBuffers = Size(middle, withBuffers: false) == 0 || Size(end, withBuffers: true) > 2 * Size(end, withBuffers: false);
        return Size(middle, withBuffers) is > 0 and var part ? (double)Size(end, withBuffers) / part : null;

        // An empty array has no address.
        long Size(string upto, bool withBuffers) =>
            _database.SizeBetween(Encoding.UTF8.GetBytes(first is "" ? "\0" : first), Encoding.UTF8.GetBytes(upto), withBuffers);
    }

    public void Dispose()
    {
        lock (_frozen)
        {
            foreach (var frozen in _frozen.Keys)
                _database.Release(frozen);
            _frozen.Clear();
        }
        _database.Dispose();
    }

    internal static byte[] Utf8(SlotKey slot) => Encoding.UTF8.GetBytes(slot.Key.Value);

    internal byte[]? GetMeta(ReadOnlySpan<byte> key)
    {
        using var record = Get(key, Meta);
        return record.Exists ? record.Bytes.ToArray() : null;
    }

    private PinnedRecord Get(ReadOnlySpan<byte> key, ColumnFamily family, Snapshot? frozen = null)
    {
        try
        {
            return _database.Get(key, family, frozen);
        }
        catch (IOException exception)
        {
            throw FailUnreadable(exception);
        }
    }

    /// <summary>An iterator that has met damage looks as if it were at the end.</summary>
    private void RequireReadable(RecordIterator records)
    {
        if (records.FindError() is { } error)
            throw FailUnreadable(new IOException(error));
    }

    private AcceptorState Decode(ReadOnlySpan<byte> key, ReadOnlySpan<byte> record)
    {
        try
        {
            return RegisterRecord.Read(key, record, _directory.Path);
        }
        catch (StoreException failure)
        {
            DamageMark.Write(_directory, Encoding.UTF8.GetString(key));
            Fail(failure);
            throw;
        }
    }
}
