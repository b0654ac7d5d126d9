using System.Buffers;
using System.IO.Hashing;

namespace Actors.Storage.RocksDb;

/// <summary>
/// Copies of the <see cref="StateRow"/>s that were read or written recently, and which rows are absent. An activation and a write each read
/// their row several times, and each search of RocksDB costs as much as the write.
/// </summary>
/// <remarks>
/// <para>A copy always equals what RocksDB would answer: a write hides its rows before it begins, and shows them when it has returned. Any
/// thread may read. Only the holder of <see cref="RegisterDatabase.Changing"/> writes.</para>
/// <para>Eviction gives each used row a second chance (CLOCK). Buffers are reused, so steady calls leave nothing for the garbage collector
/// to promote.</para>
/// </remarks>
/// <param name="bytesMax">The most memory. One row may exceed it.</param>
internal sealed class RowCache(long bytesMax)
{
    /// <summary>About the memory of an entry beside its buffer.</summary>
    private const int EntryBytes = 160;

    [ThreadStatic]
    private static ArrayBufferWriter<byte>? s_copy;

    private readonly Lock _lock = new();

    // By the hash of the key: a string for each row would be one more object to promote.
    private readonly Dictionary<ulong, Entry> _rows = [];
    private readonly Queue<Entry> _clock = new();

    // The number of the write that is under way, or else of the next one.
    private long _write = 1;
    private bool _isWriting;

    /// <summary>About how much memory it takes.</summary>
    public long Bytes { get; private set; }

    /// <param name="key">The key of a row.</param>
    /// <param name="record">Its stored record, valid until the next call on this thread; empty if the row is absent.</param>
    /// <param name="missedAt">For <see cref="Keep"/>, after a miss.</param>
    public bool TryFind(scoped ReadOnlySpan<byte> key, out ReadOnlySpan<byte> record, out long missedAt)
    {
        var (hash, copy) = (XxHash3.HashToUInt64(key), s_copy ??= new());
        copy.ResetWrittenCount();
        record = default;
        lock (_lock)
        {
            missedAt = _write;
            if (!_rows.TryGetValue(hash, out var row) || row.ShownFrom > _write || !key.SequenceEqual(row.Key))
                return false;
            row.IsUsed = true;
            copy.Write(row.Record);
        }
        record = copy.WrittenSpan;
        return true;
    }

    /// <summary>Takes a record that was read after a miss, unless a write may have replaced it since.</summary>
    public void Keep(ReadOnlySpan<byte> key, ReadOnlySpan<byte> record, long missedAt)
    {
        lock (_lock)
            if (missedAt == _write && !_isWriting)
                Put(key, record, shownFrom: _write);
    }

    /// <summary>Takes the record that the next write gives a row. No reader sees it before <see cref="EndWrite"/>.</summary>
    public void Stage(ReadOnlySpan<byte> key, ReadOnlySpan<byte> record)
    {
        lock (_lock)
        {
            _isWriting = true;
            Put(key, record, shownFrom: _write + 1);
        }
    }

    /// <summary>Forgets a row that the next write changes without <see cref="Stage"/>.</summary>
    public void Forget(ReadOnlySpan<byte> key)
    {
        lock (_lock)
        {
            _isWriting = true;
            if (_rows.TryGetValue(XxHash3.HashToUInt64(key), out var row))
                row.Erase();
        }
    }

    /// <summary>Shows the staged records. If they may not be stored, forgets all rows.</summary>
    public void EndWrite(bool isStored)
    {
        lock (_lock)
        {
            if (!isStored)
            {
                _rows.Clear();
                _clock.Clear();
                Bytes = 0;
            }
            (_write, _isWriting) = (_write + (_isWriting ? 1 : 0), false);
        }
    }

    private void Put(ReadOnlySpan<byte> key, ReadOnlySpan<byte> record, long shownFrom)
    {
        var (hash, length) = (XxHash3.HashToUInt64(key), key.Length + record.Length);
        if (!_rows.TryGetValue(hash, out var row))
        {
            row = Bytes + EntryBytes + length > bytesMax && _clock.Count > 0 ? Evict() : new();
            // In this order, a failed allocation leaves no entry that cannot be evicted.
            row.Erase();
            _clock.Enqueue(row);
            (row.Hash, Bytes) = (hash, Bytes + EntryBytes + row.Buffer.Length);
            _rows.Add(hash, row);
        }
        // A row has one version or two, in turns.
        if (row.Buffer.Length < length || row.Buffer.Length > 4 * (length + EntryBytes))
        {
            var buffer = new byte[length + (length / 16)];
            (Bytes, row.Buffer) = (Bytes + buffer.Length - row.Buffer.Length, buffer);
        }
        row.Set(key, record, shownFrom);
        while (Bytes > bytesMax && _clock.Count > 1)
            Evict();
    }

    private Entry Evict()
    {
        Entry row;
        while ((row = _clock.Dequeue()).IsUsed)
        {
            row.IsUsed = false;
            _clock.Enqueue(row);
        }
        _rows.Remove(row.Hash);
        Bytes -= EntryBytes + row.Buffer.Length;
        return row;
    }

    private sealed class Entry
    {
        private int _keyBytes,
            _bytes;

        public ulong Hash { get; set; }

        public byte[] Buffer { get; set; } = [];

        public bool IsUsed { get; set; }

        /// <summary>The number of the first write that finds the record stored.</summary>
        public long ShownFrom { get; private set; }

        public ReadOnlySpan<byte> Key => Buffer.AsSpan(0, _keyBytes);

        public ReadOnlySpan<byte> Record => Buffer.AsSpan(_keyBytes.._bytes);

        public void Set(ReadOnlySpan<byte> key, ReadOnlySpan<byte> record, long shownFrom)
        {
            key.CopyTo(Buffer);
            record.CopyTo(Buffer.AsSpan(key.Length));
            (_keyBytes, _bytes, ShownFrom) = (key.Length, key.Length + record.Length, shownFrom);
        }

        /// <summary>No row has an empty key.</summary>
        public void Erase() => (_keyBytes, _bytes, IsUsed) = (0, 0, false);
    }
}
