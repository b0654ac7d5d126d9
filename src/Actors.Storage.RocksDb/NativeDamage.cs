using System.Runtime.InteropServices;

namespace Actors.Storage.RocksDb;

// What StoreVerification and StoreSalvage need.
internal static partial class Native
{
    [LibraryImport(Library)]
    internal static partial nint rocksdb_file_checksum_gen_crc32c_factory_create();

    [LibraryImport(Library)]
    internal static partial void rocksdb_file_checksum_gen_factory_destroy(nint factory);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_file_checksum_gen_factory(nint options, nint factory);

    [LibraryImport(Library)]
    internal static partial void rocksdb_verify_checksum(nint database, ref nint error);

    [LibraryImport(Library)]
    internal static partial void rocksdb_writeoptions_disable_WAL(nint options, int disable);

    [LibraryImport(Library)]
    internal static partial void rocksdb_writeoptions_set_no_slowdown(nint options, byte fails);

    [LibraryImport(Library)]
    internal static partial nint rocksdb_livefiles_storage_info_options_create();

    [LibraryImport(Library)]
    internal static partial void rocksdb_livefiles_storage_info_options_destroy(nint options);

    [LibraryImport(Library)]
    internal static partial void rocksdb_livefiles_storage_info_options_set_include_checksum_info(nint options, byte include);

    [LibraryImport(Library)]
    internal static partial void rocksdb_livefiles_storage_info_options_set_wal_size_for_flush(nint options, ulong bytes);

    [LibraryImport(Library)]
    internal static partial nint rocksdb_get_livefiles_storage_info(nint database, nint options, ref nint error);

    [LibraryImport(Library)]
    internal static partial void rocksdb_livefiles_storage_info_destroy(nint files);

    [LibraryImport(Library)]
    internal static partial nint rocksdb_livefiles_storage_info_count(nint files);

    [LibraryImport(Library)]
    internal static partial nint rocksdb_livefiles_storage_info_relative_filename(nint files, nint index);

    [LibraryImport(Library)]
    internal static partial long rocksdb_livefiles_storage_info_size(nint files, nint index);

    [LibraryImport(Library)]
    internal static partial nint rocksdb_livefiles_storage_info_file_checksum(nint files, nint index);

    [LibraryImport(Library)]
    internal static partial nint rocksdb_livefiles_storage_info_file_checksum_func_name(nint files, nint index);

    [LibraryImport(Library)]
    internal static partial nint rocksdb_livefiles_column_family_name(nint files, int index);

    [LibraryImport(Library)]
    internal static partial int rocksdb_livefiles_level(nint files, int index);

    [LibraryImport(Library)]
    internal static partial nint rocksdb_livefiles_smallestkey(nint files, int index, out nint length);

    [LibraryImport(Library)]
    internal static partial nint rocksdb_livefiles_largestkey(nint files, int index, out nint length);

    [LibraryImport(Library)]
    internal static partial void rocksdb_options_set_skip_stats_update_on_db_open(nint options, byte skip);

    [LibraryImport(Library, StringMarshalling = StringMarshalling.Utf8)]
    internal static partial nint rocksdb_open_for_read_only_column_families(
        nint options,
        string path,
        int count,
        string[] names,
        nint[] familyOptions,
        [Out] nint[] families,
        byte refusesLogs,
        ref nint error
    );

    [LibraryImport(Library, StringMarshalling = StringMarshalling.Utf8)]
    internal static partial void rocksdb_repair_db(nint options, string path, ref nint error);

    [LibraryImport(Library)]
    internal static unsafe partial void rocksdb_readoptions_set_table_filter(
        nint options,
        nint state,
        delegate* unmanaged<nint, void> release,
        delegate* unmanaged<nint, nint, byte> includes
    );

    [LibraryImport(Library)]
    internal static partial long rocksdb_table_properties_orig_file_number(nint properties);
}
