namespace Actors.Storage.RocksDb;

/// <summary>Tells a torn end of a manifest from damage. RocksDB takes any record that reaches past the end of the file for a torn write,
/// and then opens without the tables that this record and all later ones name.</summary>
internal static class Manifest
{
    /// <summary>No record that adds a table is so short. The one that drops the write-ahead logs after a flush is.</summary>
    private const int ShortRecordBytes = 48;

    /// <summary>Checks the manifest of a store, if there is one, before RocksDB deletes the tables that it does not find there. Cuts off a
    /// doubtful last record if a copy of the store proves that nothing depends on that record.</summary>
    /// <inheritdoc cref="ReadWholePart" path="/exception"/>
    public static void EndAtTear(StoreDirectory store)
    {
        if (!File.Exists(Path.Combine(store.Database, StoreFile.Current)) || StoreFile.FindManifest(store.Database) is not { } manifest)
            return;
        var whole = ReadWholePart(store, manifest, out var isDoubtful).Length;
        if (!isDoubtful)
            return;
        using (var copy = new SalvageCopy(store, onLoss: (_, _) => throw BadRecord(manifest, whole)))
            copy.Open().Dispose();
        WriteAheadLog.Cut(manifest, whole);
    }

    /// <summary>The records of a manifest, without what a power loss has left of the last one.</summary>
    /// <param name="isDoubtful">Whether the last record has a sector of zeros, which damage after its sync may have left too.</param>
    /// <exception cref="IOException">The manifest is damaged or unreadable.</exception>
    public static ReadOnlySpan<byte> ReadWholePart(StoreDirectory store, string manifest, out bool isDoubtful)
    {
        DamageMark.RequireMendedManifest(store);
        var bytes = File.ReadAllBytes(manifest);
        var whole = LogRecord.WholeLength(bytes);
        isDoubtful = !IsTorn(bytes.AsSpan(whole));
        return !isDoubtful || IsLastWithZeros(bytes, whole) ? bytes.AsSpan(0, whole) : throw BadRecord(manifest, whole);
    }

    /// <summary>Whether a database that has opened without the last record of its manifest has all writes. RocksDB deletes the inputs of
    /// a compaction or a flush only after it has synced the record. So it suffices that the earlier tables exist, and the logs, which
    /// RocksDB has listed before the flush and has checked itself. Only an opening flushes unlisted logs, into tables that are older than
    /// its manifest.</summary>
    public static bool NeedsNoLastRecord(Database database, string manifest)
    {
        var used = database.Tables();
        List<string> found = [.. new DirectoryInfo(Path.GetDirectoryName(manifest)!).GetFiles("*.sst").Select(table => table.Name)];
        return used.IsSubsetOf(found) && found.Except(used).All(table => NumberOf(table) > NumberOf(manifest));

        static long? NumberOf(string file) => WriteAheadLog.NumberOf(new(file));
    }

    /// <summary>The number below which RocksDB ignores write-ahead logs; 0 if the manifest is lost or names none.</summary>
    /// <exception cref="IOException">The process lacks a right or a resource.</exception>
    public static long FindFirstLog(string database)
    {
        try
        {
            if (!File.Exists(Path.Combine(database, StoreFile.Current)) || StoreFile.FindManifest(database) is not { } manifest)
                return 0;
            using var file = new FileStream(StoreFile.Open(manifest), FileAccess.Read);
            var bytes = new byte[file.Length];
            file.ReadExactly(bytes);
            return LogRecord.WholeContents(bytes).Select(FirstLogIn).Append(0).Max();
        }
        catch (IOException damage) when (StoreAdvice.IsLoss(damage))
        {
            // The opening, the scrub and the salvage each check the manifest themselves.
            return 0;
        }
    }

    /// <summary>An entry is a series of tags with values. RocksDB's <c>VersionEdit</c> writes these numbers before the tables.</summary>
    private static long FirstLogIn(byte[] entry)
    {
        const int LogNumber = 2,
            NextFileNumber = 3,
            PrevLogNumber = 9,
            MinLogNumberToKeep = 10,
            MaxColumnFamily = 203;
        using var reader = new BinaryReader(new MemoryStream(entry));
        while (reader.BaseStream.Position < entry.Length)
        {
            var tag = reader.Read7BitEncodedInt();
            if (tag is not (LogNumber or PrevLogNumber or NextFileNumber or MaxColumnFamily))
                return tag == MinLogNumberToKeep ? reader.Read7BitEncodedInt64() : 0;
            reader.Read7BitEncodedInt64();
        }
        return 0;
    }

    private static CorruptFileException BadRecord(string manifest, int start) => new($"'{manifest}' has a bad record at byte {start}.");

    private static bool IsLastWithZeros(byte[] manifest, int start) =>
        manifest.Length - start - LogRecord.ClaimedLength(manifest.AsSpan(start)) is >= 0 and <= ShortRecordBytes
        && manifest
            .Chunk(LogRecord.SectorBytes)
            .Skip((start / LogRecord.SectorBytes) + 1)
            .Any(sector => !sector.ContainsAnyExcept((byte)0));

    private static bool IsTorn(ReadOnlySpan<byte> rest)
    {
        // The later sectors of a write may reach the disk without the first one.
        if (LogRecord.ClaimedLength(rest) is not { } claimed || !rest[..LogRecord.HeaderBytes].ContainsAnyExcept((byte)0))
            return true;
        for (var offset = 1; offset < rest.Length; offset++)
            if (LogRecord.Length(rest[offset..]) is not null)
                return false;
        // A last record that matches its checksum is whole, and its length is damaged.
        return claimed > rest.Length && !LogRecord.MatchesChecksum(rest);
    }
}
