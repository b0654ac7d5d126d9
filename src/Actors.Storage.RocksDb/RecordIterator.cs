using System.Runtime.InteropServices;
using static Actors.Storage.RocksDb.Native;

namespace Actors.Storage.RocksDb;

/// <summary>Goes through the records of a family in the order of their keys. It stays at its first error, which a seek of RocksDB would
/// clear.</summary>
internal sealed class RecordIterator : IRecordIterator, IDisposable
{
    private readonly nint _options = rocksdb_readoptions_create();
    private readonly nint _first,
        _end;
    private nint _handle;

    /// <param name="database">The open database.</param>
    /// <param name="family">The family.</param>
    /// <param name="frozen">The state to read; null for the present one.</param>
    /// <param name="first">The key before which it ends, so that it passes no deleted records there; null for none.</param>
    /// <param name="end">The key at which it ends, for the same reason; null for none.</param>
    /// <param name="tables">Whether it reads the table with a number; null for all tables.</param>
    /// <param name="isCacheOnly">Whether it ends with an error instead of reading a file.</param>
    public unsafe RecordIterator(
        nint database,
        ColumnFamily family,
        Snapshot? frozen,
        byte[]? first,
        byte[]? end,
        Predicate<long>? tables,
        bool isCacheOnly
    )
    {
        if (isCacheOnly)
            rocksdb_readoptions_set_read_tier(_options, CacheTier);
        if (tables is not null)
            rocksdb_readoptions_set_table_filter(_options, GCHandle.ToIntPtr(GCHandle.Alloc(tables)), &Release, &Includes);
        if (end is not null)
            rocksdb_readoptions_set_iterate_upper_bound(_options, _end = Pin(end), end.Length);
        if (first is not null)
        {
            _first = Pin(first);
            rocksdb_readoptions_set_iterate_lower_bound(_options, _first, first.Length);
        }
        else
        {
            // What a scan reads once takes no place from what callers read again.
            rocksdb_readoptions_set_fill_cache(_options, 0);
        }
        if (frozen is not null)
            rocksdb_readoptions_set_snapshot(_options, frozen.Handle);
        _handle = rocksdb_create_iterator_cf(database, _options, family.Handle);
    }

    /// <summary>Whether it is at a record. At damage it is not, as at the end: see <see cref="FindError"/>.</summary>
    public bool IsValid => rocksdb_iter_valid(_handle) != 0;

    /// <summary>The present key, until the next move.</summary>
    public unsafe ReadOnlySpan<byte> Key => new((void*)rocksdb_iter_key(_handle, out var length), (int)length);

    /// <summary>The present record, until the next move.</summary>
    public unsafe ReadOnlySpan<byte> Value => new((void*)rocksdb_iter_value(_handle, out var length), (int)length);

    public void SeekToFirst()
    {
        if (FindError() is null)
            rocksdb_iter_seek_to_first(_handle);
    }

    /// <summary>Goes to the first key that is not before this one.</summary>
    public void Seek(ReadOnlySpan<byte> key)
    {
        if (FindError() is null)
            rocksdb_iter_seek(_handle, key, key.Length);
    }

    /// <summary>Goes to the last key that is not after this one.</summary>
    public void SeekBack(ReadOnlySpan<byte> key)
    {
        if (FindError() is null)
            rocksdb_iter_seek_for_prev(_handle, key, key.Length);
    }

    public void Next() => rocksdb_iter_next(_handle);

    public void Previous() => rocksdb_iter_prev(_handle);

    /// <summary>RocksDB's message if the iterator has ended at damage; otherwise null.</summary>
    public string? FindError()
    {
        nint error = 0;
        rocksdb_iter_get_error(_handle, ref error);
        return error == 0 ? null : TakeText(error);
    }

    public void Dispose()
    {
        if (_handle == 0)
            return;
        rocksdb_iter_destroy(_handle);
        rocksdb_readoptions_destroy(_options);
        Marshal.FreeHGlobal(_first);
        Marshal.FreeHGlobal(_end);
        _handle = 0;
    }

    [UnmanagedCallersOnly]
    private static byte Includes(nint tables, nint properties) =>
        Convert.ToByte(((Predicate<long>)GCHandle.FromIntPtr(tables).Target!)(rocksdb_table_properties_orig_file_number(properties)));

    [UnmanagedCallersOnly]
    private static void Release(nint tables) => GCHandle.FromIntPtr(tables).Free();

    /// <summary>RocksDB keeps the pointer to a bound.</summary>
    private static nint Pin(byte[] key)
    {
        var copy = Marshal.AllocHGlobal(key.Length);
        Marshal.Copy(key, 0, copy, key.Length);
        return copy;
    }
}
