using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using System.Text;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Register;
using Actors.Storage.RocksDb.Pacing;

namespace Actors.Storage.RocksDb;

/// <summary>
/// The register store of a node in a directory of its local disk, for one process at a time. A durable <see cref="Write"/> that has
/// returned survives a power loss. A damaged store is refused and never repaired, because a repaired acceptor may have forgotten promises.
/// </summary>
/// <remarks>
/// Any failed write closes the store: <see cref="Read"/> and <see cref="Write"/> throw <see cref="StoreException"/> until
/// <see cref="Reopen"/> has succeeded. What was not synced may be missing after a power loss, in any order of its pages: the log ends at
/// the first batch that is not whole, so a write is there only if all before it are. Damage that looks exactly like it (a page of zeros or
/// the log's end cut off, in what was written with the last sync or since) cannot be told from it.
/// </remarks>
public sealed class RocksDbRegisterStore : IRegisterStore
{
    // Held shared by readers inside RocksDB, so that the database is not freed under them. Never disposed, because readers may still come.
    private readonly ReaderWriterLockSlim _gate = new();
    private readonly StoreDirectory _directory;
    private readonly RocksDbStoreOptions _options;
    private readonly RegisterBatch.Buffers _buffers = new();
    private readonly ReopenBackoff _backoff = new();
    private StoreMeta _meta;
    private RegisterDatabase? _database;
    private SlotSweep? _sweep;
    private RowConversion? _conversion;
    private volatile StoreVerification _verification;
    private volatile StoreCompaction _compaction;
    private volatile Exception? _failure;
    private bool _disposed;

    private RocksDbRegisterStore(StoreDirectory directory, RocksDbStoreOptions options, RegisterDatabase database, StoreMeta meta)
    {
        (_directory, _options) = (directory, options);
        Use(database, meta);
    }

    /// <inheritdoc/>
    public Guid StoreId => _meta.StoreId;

    /// <inheritdoc/>
    public long Sequence { get; private set; }

    /// <inheritdoc/>
    public Exception? Failure => Cause is { } failure ? StoreAdvice.WithCommand(failure, _meta.Node) ?? failure : null;

    /// <summary>The message of <see cref="Failure"/> if the store is damaged; otherwise null.</summary>
    internal string? Damage => StoreAdvice.WithCommand(Cause, _meta.Node)?.Message;

    private Exception? Cause => _failure ?? Volatile.Read(ref _database)?.Failure;

    /// <inheritdoc/>
    public long? SizeBytes => _directory.SizeOf(_ => true);

    /// <summary>Completes when all slots forgotten so far are deleted and their space is freed.</summary>
    internal Task Sweeping => _sweep!.Running;

    /// <summary>Whether no conversion to rows is due; null before the format of rows, and while the store is closed.</summary>
    internal bool? IsConverted => Volatile.Read(ref _conversion)?.IsOver;

    /// <summary>Paces the work that the store begins by itself. A node replaces this budget with its own.</summary>
    internal WorkBudget Budget { get; set; } = new(TimeProvider.System);

    /// <summary>Scrubs the store. Each opening has its own.</summary>
    internal StoreVerification Verification => _verification;

    /// <summary>Removes deleted registers from its files. Each opening has its own.</summary>
    internal StoreCompaction Compaction => _compaction;

    /// <summary>Its directory.</summary>
    internal string Location => _directory.Path;

    internal string Statistics => _database!.Statistics;

    internal StoreCounts Counts => Volatile.Read(ref _database)?.Counts ?? default;

