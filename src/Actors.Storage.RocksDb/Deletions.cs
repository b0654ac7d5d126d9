namespace Actors.Storage.RocksDb;

/// <summary>The keys from one to another, both included.</summary>
internal sealed record KeyRange(byte[] First, byte[] Last)
{
    /// <summary>No key is empty, and UTF-8 has no byte 255.</summary>
    public static readonly KeyRange All = new([0], [byte.MaxValue]);

    public bool Contains(ReadOnlySpan<byte> key) => key.SequenceCompareTo(First) >= 0 && key.SequenceCompareTo(Last) <= 0;

    /// <summary>The least range with the keys of both.</summary>
    public KeyRange And(KeyRange? other) =>
        other is null
            ? this
            : new(
                First.SequenceCompareTo(other.First) <= 0 ? First : other.First,
                Last.SequenceCompareTo(other.Last) >= 0 ? Last : other.Last
            );
}

/// <summary>Where the files of an open database may still have deleted registers. After the opening, that is anywhere.</summary>
internal sealed class Deletions
{
    private readonly Lock _lock = new();
    private KeyRange? _keys = KeyRange.All;
    private long _count;

    /// <summary>How often registers were deleted.</summary>
    public long Count => Volatile.Read(ref _count);

    /// <summary>Registers in a range were deleted, or their compaction has failed.</summary>
    public void Add(KeyRange keys)
    {
        lock (_lock)
            (_keys, _count) = (keys.And(_keys), _count + 1);
    }

    /// <summary>Takes the range for a compaction, which is null if nothing was deleted.</summary>
    public (KeyRange? Keys, long Count) Take()
    {
        lock (_lock)
        {
            var keys = _keys;
            _keys = null;
            return (keys, _count);
        }
    }
}
