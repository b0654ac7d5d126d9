using Actors.Protocol.Node;
using Actors.Protocol.Register;
using static Actors.Storage.RocksDb.Tests.Sample;

namespace Actors.Storage.RocksDb.Tests;

/// <summary>The store has an old table, a newer table with every tenth register and 500 deletions, and 20 batches in its log.</summary>
public sealed class SalvageTests : IDisposable
{
    private const int Registers = 2000;

    private readonly TempStore _directory = new();
    private readonly Dictionary<RegisterKey, AcceptorState> _written = [];

    public SalvageTests()
    {
        using var store = _directory.Open(options: FileDamage.Options);
        Write(store, Batch(0, Registers));
        store.Reopen();
        Write(store, [.. Batch(0, Registers, "newer").Where((_, number) => number % 10 == 0)]);
        RegisterKey[] deleted = [.. Enumerable.Range(1200, 500).Select(Key)];
        ((IRegisterStore)store).Delete(deleted, _written.First());
        Array.ForEach(deleted, key => _written.Remove(key));
        store.Reopen();
        for (var number = 5; number < Registers; number += 100)
            Write(store, Batch(number, 1, new string('v', 4000)));
    }

    public void Dispose() => _directory.Dispose();

    [Fact]
    public void Opening_the_store_deletes_the_copy_of_an_interrupted_salvage()
    {
        var copy = Directory.CreateDirectory(Path.Combine(_directory.Path, "rocksdb", "salvage")).FullName;
        File.WriteAllText(Path.Combine(copy, "000004.log"), "an erased cart");
        using var store = _directory.Open();
        Assert.False(Directory.Exists(copy));
    }

    /// <summary>A block has about 80 registers, and 1,335 registers are only in the old table.</summary>
    [Theory]
    [InlineData("first block", 1, 100)]
    [InlineData("data", 1, 100)]
    [InlineData("filter", 0, 0)]
    [InlineData("index", 1335, 1335)]
    [InlineData("footer", 1335, 1335)]
    [InlineData("truncated table", 1335, 1335)]
    [InlineData("missing table", 1335, 1335)]
    [InlineData("meta table", 0, 0)]
    [InlineData("log", 1, 1)]
    [InlineData("length in log", 1, 1)]
    [InlineData("missing log", 20, 20)]
    [InlineData("manifest", 0, 0)]
    [InlineData("current", 0, 0)]
    public void Only_the_damaged_part_is_lost_and_the_files_stay_unchanged(string harm, int least, int most)
    {
        _directory.Suffer(harm);
        var before = Contents();
        using (var salvage = new StoreSalvage(_directory.Path))
        {
            Assert.True(salvage.IsDamaged);
            Assert.InRange(FindWrong(salvage).Count, least, most);
        }
        Assert.Equal(before, Contents());
    }

    [Fact]
    public void The_range_of_a_block_is_narrow_and_keeps_the_newer_versions_in_it()
    {
        _directory.Suffer("data");
        using var salvage = new StoreSalvage(_directory.Path);
        Assert.InRange(_written.Keys.Count(salvage.MayHaveLost), 20, 100);
        Assert.All(FindWrong(salvage), key => Assert.Equal(Proposal(0).Value, _written[key].Held!.Value));
    }

    [Fact]
    public void A_damaged_index_of_a_large_table_loses_only_a_part()
    {
        Directory.Delete(_directory.Path, recursive: true);
        _written.Clear();
        using (var store = _directory.Open(options: FileDamage.Options))
        {
            Write(store, Batch(0, 1000, new string('v', 4000) + "cancelled"));
            store.Reopen();
        }
        _directory.Suffer("index");
        using var salvage = new StoreSalvage(_directory.Path);
        Assert.InRange(FindWrong(salvage).Count, 1, 500);
    }

    [Theory]
    [InlineData("*.log", "010203")]
    [InlineData("MANIFEST-*", "010203")]
    [InlineData("MANIFEST-*", "01020304400001050607")]
    [InlineData("MANIFEST-*", "00000000000000000506")]
    public void A_torn_write_is_no_damage(string file, string tail)
    {
        File.AppendAllBytes(_directory.Largest(file), Convert.FromHexString(tail));
        using var copy = _directory.Copy();
        copy.Open().Dispose();
        using var salvage = new StoreSalvage(_directory.Path);
        Assert.False(salvage.IsDamaged);
        Assert.Empty(FindWrong(salvage));
    }

