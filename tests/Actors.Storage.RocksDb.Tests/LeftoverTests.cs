using Actors.Protocol.Node;
using static Actors.Storage.RocksDb.Tests.Sample;

namespace Actors.Storage.RocksDb.Tests;

/// <summary>What other programs leave in the directories of a store.</summary>
public sealed class LeftoverTests : IDisposable
{
    private static readonly string[] Files =
    [
        .. ".DS_Store ._.DS_Store ._lock ._CURRENT ._000004.log ._000999.log ._MANIFEST-000005 .localized Thumbs.db".Split(' '),
        .. "Desktop.ini .directory .nfs000000000189806400000085 .fuse_hidden0000000200000001 .gitkeep .stignore .dropbox".Split(' '),
        .. "lock~ 000004.log~ .LOG.swp #LOG# .#000004.log pax_global_header".Split(' '),
        .. OperatingSystem.IsWindows() ? [] : new[] { "Icon\r", "lock:Zone.Identifier", "000004.log:Zone.Identifier" },
    ];

    private static readonly string[] Folders =
    [
        .. "__MACOSX .Spotlight-V100 .fseventsd .Trashes .Trash-1000 $RECYCLE.BIN @eaDir .stfolder PaxHeaders.4711".Split(' '),
        .. "lost+found|.snapshot|System Volume Information".Split('|'),
    ];

    private readonly TempStore _directory = new();

    public void Dispose() => _directory.Dispose();

    [Fact]
    public void A_directory_with_leftovers_alone_becomes_a_store()
    {
        Litter(_directory.Path);
        using var store = _directory.Open();
        Assert.Equal(1, store.RaiseIncarnation());
    }

    [Theory]
    [InlineData("")]
    [InlineData("rocksdb")]
    public void A_store_opens_whole_and_leaves_them_as_they_are(string below)
    {
        var id = Fill();
        var left = Litter(Path.Combine(_directory.Path, below));
        File.WriteAllText(Path.Combine(_directory.Path, below, "._rocksdb"), "");
        RequireWhole(id);
        using (var recovered = new StoreSalvage(_directory.Path))
            Assert.Equal(Accepted(1), recovered.Read(Key(1)));
        Assert.All(left, file => Assert.Equal("left", File.ReadAllText(file)));
    }

    [Fact]
    public void They_are_no_part_of_its_size()
    {
        using var store = _directory.Open();
        File.WriteAllBytes(Path.Combine(_directory.Database, "Thumbs.db"), new byte[4 << 20]);
        File.WriteAllBytes(Path.Combine(Directory.CreateDirectory($"{_directory.Database}/.snapshot").FullName, "a"), new byte[4 << 20]);
        Assert.InRange(store.SizeBytes ?? 0, 1, (4 << 20) - 1);
    }

    /// <summary>The second time, RocksDB has deleted the log of which it is a copy.</summary>
    [Theory]
    [InlineData("{0} copy.log")]
    [InlineData("Copy of {0}.log")]
    [InlineData("{0}.sync-conflict-20260301-101500-ABCDEFG.log")]
    [InlineData("rsync.log")]
    public void A_copy_of_a_log_is_ignored(string name)
    {
        var id = Fill();
        File.Copy(_directory.Log, CopyOfLog(name));
        RequireWhole(id);
        RequireWhole(id);
    }

    [Fact]
    public void A_copy_that_has_more_than_its_log_is_named()
    {
        Fill();
        var (log, copy) = (_directory.Log, CopyOfLog("{0} (conflicted copy).log"));
        File.Copy(log, copy);
        File.WriteAllBytes(log, []);
        Assert.Contains(copy, Assert.Throws<StoreException>(() => _directory.Open()).Message);
    }

    [Fact]
    public void A_leftover_does_not_stand_in_for_a_lost_log()
    {
        Fill();
        File.Move(_directory.Log, CopyOfLog("._{0}.log"));
        Assert.Contains("has no write-ahead log", Assert.Throws<StoreException>(() => _directory.Open()).Message);
    }

    /// <summary>Each shows that a database was here.</summary>
    [Theory]
    [InlineData("._rocksdb", false)]
    [InlineData(".rocksdb.icloud", false)]
    [InlineData("rocksdb~", true)]
    [InlineData(".rocksdb", true)]
    public void The_trace_of_a_lost_database_does_not_become_a_new_store(string name, bool isFolder)
    {
        var trace = Path.Combine(Directory.CreateDirectory(_directory.Path).FullName, name);
        if (isFolder)
            Directory.CreateDirectory(trace);
        else
            File.WriteAllText(trace, "");
        Assert.Contains(name, Assert.Throws<StoreException>(() => _directory.Open()).Message);
        Assert.Equal([trace], Directory.GetFileSystemEntries(_directory.Path));
    }

    [Fact]
    public void The_advice_on_another_file_keeps_the_store()
    {
        var id = Fill();
        var notes = Path.Combine(_directory.Path, "notes.txt");
        File.WriteAllText(notes, "");
        var refusal = Assert.Throws<StoreException>(() => _directory.Open()).Message;
        Assert.Contains("move 'notes.txt' out of it", refusal);
        Assert.DoesNotContain("an empty one", refusal);
        File.Delete(notes);
        RequireWhole(id);
    }

    private static string[] Litter(string path)
    {
        string[] files = [.. Files.Concat(Folders.Select(folder => $"{folder}/._000004.log")).Select(name => Path.Combine(path, name))];
        foreach (var file in files)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(file)!);
            File.WriteAllText(file, "left");
        }
        return files;
    }

    private string CopyOfLog(string name) =>
        Path.Combine(_directory.Database, name.Replace("{0}", Path.GetFileNameWithoutExtension(_directory.Log), StringComparison.Ordinal));

    private Guid Fill()
    {
        using var store = _directory.Open();
        store.Write(Key(1), Accepted(1));
        return store.StoreId;
    }

    private void RequireWhole(Guid id)
    {
        using var store = _directory.Open();
        Assert.Equal((id, Accepted(1)), (store.StoreId, store.Read(Key(1))));
    }
}
