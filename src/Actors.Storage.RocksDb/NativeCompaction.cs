using System.Runtime.InteropServices;

namespace Actors.Storage.RocksDb;

// What StoreCompaction needs.
internal static partial class Native
{
    [LibraryImport(Library)]
    internal static partial nint rocksdb_flushoptions_create();

    [LibraryImport(Library)]
    internal static partial void rocksdb_flushoptions_destroy(nint options);

    [LibraryImport(Library)]
    internal static partial void rocksdb_flush_cf(nint database, nint options, nint family, ref nint error);

    [LibraryImport(Library)]
    internal static partial nint rocksdb_compactoptions_create();

    [LibraryImport(Library)]
    internal static partial void rocksdb_compactoptions_destroy(nint options);

    [LibraryImport(Library)]
    internal static partial void rocksdb_compactoptions_set_bottommost_level_compaction(nint options, byte when);

    [LibraryImport(Library)]
    internal static partial void rocksdb_compact_range_cf_opt(
        nint database,
        nint family,
        nint options,
        ReadOnlySpan<byte> first,
        nint firstLength,
        ReadOnlySpan<byte> last,
        nint lastLength
    );

    [LibraryImport(Library, StringMarshalling = StringMarshalling.Utf8)]
    internal static partial void rocksdb_set_db_options(nint database, int count, string[] names, string[] values, ref nint error);

    [LibraryImport(Library)]
    internal static partial nint rocksdb_livefiles(nint database);

    [LibraryImport(Library)]
    internal static partial int rocksdb_livefiles_count(nint files);

    [LibraryImport(Library)]
    internal static partial nint rocksdb_livefiles_name(nint files, int index);

    [LibraryImport(Library)]
    internal static partial void rocksdb_livefiles_destroy(nint files);
}
