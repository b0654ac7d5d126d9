using System.Runtime.CompilerServices;

namespace Actors.Storage.RocksDb.Tests;

/// <summary>After a power loss, a synced file is reachable only through synced directories.</summary>
public sealed class CreationTests
{
    private const string Argument = "--create-store";

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_new_store_syncs_each_directory_that_it_changes()
    {
        using var directory = new TempStore();
        var store = Path.Combine(directory.Path, "registers");
        var synced = await Syncs.TraceAsync(Argument, store);
        Assert.Contains(Path.GetDirectoryName(directory.Path), synced);
        Assert.Contains(directory.Path, synced);
        // The marker of the creation comes before the database, and goes after it.
        var database = Array.IndexOf(synced, Path.Combine(store, "rocksdb"));
        Assert.Contains(store, synced[..database]);
        Assert.Contains(store, synced[database..]);
    }

    /// <summary>The child process of the test.</summary>
    [ModuleInitializer]
    internal static void CreateIfAsked()
    {
        if (Environment.GetCommandLineArgs() is not [_, Argument, var directory])
            return;
        RocksDbRegisterStore.Open(directory, "node-1").Dispose();
        Environment.Exit(0);
    }
}
