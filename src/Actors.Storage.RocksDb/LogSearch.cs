namespace Actors.Storage.RocksDb;

/// <summary>Finds the first hole in the logs of a database. Read them in the order in which they were written.</summary>
internal sealed class LogSearch
{
    /// <summary>The last sequence number before the hole; null before the first batch.</summary>
    private ulong? _last;

    internal LogHole? Hole { get; private set; }

    internal void Read(int log, Stream file)
    {
        var reader = new WriteAheadLogReader(file);
        // An earlier opening may have cut this log short, and the next log continues it. Then nothing is missing.
        var mayGoOn = Hole is { IsDamage: false };
        long end = 0;
        while (reader.Next() is { } batch)
        {
            if (mayGoOn && batch.Start == 0 && batch.First == _last + 1)
                Hole = null;
            mayGoOn = false;
            if (Hole is null && (IsApart(end, batch.Start) || IsAfterLostEnd(batch)))
                Hole = new(log, end, IsDamage: !IsLost(file, end, batch.Start));
            if (Hole is { } hole)
            {
                if (IsOfSynced(batch))
                    Hole = hole with { IsDamage = true };
                continue;
            }
            (_last, end) = (batch.Last, batch.End);
        }
        if (Hole is null && end < file.Length)
            Hole = new(log, end, IsDamage: !IsLost(file, end, file.Length));
    }

    /// <summary>Whether a batch after the hole shows damage: it says that the hole was synced, or no sequence number is missing
    /// although bytes are bad.</summary>
    private bool IsOfSynced(LoggedBatch batch) => batch.Synced > (_last ?? 0) || batch.First <= _last + 1;

    /// <summary>Whether the end of the log before is missing: that file was never extended.</summary>
    private bool IsAfterLostEnd(LoggedBatch batch) => batch.Start == 0 && _last is { } last && batch.First != last + 1;

    private static bool IsApart(long end, long start) =>
        start != end && !(start % LogRecord.BlockBytes == 0 && start - end < LogRecord.HeaderBytes);

    /// <summary>Whether a power loss can have left these bytes of a write that was not synced: a record reaches past the end of the file,
    /// or a sector ends with zeros because it was not written, or not to its end.</summary>
    private static bool IsLost(Stream file, long start, long end)
    {
        var position = file.Position;
        var bytes = new byte[end - start];
        file.Position = start;
        file.ReadExactly(bytes);
        file.Position = position;
        return bytes.Length == 0 || HasUnwrittenSector(bytes, start) || (end == file.Length && (bytes[^1] == 0 || IsTorn(bytes, start)));
    }

    private static bool HasUnwrittenSector(ReadOnlySpan<byte> bytes, long start)
    {
        for (var last = LogRecord.SectorBytes - 1 - start % LogRecord.SectorBytes; last < bytes.Length; last += LogRecord.SectorBytes)
            if (bytes[(int)last] == 0)
                return true;
        return false;
    }

    /// <summary>Whether the file ends within a record that begins in these bytes.</summary>
    private static bool IsTorn(ReadOnlySpan<byte> bytes, long start)
    {
        var offset = 0;
        while (true)
        {
            var left = LogRecord.BlockBytes - (int)((start + offset) % LogRecord.BlockBytes);
            var block = bytes[offset..Math.Min(bytes.Length, offset + left)];
            if (LogRecord.Length(block) is { } length)
                offset += length;
            else if (block.Length == left && left < LogRecord.HeaderBytes)
                offset += left;
            else
                return !(LogRecord.ClaimedLength(block) <= block.Length) && block.Length < left;
        }
    }
}

/// <summary>The first place in the logs of a database where a batch is missing.</summary>
/// <param name="Log">The index of the log.</param>
/// <param name="Start">The end of the last whole batch before it.</param>
/// <param name="IsDamage">Whether it is damage, that is, no power loss can have left it.</param>
internal readonly record struct LogHole(int Log, long Start, bool IsDamage);