    /// <summary>Opens the store in <paramref name="directory"/>. A missing or empty directory becomes a new store.</summary>
    /// <param name="directory">A directory on a local disk, used by nothing else.</param>
    /// <param name="node">The name of the node, 1 to 512 bytes of UTF-8. The store belongs to it permanently.</param>
    /// <param name="options">The defaults if null.</param>
    /// <exception cref="StoreException">The store is in use, damaged, of an unknown format, of another node or not accessible, or the
    /// directory holds no store.</exception>
    /// <exception cref="ArgumentException">The name or an option is out of its range.</exception>
    public static RocksDbRegisterStore Open(string directory, string node, RocksDbStoreOptions? options = null)
    {
        ArgumentException.ThrowIfNullOrEmpty(directory);
        ArgumentException.ThrowIfNullOrEmpty(node);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(Encoding.UTF8.GetByteCount(node), RegisterKey.MaxBytes, nameof(node));
        options ??= new RocksDbStoreOptions();
        options.Validate();
        var held = StoreDirectory.Acquire(directory);
        RegisterDatabase? database = null;
        try
        {
            (database, var meta) = StoreOpening.Run(held, node, options);
            return new RocksDbRegisterStore(held, options, database, meta);
        }
        catch (Exception exception)
        {
            database?.Dispose();
            held.Dispose();
            if (StoreAdvice.WithCommand(exception, node) is { } damage)
                throw damage;
            throw;
        }
    }

    /// <inheritdoc/>
    public AcceptorState Read(RegisterKey key) => Read(key, static (database, key) => database.Read(key));

    /// <inheritdoc/>
    public StorePage ReadPage(RegisterKey? after, int bytesMax) =>
        Read((after, bytesMax), static (database, page) => database.ReadPage(page.after, page.bytesMax));

    /// <inheritdoc/>
    public double? CompareRanges(string first, string middle, string end) =>
        Read((first, middle, end), static (database, keys) => database.CompareRanges(keys.first, keys.middle, keys.end));

    StorePage IRegisterStore.ReadPageBefore(byte[] end, RegisterKey? after, int bytesMax) =>
        Read((after, bytesMax, end), static (database, page) => database.ReadPage(page.after, page.bytesMax, end: page.end));

    LastSlot? IRegisterStore.FindLastSlot(SlotKey floor) => Read(floor, static (database, floor) => database.FindLastSlot(floor));

    bool IRegisterStore.Holds(RegisterKey key) => Read(key, static (database, key) => database.Holds(key));

    bool IRegisterStore.ReadsSlowly => Volatile.Read(ref _database)?.Latency.IsHigh == true;

    AcceptorState? IRegisterStore.ReadCached(RegisterKey key) => Read(key, static (database, key) => database.ReadCached(key));

    bool IRegisterStore.HasCachedLastSlot(SlotKey floor) =>
        Read(floor, static (database, floor) => database.FindLastSlot(floor, isCacheOnly: true) is not null);

    /// <summary>Reads a part of the database, which closes if that part is damaged or unreadable.</summary>
    /// <param name="part">The part, for the reader.</param>
    /// <param name="read">Reads it. Without a closure, because votes wait for it.</param>
    private TResult Read<TPart, TResult>(TPart part, Func<RegisterDatabase, TPart, TResult> read)
    {
        _gate.EnterReadLock();
        try
        {
            return read(Database, part);
        }
        catch (StoreException exception) when (StoreAdvice.WithCommand(exception, _meta.Node) is { } damage)
        {
            throw damage;
        }
        finally
        {
            _gate.ExitReadLock();
        }
    }

    /// <inheritdoc/>
    public IStoreView Freeze()
    {
        _gate.EnterReadLock();
        try
        {
            return new View(this, Database);
        }
        finally
        {
            _gate.ExitReadLock();
        }
    }

    /// <inheritdoc/>
    public void Write(IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> batch, bool durable) =>
        Commit(batch, durable, counts: durable);

    /// <inheritdoc/>
    public void Note(RegisterKey key, AcceptorState state) => Commit([new(key, state)], durable: true, counts: false);

    void IRegisterStore.Sync() =>
        Change(database =>
        {
            database.WriteMeta(_meta);
            return _meta;
        });

    void IRegisterStore.WriteAndTrim(
        IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> batch,
        bool durable,
        IReadOnlyCollection<SlotKey> floors
    ) => Commit(batch, durable, counts: durable, changes =>
        {
            foreach (var below in floors)
                changes.Trim(below);
        });

