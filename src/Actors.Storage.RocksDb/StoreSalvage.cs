using System.Text;
using Actors.Protocol.Node;
using Actors.Protocol.Register;

namespace Actors.Storage.RocksDb;

/// <summary>Reads what is left of the store of a stopped node, and changes nothing in it. Where a table is damaged, the other tables
/// answer: a record may then be missing, be an older version, or have been deleted. So this is no <see cref="IRegisterStore"/>.</summary>
internal sealed class StoreSalvage : IDisposable
{
    private readonly StoreDirectory _directory;
    private readonly SalvageCopy _copy;
    private readonly Database _database;
    private readonly List<(KeyRange Keys, string Cause)> _losses = [];
    private readonly List<TableGap> _gaps = [];
    private readonly Dictionary<string, byte[]> _errors = [];

    /// <param name="isReadOnly">Whether to keep even temporary files out of the directory.</param>
    /// <exception cref="StoreException">The store is in use, of an unknown format or not accessible, or there is none.</exception>
    public StoreSalvage(string directory, bool isReadOnly = false)
    {
        if (!StoreDirectory.HasDatabase(directory))
            throw new StoreException(
                $"There is no store of registers in '{Path.GetFullPath(directory)}'. Name the directory of a node's store."
            );
        _directory = isReadOnly ? StoreDirectory.AcquireToRead(directory) : StoreDirectory.Acquire(directory);
        _copy = new(_directory, (keys, cause) => _losses.Add((keys, cause)), isOutside: isReadOnly);
        try
        {
            _database = _copy.Open();
            IsDamaged = FindGaps() || _losses.Count > 0 || File.Exists(_directory.Damage);
            HasVoted = IsDamaged || ReadSequence() > 0;
        }
        catch (Exception exception)
        {
            Dispose();
            throw exception as StoreException ?? Unreadable(exception);
        }
    }

    /// <summary>Whether the store cannot vote again. Damage to a filter, for example, loses no record.</summary>
    public bool IsDamaged { get; }

    /// <summary>Whether the store has voted, or may have.</summary>
    public bool HasVoted { get; }

    /// <summary>The keys whose latest records may be lost. A record whose own checksum fails is added when it is read.</summary>
    public IReadOnlyList<(KeyRange Keys, string Cause)> Losses => _losses;

    /// <summary>Whether a key is among the <see cref="Losses"/>.</summary>
    public bool MayHaveLost(RegisterKey key) =>
        MayHaveLost(Encoding.UTF8.GetBytes(key.Value)) || (RowOf(key) is { } row && MayHaveLost(row));

    /// <inheritdoc cref="IRegisterStore.Read"/>
    public AcceptorState Read(RegisterKey key)
    {
        var name = Encoding.UTF8.GetBytes(key.Value);
        return ReadRange(name, [.. name, 0]).FirstOrDefault().State ?? AcceptorState.Initial;
    }

    /// <inheritdoc cref="IRegisterStore.ReadPage"/>
    public StorePage ReadPage(RegisterKey? after, int bytesMax)
    {
        var page = new List<KeyValuePair<RegisterKey, AcceptorState>>();
        foreach (var (key, state, bytes) in ReadRange(Encoding.UTF8.GetBytes($"{after?.Value}\0"), KeyRange.All.Last))
        {
            page.Add(new(key, state));
            if ((bytesMax -= bytes) <= 0)
                return new(page, key, _database.EstimatedCount);
        }
        return new(page, null, _database.EstimatedCount);
    }

    public void Dispose()
    {
        using (_directory)
        using (_copy)
            _database?.Dispose();
    }

    /// <summary>The key of the row that may have a slot or a floor; null if the register is none of a state.</summary>
    private static byte[]? RowOf(RegisterKey key) =>
        PurgeList.TrySplitState(key, out var log, out _) ? StateRow.KeyOf(log, new byte[StateRow.KeyBytesMax]).ToArray() : null;

    private long ReadFloorInRow(RegisterKey floor)
    {
        try
        {
            if (RowOf(floor) is { } row)
                foreach (var record in ReadRecords(row, [.. row, 0]))
                    return new StateRow(row, record.Value).Floor;
        }
        catch (InvalidDataException)
        {
            OnDamaged(RowOf(floor)!);
        }
        return 0;
    }

