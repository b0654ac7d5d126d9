using System.Reflection;
using System.Runtime.InteropServices;

namespace Actors.Storage.RocksDb;

/// <summary>The functions of RocksDB that a store uses, by their names in C.</summary>
/// <remarks>The classes that come with RocksDB's package bind a thousand functions by reflection, which takes each process half a second of
/// CPU.</remarks>
internal static partial class Native
{
    /// <summary>The read tier at which a read fails instead of reading a file.</summary>
    internal const int CacheTier = 1;

    private const string Library = "rocksdb";

    static Native() => NativeLibrary.SetDllImportResolver(typeof(Native).Assembly, Load);

    /// <summary>Throws what a function has reported, and frees it.</summary>
    /// <exception cref="IOException">There is an error.</exception>
    internal static void Require(nint error)
    {
        if (error != 0)
            throw new IOException(TakeText(error));
    }

    /// <summary>Reads a text that RocksDB has allocated, and frees it.</summary>
    internal static string TakeText(nint text)
    {
        var read = Marshal.PtrToStringUTF8(text) ?? "";
        rocksdb_free(text);
        return read;
    }

    // A Linux whose C library is musl needs another file of the package.
    private static nint Load(string name, Assembly assembly, DllImportSearchPath? paths) =>
        NativeLibrary.TryLoad(name, assembly, paths, out var library) || NativeLibrary.TryLoad($"{name}-musl", assembly, paths, out library)
            ? library
            : 0;

    [LibraryImport(Library)]
    internal static partial void rocksdb_free(nint allocated);

    [LibraryImport(Library, StringMarshalling = StringMarshalling.Utf8)]
    internal static partial nint rocksdb_open_column_families(
        nint options,
        string path,
        int count,
        string[] names,
        nint[] familyOptions,
        [Out] nint[] families,
        ref nint error
    );

    [LibraryImport(Library)]
    internal static partial void rocksdb_column_family_handle_destroy(nint family);

    [LibraryImport(Library)]
    internal static partial void rocksdb_close(nint database);

    [LibraryImport(Library)]
    internal static partial nint rocksdb_get_pinned_cf(
        nint database,
        nint options,
        nint family,
        ReadOnlySpan<byte> key,
        nint keyLength,
        ref nint error
    );

    [LibraryImport(Library)]
    internal static partial byte rocksdb_key_may_exist_cf(
        nint database,
        nint options,
        nint family,
        ReadOnlySpan<byte> key,
        nint keyLength,
        nint value,
        nint valueLength,
        nint timestamp,
        nint timestampLength,
        nint valueFound
    );

    [LibraryImport(Library)]
    internal static partial nint rocksdb_pinnableslice_value(nint slice, out nint length);

    [LibraryImport(Library)]
    internal static partial void rocksdb_pinnableslice_destroy(nint slice);

    [LibraryImport(Library)]
    internal static partial void rocksdb_write(nint database, nint options, nint batch, ref nint error);

    [LibraryImport(Library)]
    internal static partial void rocksdb_flush_wal(nint database, byte sync, ref nint error);

    [LibraryImport(Library)]
    internal static partial nint rocksdb_get_current_wal_file(nint database, ref nint error);

    [LibraryImport(Library)]
    internal static partial ulong rocksdb_wal_file_log_number(nint file);

    [LibraryImport(Library)]
    internal static partial void rocksdb_wal_file_destroy(nint file);

    [LibraryImport(Library)]
    internal static partial ulong rocksdb_get_latest_sequence_number(nint database);

    [LibraryImport(Library, StringMarshalling = StringMarshalling.Utf8)]
    internal static partial nint rocksdb_property_value(nint database, string name);

    [LibraryImport(Library)]
    internal static unsafe partial void rocksdb_approximate_sizes_cf_with_flags(
        nint database,
        nint family,
        int ranges,
        byte** firsts,
        in nint firstLengths,
        byte** ends,
        in nint endLengths,
        byte included,
        out ulong sizes,
        ref nint error
    );

    [LibraryImport(Library)]
    internal static partial void rocksdb_compact_range(
        nint database,
        ReadOnlySpan<byte> first,
        nint firstLength,
        ReadOnlySpan<byte> end,
        nint endLength
    );