    [Fact]
    public void A_torn_manifest_does_not_widen_the_range_of_a_missing_table()
    {
        File.AppendAllBytes(_directory.Largest("MANIFEST-*"), [1, 2, 3]);
        _directory.Suffer("missing table");
        using var salvage = new StoreSalvage(_directory.Path);
        Assert.Equal(1335, FindWrong(salvage).Count);
        Assert.False(salvage.MayHaveLost(new("unrelated")));
    }

    /// <summary>The record then seems to reach past the end of the file, as a torn one does.</summary>
    [Fact]
    public void A_wrong_length_in_the_manifest_is_damage()
    {
        var manifest = File.ReadAllBytes(_directory.Largest("MANIFEST-*"));
        var records = new List<int>();
        for (var start = 0; start < manifest.Length; start += LogRecord.Length(manifest.AsSpan(start))!.Value)
            records.Add(start);
        Assert.All(records, start =>
        {
            using var copy = _directory.Copy();
            Files.FlipBit(copy.Largest("MANIFEST-*"), start + 5);
            using (var salvage = new StoreSalvage(copy.Path))
                Assert.True(salvage.IsDamaged);
            Assert.Contains(StoreAdvice.Damaged, Assert.Throws<StoreException>(() => copy.Open().Dispose()).Message);
        });
    }

    [Fact]
    public void A_store_that_never_restarted_loses_nothing_with_its_manifest()
    {
        using var fresh = new TempStore();
        _written.Clear();
        using (var store = fresh.Open())
            Write(store, Batch(0, 100));
        var manifest = File.ReadAllBytes(fresh.Largest("MANIFEST-*"));
        for (var start = 0; start < manifest.Length; start += LogRecord.Length(manifest.AsSpan(start))!.Value)
        {
            using var copy = fresh.Copy();
            Files.FlipBit(copy.Largest("MANIFEST-*"), start + 8);
            using var salvage = new StoreSalvage(copy.Path);
            Assert.Empty(FindWrong(salvage));
        }
        File.Delete(fresh.Largest("MANIFEST-*"));
        using var rebuilt = new StoreSalvage(fresh.Path);
        Assert.Empty(FindWrong(rebuilt));
    }

    [Fact]
    public void After_random_damage_each_missing_stale_or_returned_register_is_reported()
    {
        var random = new Random(1);
        for (var round = 0; round < 60; round++)
        {
            using var copy = _directory.Copy();
            foreach (var table in random.GetItems(Directory.GetFiles(copy.Database, "*.sst"), 1 + (round % 12)))
                Files.FlipBit(table, random.Next((int)new FileInfo(table).Length));
            using var salvage = new StoreSalvage(copy.Path);
            FindWrong(salvage);
        }
    }

    /// <summary>The registers that differ from what was written. Fails unless the salvage reports each of them.</summary>
    private List<RegisterKey> FindWrong(StoreSalvage salvage)
    {
        var read = new Dictionary<RegisterKey, AcceptorState>();
        for (StorePage? page = null; page is null or { Upto: not null }; )
            foreach (var (key, state) in (page = salvage.ReadPage(page?.Upto, 3000)).Registers)
                read.Add(key, state);
        List<RegisterKey> wrong =
        [
            .. _written.Keys.Union(read.Keys).Where(key => read.GetValueOrDefault(key) != _written.GetValueOrDefault(key)),
        ];
        Assert.DoesNotContain(wrong, key => !salvage.MayHaveLost(key));
        Assert.All(_written.Keys.Where((_, index) => index % 25 == 0), key =>
            Assert.Equal(read.GetValueOrDefault(key, AcceptorState.Initial), salvage.Read(key))
        );
        return wrong;
    }

    private void Write(RocksDbRegisterStore store, KeyValuePair<RegisterKey, AcceptorState>[] batch)
    {
        store.Write(batch);
        foreach (var (key, state) in batch)
            _written[key] = state;
    }

    private Dictionary<string, uint> Contents() =>
        Directory
            .GetFiles(_directory.Path, "*", SearchOption.AllDirectories)
            .ToDictionary(file => file, file => LogRecord.Crc32C(File.ReadAllBytes(file)));
}
