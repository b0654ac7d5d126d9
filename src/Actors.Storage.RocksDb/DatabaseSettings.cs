using static Actors.Storage.RocksDb.Native;

namespace Actors.Storage.RocksDb;

/// <summary>RocksDB's settings: strict about damage, bounded in memory, quiet when idle. Each belongs to the caller.</summary>
internal static class DatabaseSettings
{
    /// <summary>The family of what is no register.</summary>
    internal const string MetaFamily = "meta";

    internal const double BloomBitsPerKey = 10;

    private const double BufferBloomRatio = 0.02;
    private const int KiB = 1024,
        MetaBufferBytes = 4 * KiB * KiB,
        UnmergedBytesMax = 1024 * KiB * KiB,
        UncacheEffort = 300,
        SkippedRowsToFlush = 5_000,
        LogFileBytes = 1024 * KiB,
        CompactedBytesPerSecondMax = 640 * KiB * KiB;

    // Values of RocksDB's enumerations.
    private const int AbsoluteConsistency = 1,
        SkipCorruptedRecords = 3,
        Warnings = 2,
        PartitionedIndex = 2,
        ReadsOnly = 0,
        Uncompressed = 0,
        Lz4 = 4;

    internal static nint Of(RocksDbStoreOptions options, bool create)
    {
        var settings = rocksdb_options_create();
        rocksdb_options_set_create_if_missing(settings, Flag(create));
        rocksdb_options_set_create_missing_column_families(settings, Flag(create));
        rocksdb_options_set_paranoid_checks(settings, 1);
        // WriteAheadLog has already cut off what a power loss may leave. The default, PointInTime, would open with the writes before
        // any damage, and so forget synced promises.
        rocksdb_options_set_wal_recovery_mode(settings, AbsoluteConsistency);
        // In a recycled log, any damage counts as the end.
        rocksdb_options_set_recycle_log_file_num(settings, 0);
        // Without a limit, the one record of the meta family would keep every log alive.
        rocksdb_options_set_max_total_wal_size(settings, 4 * (ulong)options.WriteBufferBytes);
        rocksdb_options_set_max_open_files(settings, options.MaxOpenFiles);
        // With RocksDB's 64 shards, the fullest shard closes files long before the limit.
        rocksdb_options_set_table_cache_numshardbits(settings, 2);
        rocksdb_options_set_info_log_level(settings, Warnings);
        rocksdb_options_set_max_log_file_size(settings, LogFileBytes);
        rocksdb_options_set_keep_log_file_num(settings, 2);
        rocksdb_options_set_stats_dump_period_sec(settings, 0);
        rocksdb_options_set_stats_persist_period_sec(settings, 0);
        rocksdb_options_set_track_and_verify_wals_in_manifest(settings, 1);
        // Everything read after opening must be on disk, not only in the page cache of a disk whose last sync failed.
        rocksdb_options_set_avoid_flush_during_recovery(settings, 0);
        // The manifest keeps a checksum of each new table, so that a scrub covers every byte, and bypasses the block cache.
        var checksums = rocksdb_file_checksum_gen_crc32c_factory_create();
        rocksdb_options_set_file_checksum_gen_factory(settings, checksums);
        rocksdb_file_checksum_gen_factory_destroy(checksums);
        PaceCompactions(settings);
        if (options.CollectStatistics)
            rocksdb_options_enable_statistics(settings);
        return settings;
    }

    /// <summary>Opens a database although tables or batches are missing. Never for a store that votes.</summary>
    internal static nint Lenient()
    {
        var settings = Of(new(), create: false);
        rocksdb_options_set_paranoid_checks(settings, 0);
        rocksdb_options_set_skip_stats_update_on_db_open(settings, 1);
        rocksdb_options_set_wal_recovery_mode(settings, SkipCorruptedRecords);
        return settings;
    }

    internal static nint Registers(RocksDbStoreOptions options)
    {
        var cache = rocksdb_cache_create_lru((nint)options.BlockCacheBytes);
        var table = rocksdb_block_based_options_create();
        rocksdb_block_based_options_set_block_cache(table, cache);
        // Every new key asks the filter of every table, so all filters stay in memory: 10 bits a register.
        rocksdb_block_based_options_set_cache_index_and_filter_blocks(table, 0);
        // An index has a key for each block of 4 KiB, and so for each large value. In parts, it lies in the cache.
        rocksdb_block_based_options_set_index_type(table, PartitionedIndex);
        rocksdb_block_based_options_set_filter_policy(table, rocksdb_filterpolicy_create_bloom_full(BloomBitsPerKey));
        var settings = Family(table, (nint)options.WriteBufferBytes, options.Compress ? Lz4 : Uncompressed);
        rocksdb_cache_destroy(cache);
        // Otherwise the blocks of deleted files would fill a large cache, however small the store is.
        rocksdb_options_set_uncache_aggressiveness(settings, UncacheEffort);
        rocksdb_options_set_max_write_buffer_number(settings, 2);
        // RocksDB throttles writes at 20 unmerged files. Small buffers would get there before the pace of compactions has risen.
        var files = (int)Math.Clamp(UnmergedBytesMax / options.WriteBufferBytes, 20, 100);
        rocksdb_options_set_level0_slowdown_writes_trigger(settings, files);
        rocksdb_options_set_level0_stop_writes_trigger(settings, 2 * files);
        rocksdb_options_set_memtable_prefix_bloom_size_ratio(settings, BufferBloomRatio);
        // Most requested keys are new. A filter detects that without a walk through the buffer's list.
        rocksdb_options_set_memtable_whole_key_filtering(settings, 1);
        // A scan walks over all that was deleted in the buffer. On a quiet node, the buffer would stay for days.
        rocksdb_options_set_memtable_op_scan_flush_trigger(settings, SkippedRowsToFlush);
        return settings;
    }

    /// <summary>A family without cache and filters. Its tables open even if a filter or a part of an index is damaged.</summary>
    internal static nint Plain()
    {
        var table = rocksdb_block_based_options_create();
        rocksdb_block_based_options_set_no_block_cache(table, 1);
        return Family(table, MetaBufferBytes, Uncompressed);
    }

    /// <summary>At full speed, a compaction delays the syncs of votes by hundreds of milliseconds. After an idle second, RocksDB's rate
    /// limit is a twentieth of the maximum. While compactions lag, it doubles in 4 s, so it gives way before writes stall. Only reads
    /// are limited, so flushes, which writes wait for, keep their speed.</summary>
    private static void PaceCompactions(nint settings)
    {
        const int RefillMicroseconds = 2_500,
            Fairness = 10;
        var limiter = rocksdb_ratelimiter_create_with_mode(CompactedBytesPerSecondMax, RefillMicroseconds, Fairness, ReadsOnly, tunes: 1);
        rocksdb_options_set_ratelimiter(settings, limiter);
        rocksdb_ratelimiter_destroy(limiter);
        // RocksDB's default without a limiter. Otherwise it takes the limiter's rate, and would hardly slow writes before it stops them.
        rocksdb_options_set_delayed_write_rate(settings, 16 * KiB * KiB);
    }

    private static nint Family(nint table, nint bufferBytes, int compression)
    {
        var settings = rocksdb_options_create();
        rocksdb_options_set_write_buffer_size(settings, bufferBytes);
        rocksdb_options_set_compression(settings, compression);
        rocksdb_options_set_block_based_table_factory(settings, table);
        rocksdb_block_based_options_destroy(table);
        return settings;
    }

    private static byte Flag(bool value) => value ? (byte)1 : (byte)0;
}
