using static Actors.Storage.RocksDb.Tests.Sample;

namespace Actors.Storage.RocksDb.Tests;

public sealed class DurabilityTests : IDisposable
{
    private readonly TempStore _directory = new();
    private readonly RocksDbRegisterStore _store;

    public DurabilityTests() => _store = _directory.Open(options: new() { CollectStatistics = true });

    public void Dispose()
    {
        _store.Dispose();
        _directory.Dispose();
    }

    [Theory]
    [InlineData(1)]
    [InlineData(64)]
    [InlineData(0)]
    public void A_durable_write_syncs_the_log_once_whatever_its_size(int registers)
    {
        _store.Write(Batch(0, 1), durable: false);
        var before = _store.Syncs();
        for (var write = 1; write <= 3; write++)
        {
            _store.Write(Batch(0, registers), durable: true);
            Assert.Equal(before + write, _store.Syncs());
        }
    }

    [Fact]
    public void A_write_that_need_not_be_durable_does_not_sync()
    {
        var before = _store.Syncs();
        _store.Write(Batch(0, 64), durable: false);
        Assert.Equal(before, _store.Syncs());
    }

    /// <summary>Nothing else tells later how much of a log was synced, once the log before it is deleted.</summary>
    [Fact]
    public void The_first_write_to_a_log_is_synced_whatever_it_is()
    {
        using var directory = new TempStore();
        using var store = directory.Open(options: new() { WriteBufferBytes = 1 << 20, CollectStatistics = true });
        var (first, before) = (directory.Log, store.Syncs());
        for (var write = 0; directory.Log == first; write++)
            store.Write(Batch(100 * write, 100), durable: false);
        store.Write(Batch(0, 1), durable: false);
        // RocksDB itself syncs the log that is full.
        Assert.True(store.Syncs() >= before + 2);
    }

    [Fact]
    public void An_incarnation_is_synced()
    {
        var before = _store.Syncs();
        _store.RaiseIncarnation();
        Assert.Equal(before + 1, _store.Syncs());
    }

    [Fact]
    public void What_is_read_after_reopening_was_moved_from_the_log_to_a_table()
    {
        var ofCreation = BytesInTables();
        _store.Write(Batch(0, 64), durable: false);
        Assert.Equal(ofCreation, BytesInTables());
        _store.Reopen();
        Assert.True(BytesInTables() > ofCreation);
        Assert.Equal(0, new FileInfo(_directory.Log).Length);
    }

    private long BytesInTables() => Directory.GetFiles(_directory.Database, "*.sst").Sum(file => new FileInfo(file).Length);
}
