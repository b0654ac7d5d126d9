using System.Text;
using Actors.Protocol.Node;
using Actors.Protocol.Register;
using static Actors.Storage.RocksDb.Tests.Sample;

namespace Actors.Storage.RocksDb.Tests;

public sealed class CompactionTests : IDisposable
{
    private const string Secret = "ada@example.com";

    private static readonly RocksDbStoreOptions Plain = new() { Compress = false, VerifyOnOpen = false };
    private static readonly DateTimeOffset Now = new(2027, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly TempStore _directory = new();
    private readonly RocksDbRegisterStore _store;

    public CompactionTests() => _store = _directory.Open(options: Plain);

    public void Dispose()
    {
        _store.Dispose();
        _directory.Dispose();
    }

    /// <summary>More than 512 slots are deleted in the background.</summary>
    [Theory]
    [InlineData(".log", 1)]
    [InlineData(".log", 600)]
    [InlineData(".sst", 1)]
    [InlineData(".sst", 600)]
    public async Task A_trimmed_value_and_its_key_leave_all_files(string kind, int slots)
    {
        await CompactAsync();
        _store.Write([.. Enumerable.Range(0, slots).Select(slot => KeyValuePair.Create(Slot(slot), Accepted(slot, Secret)))]);
        _store.Write(Slot(slots), Accepted(slots));
        if (kind == ".sst")
            await MoveToLastLevelAsync();
        _store.Trim(new SlotKey("cart", slots));
        Assert.Contains(FilesWith(Secret), file => file.EndsWith(kind, StringComparison.Ordinal));
        Assert.Contains(FilesWith(Slot(0).Value), file => file.Contains(kind == ".sst" ? "MANIFEST" : kind, StringComparison.Ordinal));

        await CompactAsync();

        Assert.Empty(FilesWith(Secret));
        Assert.Empty(FilesWith(Slot(0).Value));
        Assert.Empty(FilesWith(Convert.ToHexString(Encoding.UTF8.GetBytes(Slot(0).Value))));
        Assert.Empty(FilesWith("sweep/cart"));
        _store.Write(Key(1), Accepted(1));
        using var crashed = _directory.Copy();
        using var reopened = crashed.Open();
        Assert.Equal((Accepted(slots), Accepted(1)), (reopened.Read(Slot(slots)), reopened.Read(Key(1))));
    }

    [Fact]
    public async Task What_was_trimmed_before_the_opening_goes_too()
    {
        _store.Write(Slot(0), Accepted(0, Secret));
        await MoveToLastLevelAsync();
        _store.Trim(new SlotKey("cart", 1));
        _store.Reopen();
        Assert.NotEmpty(FilesWith(Secret));
        await CompactAsync();
        Assert.Empty(FilesWith(Secret));
    }

    [Fact]
    public async Task It_leaves_the_tables_of_other_registers_and_all_files_if_nothing_was_deleted()
    {
        _store.Write(Batch(0, 10, "kept"));
        await MoveToLastLevelAsync();
        var table = Assert.Single(FilesWith("kept"));
        _store.Write(Slot(0), Accepted(0, Secret));
        _store.Trim(new SlotKey("cart", 1));
        await CompactAsync();
        Assert.Equal([table], FilesWith("kept"));

        _store.Write(Key(20), Accepted(20));
        var files = Directory.GetFiles(_directory.Database);
        await _store.Compaction.RunAsync(Now.AddDays(1));
        Assert.Equal(files.Order(), Directory.GetFiles(_directory.Database).Order());
        _store.Reopen();
        Assert.Equal(Now.AddDays(1), _store.Compaction.CleanAt);
    }

    [Fact]
    public async Task It_waits_for_a_backup_that_has_the_value_and_for_no_later_one()
    {
        _store.Write(Slot(0), Accepted(0, Secret));
        using var earlier = _store.Freeze();
        _store.Trim(new SlotKey("cart", 1));
        using var later = _store.Freeze();
        var compacting = CompactAsync();
        await WaitsForBackupAsync();
        Assert.Equal(Accepted(0, Secret), Assert.Single(earlier.ReadPage(null, 1000).Registers).Value);
        earlier.Dispose();
        await compacting;
        Assert.Empty(FilesWith(Secret));
        Assert.Empty(FilesWith(Slot(0).Value));
    }

    [Fact]
    public async Task Closing_ends_it_and_the_store_does_not_count_as_clean()
    {
        _store.Write(Slot(0), Accepted(0, Secret));
        using var frozen = _store.Freeze();
        _store.Trim(new SlotKey("cart", 1));
        var (closed, compacting) = (_store.Compaction, CompactAsync());
        await WaitsForBackupAsync();
        _store.Reopen();
        await Assert.ThrowsAsync<StoreException>(() => compacting);
        await Assert.ThrowsAsync<StoreException>(() => closed.RunAsync(Now));
        Assert.Null(_store.Compaction.CleanAt);
    }

    [Fact]
    public async Task It_does_not_fill_the_disk_and_goes_on_when_there_is_room()
    {
        using var disk = new SmallDisk(128);
        using var store = RocksDbRegisterStore.Open(disk.Path, "node-1", Plain with { WriteBufferBytes = 1 << 20 });
        store.Write(Slot(0), Accepted(0, Secret));
        store.Trim(new SlotKey("cart", 1));
        disk.Fill(free: 1_000_000);
        var failure = await Assert.ThrowsAsync<StoreException>(() => store.Compaction.RunAsync(Now));
        Assert.Contains("MB are free", failure.Message, StringComparison.Ordinal);
        store.Write(Key(1), Accepted(1));
        disk.Free();
        await store.Compaction.RunAsync(Now);
        Assert.Empty(Files.With(disk.Path, Secret));
    }

    [Fact]
    public async Task Only_the_reads_of_a_compaction_count_against_its_rate()
    {
        const string NoReads = "rocksdb.rate.limiter.bytes.read COUNT : 0\n",
            NoWrites = "rocksdb.rate.limiter.bytes.write COUNT : 0\n";
        using var directory = new TempStore();
        using var store = directory.Open(options: Plain with { CollectStatistics = true });
        store.Write(Key(1), Accepted(1));
        store.Reopen();
        Assert.Equal(Accepted(1), store.Read(Key(1)));
        Assert.Contains(NoReads, store.Statistics, StringComparison.Ordinal);

        await store.Compaction.RunAsync(Now);

        Assert.DoesNotContain(NoReads, store.Statistics, StringComparison.Ordinal);
        Assert.Contains(NoWrites, store.Statistics, StringComparison.Ordinal);
    }

    private static RegisterKey Slot(long slot) => new SlotKey("cart", slot).Key;

    private Task CompactAsync() => _store.Compaction.RunAsync(Now);

    /// <summary>After an opening, a compaction takes all keys.</summary>
    private Task MoveToLastLevelAsync()
    {
        _store.Reopen();
        return CompactAsync();
    }

    private Task WaitsForBackupAsync() =>
        Eventually.IsAsync("it waits", () =>
            Task.FromResult(_store.Compaction.Doing?.Contains("backup", StringComparison.Ordinal) == true)
        );

    private string[] FilesWith(string text) => Files.With(_directory.Path, text);
}
