using static Actors.Storage.RocksDb.Native;

namespace Actors.Storage.RocksDb;

/// <content>What removes deleted records from the files. Reads and writes go on meanwhile.</content>
internal sealed partial class Database
{
    /// <summary>Moves the write buffer of a family to a table, and begins a new write-ahead log, unless the buffer is empty.</summary>
    /// <exception cref="IOException">RocksDB's message.</exception>
    public void Flush(ColumnFamily family)
    {
        nint options = rocksdb_flushoptions_create(),
            error = 0;
        rocksdb_flush_cf(_handle, options, family.Handle, ref error);
        rocksdb_flushoptions_destroy(options);
        Require(error);
    }

    /// <summary>Rewrites the tables with keys of a range, also in the last level, to which RocksDB may have moved deletions as they
    /// were.</summary>
    /// <exception cref="IOException">It has failed. RocksDB tells why only in its log.</exception>
    public void Rewrite(ColumnFamily family, KeyRange keys)
    {
        const byte OnceInLastLevel = 3;
        var (options, errors) = (rocksdb_compactoptions_create(), BackgroundErrors);
        rocksdb_compactoptions_set_bottommost_level_compaction(options, OnceInLastLevel);
        rocksdb_compact_range_cf_opt(_handle, family.Handle, options, keys.First, keys.First.Length, keys.Last, keys.Last.Length);
        rocksdb_compactoptions_destroy(options);
        if (BackgroundErrors != errors)
            throw new IOException("RocksDB could not rewrite its tables: its file LOG says why.");
    }

    /// <summary>Replaces the manifest, which has the first and the last key of each table that has existed since it was begun.</summary>
    /// <exception cref="IOException">RocksDB's message.</exception>
    public void RenewManifest()
    {
        // The new manifest has the tables from before the change that begins it, so this family is rewritten twice.
        Rewrite(Meta, KeyRange.All);
        LimitManifest(bytes: "1", growthPercent: "0");
        Rewrite(Meta, KeyRange.All);
        // RocksDB's defaults.
        LimitManifest(bytes: "1073741824", growthPercent: "500");
    }

    /// <summary>The names of the tables that are in use.</summary>
    public HashSet<string> Tables() => [.. DescribeTables().Select(table => table.Name)];

    private void LimitManifest(string bytes, string growthPercent)
    {
        nint error = 0;
        rocksdb_set_db_options(_handle, 2, ["max_manifest_file_size", "max_manifest_space_amp_pct"], [bytes, growthPercent], ref error);
        Require(error);
    }
}