    /// <inheritdoc/>
    public void Trim(SlotKey below) => Commit([], durable: false, counts: false, changes => changes.Trim(below));

    void IRegisterStore.Fill(IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> batch, IReadOnlyCollection<SlotKey> floors) =>
        Commit(batch, durable: false, counts: false, changes =>
        {
            _conversion?.Defer();
            changes.IsFill = true;
            foreach (var below in floors)
                changes.Trim(below);
        });

    void IRegisterStore.EndFill() =>
        Change(_ =>
        {
            _conversion?.Resume();
            return _conversion;
        });

    bool IRegisterStore.CanPurge => true;

    void IRegisterStore.Purge(IReadOnlyList<string> logs, IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> records) =>
        Commit(records, durable: true, counts: true, changes =>
        {
            foreach (var log in logs)
                changes.Purge(log);
        });

    void IRegisterStore.Delete(IReadOnlyList<RegisterKey> keys, KeyValuePair<RegisterKey, AcceptorState> record) =>
        Commit([record], durable: false, counts: false, changes =>
        {
            // The earlier record too, so that compactions remove it from the files: it names a key, which may have a grain's id.
            foreach (var key in keys.Append(record.Key))
                changes.Delete(key);
        });

    void IRegisterStore.UseRows()
    {
        if (!_meta.HasRows)
            Change(database =>
            {
                database.WriteMeta(_meta with { HasRows = true });
                (_meta, database.HasRows) = (_meta with { HasRows = true }, true);
                var conversion = new RowConversion(database, _sweep!);
                conversion.FinishIfEmpty();
                return _conversion = conversion;
            });
    }

    /// <inheritdoc cref="RowConversion.Step"/>
    internal int ConvertPiece() => Read(this, static (_, store) => store._conversion!.Step());

    /// <param name="registers">What to write.</param>
    /// <param name="durable">Whether to sync it.</param>
    /// <param name="counts">Whether the write raises <see cref="Sequence"/>.</param>
    /// <param name="delete">Adds what the write deletes first.</param>
    private void Commit(
        IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> registers,
        bool durable,
        bool counts,
        Action<RegisterBatch>? delete = null
    )
    {
        ArgumentNullException.ThrowIfNull(registers, "batch");
        Change(database =>
        {
            using var alone = database.Changing.EnterScope();
            using var batch = new RegisterBatch(database, _sweep!, _buffers);
            delete?.Invoke(batch);
            foreach (var (key, state) in registers)
                batch.Put(key, state);
            if (counts)
                batch.Records.Put(StoreSequence.Key, StoreSequence.ToRecord(Sequence + 1, _buffers.Record), database.Meta);
            batch.Write(durable);
            return counts ? ++Sequence : Sequence;
        });
    }

    /// <inheritdoc/>
    public long RaiseIncarnation() =>
        Change(database =>
        {
            var raised = _meta with { Incarnation = _meta.Incarnation + 1 };
            database.WriteMeta(raised);
            _meta = raised;
            return raised.Incarnation;
        });

    /// <inheritdoc/>
    /// <remarks>After three attempts have found damage, calls repeat the last failure for a pause of at least a second.</remarks>
    public void Reopen()
    {
        if (_backoff.Waits && !_disposed && Failure is { } damage)
            throw new StoreException(damage.Message, damage);
        var began = Stopwatch.GetTimestamp();
        _gate.EnterWriteLock();
        try
        {
            ObjectDisposedException.ThrowIf(_disposed, this);
            // The store must not look healthy while it is being reopened.
            _failure = Cause;
            Close();
            var (database, meta) = StoreOpening.RunAgain(_directory, _meta, _options);
            Use(database, meta);
            _failure = null;
            _backoff.Reset();
        }
        catch (Exception exception) when (!_disposed)
        {
            _failure = exception;
            if (Damage is null)
                throw;
            _backoff.OnDamage(began);
            throw Failure!;
        }
        finally
        {
            _gate.ExitWriteLock();
        }
    }

