using Actors.Protocol.Node;

namespace Actors.Storage.RocksDb;

/// <summary>Looks keys up in the records of one moment. Keys that come in ascending order cost one step of an iterator each, or none while
/// they are missing: far less than a read.</summary>
internal sealed class RecordCursor(RegisterDatabase database) : IDisposable
{
    private readonly RecordIterator _records = database.Files.Iterate(database.Files.Registers);

    // The iterator is at the first record that is not before this key.
    private byte[]? _last;

    /// <summary>The record that was found last, until the next search.</summary>
    public ReadOnlySpan<byte> Record => _records.Value;

    /// <exception cref="StoreException">The records cannot be read.</exception>
    public bool TryFind(ReadOnlySpan<byte> key)
    {
        var ascends = _last is not null && key.SequenceCompareTo(_last) >= 0;
        if (ascends && CompareTo(key) < 0)
            _records.Next();
        if (!ascends || CompareTo(key) < 0)
            _records.Seek(key);
        _last = key.ToArray();
        if (!_records.IsValid)
            database.RequireReadable(_records);
        return CompareTo(key) == 0;
    }

    public void Dispose() => _records.Dispose();

    private int CompareTo(ReadOnlySpan<byte> key) => _records.IsValid ? _records.Key.SequenceCompareTo(key) : 1;
}
