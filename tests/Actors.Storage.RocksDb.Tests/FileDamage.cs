namespace Actors.Storage.RocksDb.Tests;

/// <summary>Damages the files of a store, which may be open.</summary>
internal static class FileDamage
{
    /// <summary>Without compression, the blocks of a table can be found by their keys.</summary>
    public static readonly RocksDbStoreOptions Options = new() { VerifyOnOpen = false, Compress = false };

    public static string Largest(this TempStore store, string pattern = "*.sst") =>
        Directory.GetFiles(store.Database, pattern).MaxBy(file => new FileInfo(file).Length)!;

    public static void Suffer(this TempStore store, string harm)
    {
        var table = store.Largest();
        var bytes = File.ReadAllBytes(table);
        // The filter follows the last value, and the index follows the filter.
        var filter = bytes.AsSpan().LastIndexOf("cancelled"u8) + 500;
        Action act = harm switch
        {
            "first block" => () => Files.FlipBit(table, 20),
            "data" => () => Files.FlipBit(table, bytes.Length / 2),
            "filter" => () => Files.FlipBit(table, filter),
            "index" => () => Files.FlipBit(table, filter + bytes.AsSpan(filter).IndexOf("orders/"u8)),
            "footer" => () => Files.FlipBit(table, ^3),
            "truncated table" => () => File.WriteAllBytes(table, bytes[..^100]),
            "missing table" => () => File.Delete(table),
            "meta table" => () => Files.FlipBit(Directory.GetFiles(store.Database, "*.sst").MinBy(file => new FileInfo(file).Length)!, 20),
            "log" => () => Files.FlipBit(store.Log, 30),
            "length in log" => () => Files.FlipBit(store.Log, 5),
            "missing log" => () => File.Delete(store.Log),
            "manifest" => () => Files.FlipBit(store.Largest("MANIFEST-*"), ^5),
            "current" => () => Files.FlipBit(store.Largest("CURRENT"), 3),
            _ => throw new ArgumentOutOfRangeException(nameof(harm)),
        };
        act();
    }
}
