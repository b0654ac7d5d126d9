using static Actors.Storage.RocksDb.Native;

namespace Actors.Storage.RocksDb;

/// <summary>A record in RocksDB's memory, until it is disposed of.</summary>
/// <param name="handle">0 if there is no such record.</param>
internal readonly ref struct PinnedRecord(nint handle)
{
    public bool Exists => handle != 0;

    public unsafe ReadOnlySpan<byte> Bytes => new((void*)rocksdb_pinnableslice_value(handle, out var length), (int)length);

    public void Dispose()
    {
        if (Exists)
            rocksdb_pinnableslice_destroy(handle);
    }
}
