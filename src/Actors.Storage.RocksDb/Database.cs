using System.Globalization;
using static Actors.Storage.RocksDb.Native;

namespace Actors.Storage.RocksDb;

/// <summary>A family of an open database.</summary>
internal readonly record struct ColumnFamily(nint Handle);

/// <summary>A state of an open database that stays as it is, until it is released.</summary>
internal sealed class Snapshot(nint handle)
{
    internal nint Handle => handle;

    /// <summary>The options with which a single record of it is read.</summary>
    internal nint Reading { get; } = rocksdb_readoptions_create();
}

/// <summary>An open database of RocksDB with two families: the registers, and <see cref="Meta"/>.</summary>
internal sealed partial class Database : IDisposable
{
    private readonly nint _options,
        _reading = rocksdb_readoptions_create(),
        _cached = rocksdb_readoptions_create(),
        _durable = rocksdb_writeoptions_create(),
        _unlogged = rocksdb_writeoptions_create(),
        _lazy = rocksdb_writeoptions_create();
    private nint _handle;

    /// <param name="options">How to open it; it owns them.</param>
    /// <param name="directory">Where it is.</param>
    /// <param name="families">The options of the registers and of the other family.</param>
    /// <param name="isReadOnly">Whether its files stay unchanged.</param>
    /// <exception cref="IOException">RocksDB's message.</exception>
    public Database(nint options, string directory, (nint Registers, nint Meta) families, bool isReadOnly = false)
    {
        _options = options;
        rocksdb_writeoptions_set_sync(_durable, 1);
        rocksdb_writeoptions_disable_WAL(_unlogged, 1);
        rocksdb_readoptions_set_read_tier(_cached, CacheTier);
        var handles = new nint[2];
        nint error = 0;
        string[] names = ["default", DatabaseSettings.MetaFamily];
        nint[] settings = [families.Registers, families.Meta];
        _handle = isReadOnly
            ? rocksdb_open_for_read_only_column_families(options, directory, names.Length, names, settings, handles, 0, ref error)
            : rocksdb_open_column_families(options, directory, names.Length, names, settings, handles, ref error);
        rocksdb_options_destroy(families.Registers);
        rocksdb_options_destroy(families.Meta);
        if (error != 0)
            DestroyOptions();
        Require(error);
        (Registers, Meta) = (new ColumnFamily(handles[0]), new ColumnFamily(handles[1]));
    }

    public ColumnFamily Registers { get; }

    public ColumnFamily Meta { get; }

    /// <summary>What RocksDB counts, if it was told to.</summary>
    public string Statistics => TakeText(rocksdb_options_statistics_get_string(_options));

    /// <summary>About how many registers there are.</summary>
    public long EstimatedCount => long.Parse(Property("rocksdb.estimate-num-keys"), CultureInfo.InvariantCulture);

    /// <summary>The number of the last change.</summary>
    public ulong Sequence => rocksdb_get_latest_sequence_number(_handle);

    /// <summary>The number of the write-ahead log that the next change goes to.</summary>
    public ulong CurrentLog()
    {
        nint error = 0;
        var log = rocksdb_get_current_wal_file(_handle, ref error);
        Require(error);
        var number = rocksdb_wal_file_log_number(log);
        rocksdb_wal_file_destroy(log);
        return number;
    }

    /// <summary>A record, which may not exist.</summary>
    /// <exception cref="IOException">It cannot be read.</exception>
    public PinnedRecord Get(scoped ReadOnlySpan<byte> key, ColumnFamily family, Snapshot? frozen = null)
    {
        nint error = 0;
        var found = rocksdb_get_pinned_cf(_handle, frozen?.Reading ?? _reading, family.Handle, key, key.Length, ref error);
        Require(error);
        return new(found);
    }

    /// <summary>Like <see cref="Get"/> for a register, but false if that would read a file, or fail.</summary>
    public bool TryGetCached(scoped ReadOnlySpan<byte> key, out PinnedRecord record)
    {
        nint error = 0;
        record = new(rocksdb_get_pinned_cf(_handle, _cached, Registers.Handle, key, key.Length, ref error));
        if (error != 0)
            rocksdb_free(error);
        return error == 0;
    }

