namespace Actors.Storage.RocksDb.Tests;

/// <summary>A directory that is gone when the test is.</summary>
internal sealed class TempStore : IDisposable
{
    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("register-store-");

    internal string Path => System.IO.Path.Combine(_root.FullName, "store");

    internal string Database => System.IO.Path.Combine(Path, "rocksdb");

    internal string Log => Directory.GetFiles(Database, "*.log").Max()!;

    /// <summary>Unless the options size the caches, only a few rows are cached.</summary>
    internal RocksDbRegisterStore Open(string node = "node-1", RocksDbStoreOptions? options = null)
    {
        options ??= new();
        var isSized = options.BlockCacheBytes != new RocksDbStoreOptions().BlockCacheBytes;
        return RocksDbRegisterStore.Open(Path, node, isSized ? options : options with { BlockCacheBytes = (1 << 20) + 4096 });
    }

    /// <summary>The store as it is now, as a crash would leave it.</summary>
    internal TempStore Copy()
    {
        var copy = new TempStore();
        Directory.CreateDirectory(copy.Database);
        // Windows lets no other handle read the open LOCK, which is empty.
        foreach (var file in Directory.GetFiles(Database).Where(file => System.IO.Path.GetFileName(file) != "LOCK"))
            File.Copy(file, System.IO.Path.Combine(copy.Database, System.IO.Path.GetFileName(file)));
        return copy;
    }

    public void Dispose() => _root.Delete(recursive: true);
}
