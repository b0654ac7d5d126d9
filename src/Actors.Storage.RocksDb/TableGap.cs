using Actors.Protocol.Register;

namespace Actors.Storage.RocksDb;

/// <summary>Adjacent damaged blocks of a table: an iterator fails if it seeks a key from <paramref name="First"/> to before
/// <paramref name="End"/>, or moves on from the last record before.</summary>
internal sealed record TableGap(Table Table, byte[] First, byte[] End)
{
    /// <summary>The keys that the blocks may have had.</summary>
    public KeyRange Keys =>
        new(
            First.SequenceCompareTo(Table.Keys.First) > 0 ? First : Table.Keys.First,
            End.SequenceCompareTo(Table.Keys.Last) < 0 ? End : Table.Keys.Last
        );

    public bool Covers(byte[] key) => First.SequenceCompareTo(key) <= 0 && key.SequenceCompareTo(End) < 0;

    /// <summary>Reads all of a table, and returns its gaps.</summary>
    /// <param name="database">The open database.</param>
    /// <param name="table">A table of its registers.</param>
    /// <param name="errors">Gets RocksDB's message for each damaged block, and the key from which it occurs.</param>
    /// <exception cref="IOException">The table is not accessible.</exception>
    public static List<TableGap> FindAll(Database database, Table table, Dictionary<string, byte[]> errors)
    {
        var gaps = new List<TableGap>();
        for (var from = KeyRange.All.First; from.SequenceCompareTo(table.Keys.Last) <= 0; )
        {
            using var records = Seek(database, table, from);
            for (; records.IsValid; records.Next())
                from = [.. records.Key, 0];
            if (records.FindError() is not { } error)
                break;
            SalvageCopy.RequireLoss(error);
            errors.TryAdd(error, from);
            var end = FindEnd(database, table, from, error);
            if (gaps is [.., var last] && last.End.SequenceEqual(from))
                gaps[^1] = last with { End = end };
            else
                gaps.Add(new(table, from, end));
            from = end;
        }
        return gaps;
    }

    /// <summary>A new iterator over one table, because an iterator that has failed may keep its error.</summary>
    private static RecordIterator Seek(Database database, Table table, byte[] key)
    {
        var records = database.Iterate(database.Registers, end: [.. table.Keys.Last, 0], tables: number => number == table.Number);
        records.Seek(key);
        return records;
    }

    /// <summary>The first key after a damaged block. RocksDB does not show its index, but an error names the offset of its block. So
    /// this searches, bit by bit, for the greatest key whose seek fails with the same error.</summary>
    private static byte[] FindEnd(Database database, Table table, byte[] from, string error)
    {
        byte[] key = [0];
        for (; IsBeforeEnd(key); key = [.. key, 0])
        {
            if (key.Length > 2 * RegisterKey.MaxBytes)
                return KeyRange.All.Last;
            for (byte bit = 128; bit > 0; bit /= 2)
            {
                key[^1] ^= bit;
                if (!IsBeforeEnd(key))
                    key[^1] ^= bit;
            }
        }
        return key;

        bool IsBeforeEnd(byte[] probe)
        {
            if (probe.SequenceCompareTo(from) <= 0)
                return true;
            using var records = Seek(database, table, probe);
            return records.FindError() == error;
        }
    }
}
