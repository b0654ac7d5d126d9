using System.Text;
using Actors.Protocol.Node;
using Actors.Protocol.Register;

namespace Actors.Storage.RocksDb;

/// <summary>An open database. All reads, writes and checks go through it.</summary>
internal sealed partial class RegisterDatabase : IDisposable
{
    private readonly Database _database;
    private readonly StoreDirectory _directory;
    private readonly Lock _writing = new();

    // Each with the count of deletions before it.
    private readonly Dictionary<Snapshot, long> _frozen = [];
    private Exception? _failure;
    private ulong _synced,
        _log;
    private bool _isBegun,
        _isLogged = true;
    private long _gets,
        _rowWrites;

    private RegisterDatabase(Database database, StoreDirectory directory, RowCache rows) =>
        (_database, _directory, _log, IsNew, Rows) = (database, directory, database.CurrentLog(), directory.IsCreating, rows);

    /// <summary>Opens the database. All that is read afterwards is on disk, because RocksDB first moves the write-ahead log
    /// to a synced table.</summary>
    /// <exception cref="StoreException">The database is in use, damaged, incomplete or not accessible.</exception>
    internal static RegisterDatabase Open(StoreDirectory directory, RocksDbStoreOptions options)
    {
        Database? database = null;
        try
        {
            SalvageCopy.Delete(directory);
            Manifest.EndAtTear(directory);
            WriteAheadLog.EndAtHole(directory);
            database = new Database(
                DatabaseSettings.Of(options, create: directory.IsCreating),
                directory.Database,
                (DatabaseSettings.Registers(options), DatabaseSettings.Plain())
            );
            return new RegisterDatabase(database, directory, new(options.RowCacheBytes));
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

    /// <summary>Whether this opening has created the database.</summary>
    internal bool IsNew { get; }

    internal ColumnFamily Meta => _database.Meta;

    /// <summary>For the work on its files, which changes no record.</summary>
    internal Database Files => _database;

    internal Deletions Deletions { get; } = new();

    internal RowCache Rows { get; }

    internal StoreCounts Counts => new(Volatile.Read(ref _gets), Volatile.Read(ref _rowWrites));

    internal ReadLatency Latency { get; } = new();

    internal string Statistics => _database.Statistics;

    /// <summary>Held while a <see cref="RegisterBatch"/> is made and written.</summary>
    internal Lock Changing { get; } = new();

    /// <summary>Whether each write of a state goes to its <see cref="StateRow"/>. It is true before any row is written.</summary>
    internal bool HasRows
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    /// <summary>Whether a state without a row has no records either: see <see cref="RowConversion"/>.</summary>
    internal bool HasAllRows
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    /// <summary>While rows are deferred, at most so many states lack a row, and each has only a floor. Null at other times. Guarded by
    /// <see cref="Changing"/>: see <see cref="RowConversion.Defer"/>.</summary>
    internal long? BareFloors { get; set; }

    internal void CountRowWrite() => Interlocked.Increment(ref _rowWrites);

    /// <exception cref="StoreException">The record is damaged.</exception>
    internal long ReadSequence() => GetMeta(StoreSequence.Key) is { } record ? StoreSequence.FromRecord(record, _directory.Path) : 0;

    internal StoreMeta? ReadMeta() => GetMeta(StoreMeta.Key) is { } record ? StoreMeta.FromRecord(record, _directory.Path) : null;

    internal void WriteMeta(StoreMeta meta)
    {
        using var batch = new WriteBatch();
        batch.Put(StoreMeta.Key, meta.ToRecord(), Meta);
        Write(batch, durable: true);
    }

    /// <summary>Writes the first record of a new store, and gives its family a table. If the manifest is lost, only tables tell a salvage
    /// which families exist, and RocksDB drops the logged batches that touch an unknown family.</summary>
    internal void CreateMeta(StoreMeta meta)
    {
        WriteMeta(meta);
        _database.Flush(Meta);
        // The flush has ended the log, and the next one must begin with a synced batch: see BeginLog.
        (_log, _isBegun) = (_database.CurrentLog(), false);
        WriteMeta(meta);
    }

    /// <summary>The failure after which nothing may be read or written, because it is unknown what is on disk; null
    /// if there is none.</summary>
    internal Exception? Failure => Volatile.Read(ref _failure);

    /// <summary>Ends all use of the database because a file cannot be read. Lost data leaves a <see cref="DamageMark"/>.</summary>
    /// <param name="cause">What the reader has met.</param>
    /// <param name="file">The name of the file; null for the table that the cause names.</param>
    internal StoreException FailUnreadable(IOException cause, string? file = null)
    {
        var failure = StoreAdvice.Failure(
            $"The store at '{_directory.Path}' cannot be read: {cause.Message.TrimEnd('.')}.",
            StoreAdvice.For(cause),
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

    internal void Write(WriteBatch batch, bool durable) => Write(batch, durable, isLogged: true);

    /// <summary>Bypasses the write-ahead log. The batch must change registers only, because each family is flushed by itself.</summary>
    internal void WriteUnlogged(WriteBatch batch) => Write(batch, durable: false, isLogged: false);

    private void Write(WriteBatch batch, bool durable, bool isLogged)
    {
        // One write at a time: RocksDB would merge the batches of several callers, and only one sync mark would remain.
        lock (_writing)
        {
            SyncMark.Append(batch, _synced);
            try
            {
                UseLog(isLogged);
                if (isLogged)
                    _database.Write(batch, durable);
                else
                    _database.WriteUnlogged(batch);
                durable |= isLogged && BeginLog(isSynced: durable);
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

    /// <summary>Flushes both families between logged and unlogged writes, so that no write outlives an earlier one. That also ends the old
    /// logs: <see cref="LogSearch"/> would take the gap in the sequence numbers for a power loss, and cut off synced writes.</summary>
    private void UseLog(bool isLogged)
    {
        if (isLogged == _isLogged)
            return;
        _database.Flush(_database.Registers);
        // A damaged last record of the manifest may pass for torn. It must not be that of a table whose writes are in no log.
        using var filler = new WriteBatch();
        filler.Delete("filler"u8, Meta);
        _database.Write(filler, durable: false);
        _database.Flush(Meta);
        _isLogged = isLogged;
    }

    /// <summary>Makes sure that the first batch of each write-ahead log is synced before the second is written. The log before may be
    /// deleted by then, and nothing else could tell whether a missing first page was never synced or was lost by the disk.</summary>
    /// <param name="isSynced">Whether the last batch is synced.</param>
    /// <returns>Whether it is synced now.</returns>
    private bool BeginLog(bool isSynced)
    {
        // Asking for the log costs a system call. If a synced batch has begun a new log, the next unsynced batch is synced needlessly.
        if (isSynced && _isBegun)
            return true;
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

    private PinnedRecord Get(scoped ReadOnlySpan<byte> key, ColumnFamily family, Snapshot? frozen = null)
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
    internal void RequireReadable(RecordIterator records)
    {
        if (records.FindError() is { } error)
            throw FailUnreadable(new IOException(error));
    }
}

/// <summary>What a database has done since its opening.</summary>
/// <param name="Gets">How often RocksDB was asked for one record of the registers.</param>
/// <param name="RowWrites">How often a <see cref="StateRow"/> was written or deleted.</param>
internal readonly record struct StoreCounts(long Gets, long RowWrites);
