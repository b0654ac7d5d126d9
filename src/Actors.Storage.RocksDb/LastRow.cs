using System.Buffers;

namespace Actors.Storage.RocksDb;

/// <summary>A copy of the row that one thread has read last. An activation reads its floor and then its last slot, and each search of
/// RocksDB's cache costs a fiftieth of the activation.</summary>
internal sealed class LastRow
{
    [ThreadStatic]
    private static LastRow? s_own;

    private static long s_versions;

    private readonly ArrayBufferWriter<byte> _keyAndRecord = new();
    private long _version;
    private int _keyBytes;

    /// <summary>That of the calling thread.</summary>
    public static LastRow Own => s_own ??= new();

    /// <summary>A number for the contents of one database between two writes. No other database or time has the same number.</summary>
    public static long NextVersion() => Interlocked.Increment(ref s_versions);

    /// <summary>The record of a row, valid until the next <see cref="Keep"/>; empty unless the copy is of that row and version.</summary>
    public ReadOnlySpan<byte> Find(long version, scoped ReadOnlySpan<byte> key) =>
        version == _version && key.SequenceEqual(_keyAndRecord.WrittenSpan[.._keyBytes]) ? _keyAndRecord.WrittenSpan[_keyBytes..] : default;

    /// <param name="version">That of the database before the read began.</param>
    /// <param name="key">The key of the row.</param>
    /// <param name="record">The stored record; empty if there is none.</param>
    public void Keep(long version, ReadOnlySpan<byte> key, ReadOnlySpan<byte> record)
    {
        // An allocation may fail in between.
        _version = 0;
        _keyAndRecord.ResetWrittenCount();
        _keyAndRecord.Write(key);
        _keyAndRecord.Write(record);
        (_version, _keyBytes) = (version, key.Length);
    }
}
