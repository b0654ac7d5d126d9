using Actors.Protocol.Node;
using static Actors.Storage.RocksDb.Native;

namespace Actors.Storage.RocksDb;

/// <summary>A temporary database that RocksDB opens although the store is damaged: links to the tables, the whole batches of the
/// write-ahead logs, and a manifest without the tables that do not open. The store's own files stay unchanged.</summary>
/// <remarks>By default the copy lies within the store, so that no data leaves that private directory.</remarks>
/// <param name="isOutside">Whether the copy lies in the temporary directory instead.</param>
internal sealed class SalvageCopy(StoreDirectory store, Action<KeyRange, string> onLoss, bool isOutside = false) : IDisposable
{
    private readonly string _path = isOutside ? Path.Combine(Path.GetTempPath(), $"actors-store-{Guid.NewGuid():N}") : PathIn(store);

    /// <summary>Makes the copy, and opens it for reading.</summary>
    /// <exception cref="IOException">The store is not accessible.</exception>
    public Database Open()
    {
        Dispose();
        PrivateDirectory.Create(_path);
        foreach (var table in Directory.GetFiles(store.Database, "*.sst"))
            if (!TryLink(table))
                File.Copy(table, CopyOf(table));
        CopyLogs();
        try
        {
            var manifest = CopyManifest(out var isDoubtful);
            return isDoubtful ? OpenWithoutLastRecord(manifest) : OpenWithoutBadTables(manifest);
        }
        catch (IOException damage) when (StoreAdvice.IsLoss(damage))
        {
            onLoss(KeyRange.All, "the list of the store's files is damaged, and was rebuilt from the files that exist");
            nint options = DatabaseSettings.Lenient(),
                error = 0;
            rocksdb_repair_db(options, _path, ref error);
            rocksdb_options_destroy(options);
            Require(error);
            return OpenReadOnly();
        }
    }

    public void Dispose() => Delete(_path);

    /// <summary>Deletes the copy. One that an interrupted salvage has left would keep erased data.</summary>
    public static void Delete(StoreDirectory store) => Delete(PathIn(store));

    /// <summary>Data must not be skipped if the operator can still make it readable.</summary>
    /// <exception cref="IOException">The error is a lack of rights or of resources.</exception>
    public static void RequireLoss(string error)
    {
        if (new IOException(error) is var failure && error.StartsWith("IO error", StringComparison.Ordinal) && !StoreAdvice.IsLoss(failure))
            throw failure;
    }

    private static void Delete(string path)
    {
        if (Directory.Exists(path))
            Directory.Delete(path, recursive: true);
    }

    private static string PathIn(StoreDirectory store) => Path.Combine(store.Database, "salvage");

    private Database OpenReadOnly() =>
        new(DatabaseSettings.Lenient(), _path, (DatabaseSettings.Plain(), DatabaseSettings.Plain()), isReadOnly: true);

    private Database OpenWithoutLastRecord(string manifest)
    {
        Database? database = null;
        try
        {
            database = OpenReadOnly();
            if (Manifest.NeedsNoLastRecord(database, manifest))
                return database;
        }
        catch (IOException refusal) when (database is null)
        {
            RequireLoss(refusal.Message);
        }
        database?.Dispose();
        throw new CorruptFileException($"The store needs the last record of '{manifest}'.");
    }

    private Database OpenWithoutBadTables(string manifest)
    {
        while (true)
        {
            var database = OpenReadOnly();
            if (FindOpeningError(database) is not { } error)
                return database;
            using (database)
            {
                RequireLoss(error);
                var table = database.DescribeTables().Find(table => table.Name == Table.NameIn(error))
                    ?? throw new CorruptFileException(error);
                onLoss(table.Keys, $"{table.Name} is missing or cannot be opened");
                Remove(table, manifest);
            }
        }
    }

    /// <summary>RocksDB opens each table before it asks whether to read the table.</summary>
    private static string? FindOpeningError(Database database)
    {
        using var records = database.Iterate(database.Registers, tables: static _ => false);
        records.SeekToFirst();
        return records.FindError();
    }

    private static void Remove(Table table, string manifest)
    {
        const int DeletedFileTag = 6;
        using var entry = new MemoryStream();
        using var writer = new BinaryWriter(entry);
        foreach (var number in (long[])[DeletedFileTag, table.Level, table.Number])
            writer.Write7BitEncodedInt64(number);
        using var file = new FileStream(manifest, FileMode.Append);
        LogRecord.Append(file, entry.ToArray());
    }

    private string CopyManifest(out bool isDoubtful)
    {
        var manifest = StoreFile.FindManifest(store.Database) ?? throw new FileNotFoundException();
        File.WriteAllBytes(CopyOf(manifest), Manifest.ReadWholePart(store, manifest, out isDoubtful));
        File.WriteAllText(CopyOf(StoreFile.Current), $"{Path.GetFileName(manifest)}\n");
        return CopyOf(manifest);
    }

    /// <summary>RocksDB itself would drop up to 32 KiB of whole batches after a bad one.</summary>
    private void CopyLogs()
    {
        var logs = WriteAheadLog.Logs(store.Database);
        var hole = FindPowerLoss(logs);
        foreach (var (index, log) in logs.Index())
        {
            using FileStream source = File.OpenRead(log),
                copy = File.Create(CopyOf(log));
            var reader = new WriteAheadLogReader(source);
            while (reader.Next() is { } batch && !(index > hole?.Log || (index == hole?.Log && batch.Start >= hole?.Start)))
                LogRecord.Append(copy, reader.Content);
            // The manifest may know the length. RocksDB skips zeros.
            copy.SetLength(Math.Max(copy.Length, source.Length));
        }
    }

    private LogHole? FindPowerLoss(string[] logs)
    {
        try
        {
            return WriteAheadLog.FindPowerLoss(store, logs);
        }
        catch (Exception damage) when (damage is StoreException || StoreAdvice.IsLoss(damage))
        {
            onLoss(KeyRange.All, "the write-ahead log has lost recent writes, whose keys are unknown");
            return null;
        }
    }

    /// <summary>Windows gets no links: they need a privilege, and Wine reports success without making one. A table without a working
    /// link would count as lost.</summary>
    private bool TryLink(string table)
    {
        if (OperatingSystem.IsWindows())
            return false;
        try
        {
            File.CreateSymbolicLink(CopyOf(table), table);
            return true;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    private string CopyOf(string file) => Path.Combine(_path, Path.GetFileName(file));
}
