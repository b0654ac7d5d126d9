using Actors.Protocol.Node;
using Actors.Protocol.Register;
using static Actors.Storage.RocksDb.Tests.Sample;

namespace Actors.Storage.RocksDb.Tests;

public sealed class CachedReadTests
{
    [Fact]
    public void A_row_in_a_table_is_unknown_to_the_cache_until_it_is_read()
    {
        var slot = new SlotKey("grains/a", 5);
        using var directory = new TempStore();
        using IRegisterStore store = directory.Open(options: FileDamage.Options);
        store.Write([.. Batch(0, 1000), new(slot.Key, Accepted(1))], durable: true);
        store.Reopen();
        Assert.Equal((null, false), (store.ReadCached(Key(500)), store.HasCachedLastSlot(slot)));
        Assert.Equal((Accepted(500), new LastSlot(5, Accepted(1))), (store.Read(Key(500)), store.FindLastSlot(slot)));
        Assert.Equal((Accepted(500), true), (store.ReadCached(Key(500)), store.HasCachedLastSlot(slot)));
        Assert.Same(AcceptorState.Initial, store.ReadCached(Key(5000)));
    }

    /// <summary>A search that has read only some levels must not count: an older or a deleted slot would be the last one.</summary>
    [Fact]
    public void A_partly_cached_store_gives_the_latest_rows()
    {
        var (random, last) = (new Random(1), new int[200]);
        using var directory = new TempStore();
        using IRegisterStore store = directory.Open(options: FileDamage.Options with { BlockCacheBytes = 1 << 20 });
        for (var step = 1; step <= 4000; step++)
        {
            var (written, read) = (random.Next(last.Length), random.Next(last.Length));
            var slot = new SlotKey($"grains/{written}", last[written]++);
            store.WriteAndTrim([new(slot.Key, Accepted(1, new string('x', 1500)))], durable: false, random.Next(6) == 0 ? [slot] : []);
            if (step % 700 == 0)
                store.Reopen();
            Assert.Equal(last[read] - 1, store.FindLastSlot(new($"grains/{read}", 0))!.Slot);
        }
    }

    /// <summary>Some releases of RocksDB answer a cache-only read of a closed table without an error.</summary>
    [Fact]
    public void A_row_in_a_closed_table_is_neither_absent_nor_damaged()
    {
        const int Tables = 48;
        using var directory = new TempStore();
        using var files = directory.Open(options: FileDamage.Options with { MaxOpenFiles = 32 });
        IRegisterStore store = files;
        SlotKey[] slots = [.. Enumerable.Range(0, Tables).Select(table => new SlotKey($"grains/{table:00}", 5))];
        foreach (var slot in slots)
        {
            store.Write([new(slot.Key, Accepted(1))], durable: true);
            store.Reopen();
        }

        Assert.InRange(Directory.GetFiles(files.Location, "*.sst", SearchOption.AllDirectories).Length, Tables, int.MaxValue);
        Assert.All(slots, slot => Assert.Equal(Accepted(1), store.Read(slot.Key)));
        Assert.All(slots, slot => Assert.Equal(new LastSlot(5, Accepted(1)), store.FindLastSlot(slot)));
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(10, true)]
    [InlineData(50, false)]
    public void A_disk_is_slow_if_many_misses_are(int oneIn, bool isHigh)
    {
        var latency = new ReadLatency();
        for (var read = 0; read <= 1000; read++)
            latency.Observe(TimeSpan.FromMicroseconds(read < 100 || read % oneIn == 0 ? 1000 : 20));
        Assert.Equal(isHigh, latency.IsHigh);
    }
}