    [LibraryImport(Library)]
    internal static partial void rocksdb_disable_manual_compaction(nint database);

    [LibraryImport(Library)]
    internal static partial nint rocksdb_create_snapshot(nint database);

    [LibraryImport(Library)]
    internal static partial void rocksdb_release_snapshot(nint database, nint snapshot);

    [LibraryImport(Library)]
    internal static partial nint rocksdb_writeoptions_create();

    [LibraryImport(Library)]
    internal static partial void rocksdb_writeoptions_destroy(nint options);

    [LibraryImport(Library)]
    internal static partial void rocksdb_writeoptions_set_sync(nint options, byte sync);

    [LibraryImport(Library)]
    internal static partial nint rocksdb_readoptions_create();

    [LibraryImport(Library)]
    internal static partial void rocksdb_readoptions_destroy(nint options);

    [LibraryImport(Library)]
    internal static partial void rocksdb_readoptions_set_fill_cache(nint options, byte fill);

    [LibraryImport(Library)]
    internal static partial void rocksdb_readoptions_set_read_tier(nint options, int tier);

    [LibraryImport(Library)]
    internal static partial void rocksdb_readoptions_set_snapshot(nint options, nint snapshot);

    [LibraryImport(Library)]
    internal static partial nint rocksdb_writebatch_create();

    [LibraryImport(Library)]
    internal static partial void rocksdb_writebatch_destroy(nint batch);

    [LibraryImport(Library)]
    internal static partial int rocksdb_writebatch_count(nint batch);

    [LibraryImport(Library)]
    internal static partial void rocksdb_writebatch_put(
        nint batch,
        ReadOnlySpan<byte> key,
        nint keyLength,
        ReadOnlySpan<byte> value,
        nint valueLength
    );

    [LibraryImport(Library)]
    internal static partial void rocksdb_writebatch_put_cf(
        nint batch,
        nint family,
        ReadOnlySpan<byte> key,
        nint keyLength,
        ReadOnlySpan<byte> value,
        nint valueLength
    );

    [LibraryImport(Library)]
    internal static partial void rocksdb_writebatch_delete(nint batch, ReadOnlySpan<byte> key, nint keyLength);

    [LibraryImport(Library)]
    internal static partial void rocksdb_writebatch_delete_cf(nint batch, nint family, ReadOnlySpan<byte> key, nint keyLength);

    [LibraryImport(Library)]
    internal static partial void rocksdb_writebatch_put_log_data(nint batch, ReadOnlySpan<byte> data, nint length);

    [LibraryImport(Library)]
    internal static partial nint rocksdb_create_iterator_cf(nint database, nint options, nint family);

    [LibraryImport(Library)]
    internal static partial void rocksdb_iter_destroy(nint iterator);

    [LibraryImport(Library)]
    internal static partial byte rocksdb_iter_valid(nint iterator);

    [LibraryImport(Library)]
    internal static partial void rocksdb_iter_seek_to_first(nint iterator);

    [LibraryImport(Library)]
    internal static partial void rocksdb_iter_seek(nint iterator, ReadOnlySpan<byte> key, nint length);

    [LibraryImport(Library)]
    internal static partial void rocksdb_iter_next(nint iterator);

    [LibraryImport(Library)]
    internal static partial void rocksdb_iter_seek_for_prev(nint iterator, ReadOnlySpan<byte> key, nint length);

    [LibraryImport(Library)]
    internal static partial void rocksdb_iter_prev(nint iterator);

    [LibraryImport(Library)]
    internal static partial void rocksdb_readoptions_set_iterate_lower_bound(nint options, nint key, nint length);

    [LibraryImport(Library)]
    internal static partial void rocksdb_readoptions_set_iterate_upper_bound(nint options, nint key, nint length);

    [LibraryImport(Library)]
    internal static partial nint rocksdb_iter_key(nint iterator, out nint length);

    [LibraryImport(Library)]
    internal static partial nint rocksdb_iter_value(nint iterator, out nint length);

    [LibraryImport(Library)]
    internal static partial void rocksdb_iter_get_error(nint iterator, ref nint error);
}