    private bool MayHaveLost(byte[] key) => _losses.Exists(loss => loss.Keys.Contains(key));

    /// <returns>Whether any block of any table is damaged.</returns>
    private bool FindGaps()
    {
        try
        {
            _database.VerifyTables();
            return false;
        }
        catch (IOException damage)
        {
            SalvageCopy.RequireLoss(damage.Message);
            foreach (var table in _database.DescribeTables().Where(table => table.HasRegisters))
                _gaps.AddRange(TableGap.FindAll(_database, table, _errors));
            _losses.AddRange(_gaps.Select(gap => (gap.Keys, $"{gap.Table.Name} has damaged blocks")));
            return true;
        }
    }

    /// <exception cref="StoreException">The store has an unknown format.</exception>
    private long ReadSequence()
    {
        using var meta = _database.Get(StoreMeta.Key, _database.Meta);
        if (meta.Exists)
            _ = StoreMeta.FromRecord(meta.Bytes, _directory.Path);
        using var sequence = _database.Get(StoreSequence.Key, _database.Meta);
        return sequence.Exists ? StoreSequence.FromRecord(sequence.Bytes, _directory.Path) : 0;
    }

    private IEnumerable<(RegisterKey Key, AcceptorState State, int Bytes)> ReadRange(byte[] from, byte[] end)
    {
        using var records = new Survivors(this, end);
        for (var registers = new RegisterIterator(records, from, end, ReadFloorInRow, (key, _) => OnDamaged(key)); registers.MoveNext(); )
            if (Decode(registers) is { } row)
                yield return row;
    }

    /// <summary>Reads from one edge of a gap to the next, each time without the tables that are damaged there. Yields the iterator at each
    /// record.</summary>
    private IEnumerable<RecordIterator> ReadRecords(byte[] from, byte[] end)
    {
        while (from.SequenceCompareTo(end) < 0)
        {
            var skipped = _gaps.Where(gap => gap.Covers(from)).Select(gap => gap.Table.Number).ToHashSet();
            var next = _gaps
                .SelectMany(gap => new[] { gap.First, gap.End })
                .Aggregate(end, (least, edge) => edge.SequenceCompareTo(from) > 0 && edge.SequenceCompareTo(least) < 0 ? edge : least);
            using var records = _database.Iterate(_database.Registers, end: next, tables: number => !skipped.Contains(number));
            for (records.Seek(from); records.IsValid; records.Next())
                yield return records;
            // The iterator may run into a gap that lies beyond this part. Any other error would drop records in silence.
            if (records.FindError() is { } error && !(_errors.TryGetValue(error, out var first) && first.SequenceCompareTo(next) >= 0))
                throw Unreadable(new IOException(error));
            from = next;
        }
    }

    private (RegisterKey, AcceptorState, int)? Decode(RegisterIterator registers)
    {
        try
        {
            var state = registers.State;
            return (RegisterKey.FromUtf8(registers.Key), RegisterRecord.ReadState(state), registers.Key.Length + state.Length);
        }
        catch (InvalidDataException)
        {
            OnDamaged(registers.Key.ToArray());
            return null;
        }
    }

    private void OnDamaged(byte[] key)
    {
        if (!MayHaveLost(key))
            _losses.Add((new(key, key), "the record does not match its checksum"));
    }

    private StoreException Unreadable(Exception cause) =>
        new(
            $"The store at '{_directory.Path}' cannot be salvaged: {cause.Message.TrimEnd('.')}. "
                + (
                    StoreAdvice.IsLoss(cause)
                        ? "Copy the data directory to a healthy disk, or recover without this store."
                        : StoreAdvice.For(cause)
                ),
            cause
        );

    /// <summary>The readable records before a key.</summary>
    private sealed class Survivors(StoreSalvage store, byte[] end) : IRecordIterator, IDisposable
    {
        private IEnumerator<RecordIterator>? _records;

        public bool IsValid { get; private set; }

        public ReadOnlySpan<byte> Key => _records!.Current.Key;

        public ReadOnlySpan<byte> Value => _records!.Current.Value;

        public void Seek(ReadOnlySpan<byte> key)
        {
            Dispose();
            _records = store.ReadRecords(key.ToArray(), end).GetEnumerator();
            Next();
        }

        public void Next() => IsValid = _records!.MoveNext();

        public void Dispose() => _records?.Dispose();
    }
}
