using System.Globalization;
using Actors.Protocol.Register;
using static Actors.Storage.RocksDb.Tests.Sample;

namespace Actors.Storage.RocksDb.Tests;

public sealed class MemoryTests
{
    [Fact]
    public void A_state_of_4_KiB_takes_less_than_3_bytes_outside_the_cache()
    {
        const int States = 6_000;
        var (options, value) = (new RocksDbStoreOptions(), new string('x', 4096));
        using var directory = new TempStore();
        using (var store = directory.Open())
            foreach (var some in Enumerable.Range(0, States).Chunk(1000))
                store.Write([.. some.Select(i => KeyValuePair.Create(KeyOf(Guid.NewGuid()), Accepted(i, value)))]);

        // The opening moves all rows to a table.
        using var database = new Database(
            DatabaseSettings.Of(options, create: false),
            directory.Database,
            (DatabaseSettings.Registers(options), DatabaseSettings.Plain())
        );
        var bytes = double.Parse(database.Property("rocksdb.estimate-table-readers-mem"), CultureInfo.InvariantCulture);
        Assert.InRange(bytes / States, 1, 3);

        static RegisterKey KeyOf(Guid grain) => new SlotKey($"grains/Default/cart/shopping-cart/{grain:N}", 0).Key;
    }

    [Theory]
    [InlineData(40, 4, 1024, 512)]
    [InlineData(20_480, 1024, 20_000, 5000)]
    [InlineData(1 << 22, 65_536, int.MaxValue, 65_536)]
    public void Cache_and_open_files_grow_with_the_machine(long mebibytes, long cache, int descriptors, int files) =>
        Assert.Equal((cache << 20, files), (RocksDbStoreOptions.CacheFor(mebibytes << 20), RocksDbStoreOptions.FilesFor(descriptors)));

    [Theory]
    [InlineData(64, 2)]
    [InlineData(512, 9)]
    [InlineData(2048, 32)]
    [InlineData(1 << 20, 32)]
    public void The_buffers_fit_the_container(long containerMebibytes, long bufferMebibytes) =>
        Assert.Equal(bufferMebibytes << 20, RocksDbStoreOptions.BufferFor((containerMebibytes << 20) / 4 * 3));
}
