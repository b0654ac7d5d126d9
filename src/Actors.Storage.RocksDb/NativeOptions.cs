using System.Runtime.InteropServices;

namespace Actors.Storage.RocksDb;

// What DatabaseSettings sets.
internal static partial class Native
{
    [LibraryImport(Library)]
    internal static partial nint rocksdb_options_create();

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_destroy(nint options);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_create_if_missing(nint options, byte create);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_create_missing_column_families(nint options, byte create);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_paranoid_checks(nint options, byte check);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_wal_recovery_mode(nint options, int mode);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_recycle_log_file_num(nint options, nint count);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_max_total_wal_size(nint options, ulong bytes);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_max_open_files(nint options, int count);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_table_cache_numshardbits(nint options, int bits);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_uncache_aggressiveness(nint options, uint effort);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_info_log_level(nint options, int level);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_max_log_file_size(nint options, nint bytes);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_keep_log_file_num(nint options, nint count);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_stats_dump_period_sec(nint options, uint seconds);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_stats_persist_period_sec(nint options, uint seconds);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_track_and_verify_wals_in_manifest(nint options, byte track);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_avoid_flush_during_recovery(nint options, byte avoid);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_enable_statistics(nint options);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_ratelimiter(nint options, nint limiter);

    [LibraryImport(Library)]
    internal static partial nint rocksdb_ratelimiter_create_with_mode(long bytesPerSecond, long refill, int fairness, int mode, byte tunes);

    [LibraryImport(Library)]
    internal static partial void rocksdb_ratelimiter_destroy(nint limiter);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_delayed_write_rate(nint options, ulong bytesPerSecond);

    [LibraryImport(Library)]
    internal static partial nint rocksdb_options_statistics_get_string(nint options);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_write_buffer_size(nint options, nint bytes);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_max_write_buffer_number(nint options, int count);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_level0_slowdown_writes_trigger(nint options, int files);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_level0_stop_writes_trigger(nint options, int files);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_memtable_prefix_bloom_size_ratio(nint options, double ratio);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_memtable_whole_key_filtering(nint options, byte filter);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_memtable_op_scan_flush_trigger(nint options, uint rows);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_compression(nint options, int kind);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_block_based_table_factory(nint options, nint table);

    [LibraryImport(Library)]
    internal static partial nint rocksdb_block_based_options_create();

    [LibraryImport(Library)]
    internal static partial void rocksdb_block_based_options_destroy(nint table);

    [LibraryImport(Library)]
    internal static partial void rocksdb_block_based_options_set_block_cache(nint table, nint cache);

    [LibraryImport(Library)]
    internal static partial void rocksdb_block_based_options_set_no_block_cache(nint table, byte none);

    [LibraryImport(Library)]
    internal static partial void rocksdb_block_based_options_set_cache_index_and_filter_blocks(nint table, byte cache);

    [LibraryImport(Library)]
    internal static partial void rocksdb_block_based_options_set_index_type(nint table, int kind);

    [LibraryImport(Library)]
    internal static partial void rocksdb_block_based_options_set_filter_policy(nint table, nint filter);

    [LibraryImport(Library)]
    internal static partial nint rocksdb_cache_create_lru(nint bytes);

    [LibraryImport(Library)]
    internal static partial void rocksdb_cache_destroy(nint cache);

    [LibraryImport(Library)]
    internal static partial nint rocksdb_filterpolicy_create_bloom_full(double bitsPerKey);
}