    /// <summary>False if there is surely no such register. It asks only buffers, filters and the cache, never the disk.</summary>
    public bool MayHave(ReadOnlySpan<byte> key) =>
        rocksdb_key_may_exist_cf(_handle, _reading, Registers.Handle, key, key.Length, 0, 0, 0, 0, 0) != 0;

    /// <exception cref="IOException">It is unknown what is on disk.</exception>
    public void Write(WriteBatch batch, bool durable) => Write(batch, durable ? _durable : _lazy);

    /// <summary>Writes to the buffer only. A crash before the next flush loses the batch.</summary>
    /// <exception cref="IOException">It is unknown what is on disk.</exception>
    public void WriteUnlogged(WriteBatch batch) => Write(batch, _unlogged);

    private void Write(WriteBatch batch, nint options)
    {
        nint error = 0;
        rocksdb_write(_handle, options, batch.Handle, ref error);
        Require(error);
    }

    /// <summary>Syncs the write-ahead log.</summary>
    /// <exception cref="IOException">It is unknown what is on disk.</exception>
    public void SyncLog()
    {
        nint error = 0;
        rocksdb_flush_wal(_handle, 1, ref error);
        Require(error);
    }

    public RecordIterator Iterate(
        ColumnFamily family,
        Snapshot? frozen = null,
        byte[]? first = null,
        byte[]? end = null,
        Predicate<long>? tables = null,
        bool isCacheOnly = false
    ) => new(_handle, family, frozen, first, end, tables, isCacheOnly);

    public string Property(string name) => TakeText(rocksdb_property_value(_handle, name));

    /// <summary>About how many bytes the registers from one key up to another take in the files; 0 if unknown.</summary>
    public unsafe long SizeBetween(byte[] first, byte[] end, bool withBuffers)
    {
        const byte Files = 2,
            FilesAndBuffers = 3;
        nint error = 0;
        fixed (byte* from = first)
        fixed (byte* to = end)
        {
            var firsts = stackalloc byte*[] { from };
            var ends = stackalloc byte*[] { to };
            rocksdb_approximate_sizes_cf_with_flags(
                _handle,
                Registers.Handle,
                1,
                firsts,
                first.Length,
                ends,
                end.Length,
                withBuffers ? FilesAndBuffers : Files,
                out var size,
                ref error
            );
            if (error == 0)
                return (long)size;
        }
        rocksdb_free(error);
        return 0;
    }

    public void CompactRange(byte[] first, byte[] end) => rocksdb_compact_range(_handle, first, first.Length, end, end.Length);

    /// <summary>Makes <see cref="CompactRange"/> end soon, now and in later calls.</summary>
    public void DisableManualCompaction() => rocksdb_disable_manual_compaction(_handle);

    public Snapshot Freeze()
    {
        var frozen = new Snapshot(rocksdb_create_snapshot(_handle));
        rocksdb_readoptions_set_snapshot(frozen.Reading, frozen.Handle);
        return frozen;
    }

    public void Release(Snapshot frozen)
    {
        rocksdb_readoptions_destroy(frozen.Reading);
        rocksdb_release_snapshot(_handle, frozen.Handle);
    }

    public void Dispose()
    {
        if (_handle == 0)
            return;
        rocksdb_column_family_handle_destroy(Registers.Handle);
        rocksdb_column_family_handle_destroy(Meta.Handle);
        rocksdb_close(_handle);
        _handle = 0;
        DestroyOptions();
    }

    private void DestroyOptions()
    {
        rocksdb_options_destroy(_options);
        rocksdb_readoptions_destroy(_reading);
        rocksdb_readoptions_destroy(_cached);
        rocksdb_writeoptions_destroy(_durable);
        rocksdb_writeoptions_destroy(_unlogged);
        rocksdb_writeoptions_destroy(_lazy);
    }
}
