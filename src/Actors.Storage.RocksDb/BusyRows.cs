using System.Buffers;

namespace Actors.Storage.RocksDb;

/// <summary>Copies of the stored rows of states that are being written. Each write reads its row twice, and each search of RocksDB's write
/// buffer costs as much as the write. After a flush of that buffer, the search would wait for the disk.</summary>
/// <remarks>Any thread may read. The buffers are reused, so steady writes leave nothing for the garbage collector to promote.</remarks>
internal sealed class BusyRows
{
    private const int BytesMax = 8 * 1024 * 1024,
        EntryBytes = 256;

    [ThreadStatic]
    private static ArrayBufferWriter<byte>? s_copy;

    private readonly Lock _lock = new();
    private readonly Dictionary<string, Entry> _rows = [];
    private long _write = 1;
    private int _bytes;

    /// <summary>The stored record of a log's row, valid until the next call on this thread; empty if there is no copy.</summary>
    public ReadOnlySpan<byte> Find(scoped ReadOnlySpan<char> log)
    {
        lock (_lock)
        {
            if (!_rows.GetAlternateLookup<ReadOnlySpan<char>>().TryGetValue(log, out var row) || row.Write == _write)
                return default;
            (s_copy ??= new()).ResetWrittenCount();
            s_copy.Write(row.Record.AsSpan(0, row.Length));
            return s_copy.WrittenSpan;
        }
    }

    /// <summary>Takes the record that the next write gives a row. No reader sees it before <see cref="OnWritten"/>.</summary>
    public void Stage(string log, ReadOnlySpan<byte> record)
    {
        lock (_lock)
        {
            if (!_rows.TryGetValue(log, out var row) || row.Record.Length < record.Length)
            {
                Remove(log);
                if (_bytes > BytesMax)
                    Clear();
                _rows[log] = row = new(new byte[record.Length + (record.Length / 8)]);
                _bytes += row.Record.Length + EntryBytes;
            }
            record.CopyTo(row.Record);
            (row.Length, row.Write) = (record.Length, _write);
        }
    }

    /// <summary>The staged records are stored.</summary>
    public void OnWritten()
    {
        lock (_lock)
            _write++;
    }

    /// <summary>Forgets a row, before a write changes it without <see cref="Stage"/>.</summary>
    public void Remove(string log)
    {
        lock (_lock)
            if (_rows.Remove(log, out var row))
                _bytes -= row.Record.Length + EntryBytes;
    }

    /// <summary>Forgets all rows, because the staged ones may not be stored.</summary>
    public void Clear()
    {
        lock (_lock)
        {
            _rows.Clear();
            _bytes = 0;
        }
    }

    private sealed class Entry(byte[] record)
    {
        public byte[] Record => record;

        public int Length { get; set; }

        /// <summary>The number of the write that stores it.</summary>
        public long Write { get; set; }
    }
}
