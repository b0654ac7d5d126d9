using static Actors.Storage.RocksDb.Native;

namespace Actors.Storage.RocksDb;

/// <summary>Changes that RocksDB makes all or none of.</summary>
internal sealed class WriteBatch : IDisposable
{
    internal nint Handle { get; private set; } = rocksdb_writebatch_create();

    /// <summary>How many changes there are.</summary>
    public int Count => rocksdb_writebatch_count(Handle);

    /// <summary>Where it deletes registers; null if it deletes none.</summary>
    public KeyRange? Deleted { get; private set; }

    /// <summary>Writes a record among the registers, or in another family.</summary>
    public void Put(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value, ColumnFamily? family = null)
    {
        if (family is { } other)
            rocksdb_writebatch_put_cf(Handle, other.Handle, key, key.Length, value, value.Length);
        else
            rocksdb_writebatch_put(Handle, key, key.Length, value, value.Length);
    }

    /// <summary>Deletes a record among the registers, or in another family.</summary>
    public void Delete(ReadOnlySpan<byte> key, ColumnFamily? family = null)
    {
        if (family is { } other)
        {
            rocksdb_writebatch_delete_cf(Handle, other.Handle, key, key.Length);
            return;
        }
        rocksdb_writebatch_delete(Handle, key, key.Length);
        NoteDeletion(key);
    }

    /// <summary>Adds a key to <see cref="Deleted"/>, because its earlier records have a value that must leave the files.</summary>
    public void NoteDeletion(ReadOnlySpan<byte> key)
    {
        if (Deleted?.Contains(key) == true)
            return;
        var name = key.ToArray();
        Deleted = new KeyRange(name, name).And(Deleted);
    }

    /// <summary>Adds data that is only in the write-ahead log.</summary>
    public void PutLogData(ReadOnlySpan<byte> data) => rocksdb_writebatch_put_log_data(Handle, data, data.Length);

    public void Dispose()
    {
        if (Handle != 0)
            rocksdb_writebatch_destroy(Handle);
        Handle = 0;
    }
}