    /// <summary>Waits for present readers, then closes the store. Afterwards every method throws
    /// <see cref="ObjectDisposedException"/>.</summary>
    public void Dispose()
    {
        _gate.EnterWriteLock();
        try
        {
            if (_disposed)
                return;
            _disposed = true;
            Close();
            _directory.Dispose();
        }
        finally
        {
            _gate.ExitWriteLock();
        }
    }

    [MemberNotNull(nameof(_meta), nameof(_compaction), nameof(_verification))]
    private void Use(RegisterDatabase database, StoreMeta meta)
    {
        (_database, _meta) = (database, meta);
        Sequence = database.ReadSequence();
        _sweep = new SlotSweep(database, () => Budget);
        try
        {
            _conversion = meta.HasRows ? new RowConversion(database, _sweep) : null;
            _compaction = new StoreCompaction(_directory, database, _sweep);
            _verification = new StoreVerification(_directory, database);
            if (_options.VerifyOnOpen)
                _ = _verification.ScrubOnOpenAsync(Budget);
        }
        catch
        {
            // The sweep may run already, and the caller frees the database.
            _sweep.Dispose();
            throw;
        }
    }

    private void Close()
    {
        _compaction.Dispose();
        _verification.Dispose();
        _sweep?.Dispose();
        _database?.Dispose();
        (_conversion, _sweep, _database) = (null, null, null);
    }

    private RegisterDatabase Database
    {
        get
        {
            ObjectDisposedException.ThrowIf(_disposed, this);
            if (Failure is { } failure)
                throw new StoreException(
                    $"The store at '{_directory.Path}' has closed after a failure, until its node reopens it: {failure.Message}",
                    failure
                );
            return _database!;
        }
    }

    private sealed class View(RocksDbRegisterStore store, RegisterDatabase database) : IStoreView
    {
        private readonly Snapshot _frozen = database.Freeze();
        private readonly Lock _lock = new();
        private bool _isThawed;

        public StorePage ReadPage(RegisterKey? after, int bytesMax) => Read(() => database.ReadPage(after, bytesMax, _frozen));

        StorePage IStoreView.ReadPageBefore(byte[] end, RegisterKey? after, int bytesMax) =>
            Read(() => database.ReadPage(after, bytesMax, _frozen, end));

        long? IStoreView.Scan(RegisterKey? after, RowVisitor visit) => Read(() => database.Scan(after, visit, _frozen));

        AcceptorState IStoreView.Read(RegisterKey key) => Read(() => database.Read(key, _frozen));

        private T Read<T>(Func<T> read)
        {
            store._gate.EnterReadLock();
            try
            {
                // A late request must not read a snapshot that RocksDB has freed.
                using var alone = _lock.EnterScope();
                return store._database == database && !_isThawed
                    ? read()
                    : throw new StoreException(
                        $"The store at '{store._directory.Path}' has closed during a backup or a copy. Start the backup or copy again."
                    );
            }
            finally
            {
                store._gate.ExitReadLock();
            }
        }

        public void Dispose()
        {
            store._gate.EnterReadLock();
            try
            {
                using var alone = _lock.EnterScope();
                _isThawed = true;
                database.Thaw(_frozen);
            }
            finally
            {
                store._gate.ExitReadLock();
            }
        }
    }

    private T Change<T>(Func<RegisterDatabase, T> change)
    {
        _gate.EnterReadLock();
        try
        {
            var database = Database;
            try
            {
                return change(database);
            }
            catch (Exception exception)
            {
                if (Damage is not null)
                    throw Failure!;
                _failure = exception;
                throw new StoreException(
                    $"Writing to the store at '{_directory.Path}' failed, and its outcome is unknown: {exception.Message} "
                        + $"The node answers nothing before it has reopened the store. {StoreAdvice.For(exception)}",
                    exception
                );
            }
        }
        finally
        {
            _gate.ExitReadLock();
        }
    }
}
