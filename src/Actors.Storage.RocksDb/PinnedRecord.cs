using static Actors.Storage.RocksDb.Native;

namespace Actors.Storage.RocksDb;

/// <summary>A record in RocksDB's memory, until it is disposed of; or a copy of one.</summary>
internal readonly ref struct PinnedRecord
{
    private readonly nint _handle;

    /// <param name="handle">0 if there is no such record.</param>
    public unsafe PinnedRecord(nint handle)
    {
        _handle = handle;
        if (handle != 0)
            Bytes = new((void*)rocksdb_pinnableslice_value(handle, out var length), (int)length);
    }

    public PinnedRecord(ReadOnlySpan<byte> copy) => Bytes = copy;

    public bool Exists => _handle != 0 || !Bytes.IsEmpty;

    public ReadOnlySpan<byte> Bytes { get; }

    public void Dispose()
    {
        if (_handle != 0)
            rocksdb_pinnableslice_destroy(_handle);
    }
}
