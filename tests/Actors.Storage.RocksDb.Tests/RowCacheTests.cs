using System.Text;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using static Actors.Storage.RocksDb.Tests.Sample;

namespace Actors.Storage.RocksDb.Tests;

public sealed class RowCacheTests
{
    private readonly RowCache _cache = new(bytesMax: 8 * 1024);

    [Fact]
    public void A_row_is_hidden_while_it_is_written()
    {
        _cache.Keep("a"u8, "old"u8, Miss("a"));
        Assert.Equal("old", Find("a"));

        _cache.Stage("a"u8, "new"u8);
        Assert.Null(Find("a"));

        _cache.EndWrite(isStored: true);
        Assert.Equal("new", Find("a"));
    }

    [Fact]
    public void A_failed_write_is_never_shown()
    {
        _cache.Stage("a"u8, "failed"u8);
        _cache.EndWrite(isStored: false);
        _cache.Stage("b"u8, "stored"u8);
        _cache.EndWrite(isStored: true);

        Assert.Equal((null, "stored"), (Find("a"), Find("b")));
    }

    [Theory, InlineData(true), InlineData(false)]
    public void A_read_that_overlaps_a_write_leaves_no_copy(bool endsFirst)
    {
        var missedAt = Miss("a");
        _cache.Forget("a"u8);
        if (endsFirst)
            _cache.Keep("a"u8, "old"u8, missedAt);
        _cache.EndWrite(isStored: true);
        if (!endsFirst)
            _cache.Keep("a"u8, "old"u8, missedAt);

        Assert.Null(Find("a"));
    }

    [Fact]
    public void A_full_cache_keeps_its_bound_and_the_row_that_is_in_use()
    {
        var random = new Random(1);
        _cache.Keep("used"u8, "row"u8, Miss("used"));
        for (var write = 0; write < 2000; write++)
        {
            Assert.Equal("row", Find("used"));
            _cache.Stage(Encoding.UTF8.GetBytes($"{random.Next(100)}"), new byte[random.Next(1000)]);
            _cache.EndWrite(isStored: true);
            Assert.InRange(_cache.Bytes, 1, 8 * 1024);
        }
    }

    [Fact]
    public async Task No_reader_of_a_small_cache_falls_behind_a_write_or_an_earlier_read()
    {
        const int States = 12;
        using var directory = new TempStore();
        using IRegisterStore store = directory.Open();
        store.UseRows();
        var (known, isOver) = (new long[States], false);
        var readers = Enumerable.Range(0, 3).Select(_ => Task.Factory.StartNew(Read, TaskCreationOptions.LongRunning)).ToArray();
        for (var write = 0; write < 20_000 && !Array.Exists(readers, reader => reader.IsCompleted); write++)
        {
            var state = Random.Shared.Next(States);
            var version = store.FindLastSlot(SlotOf(state, 0))!.Slot + 1;
            Assert.InRange(version, Volatile.Read(ref known[state]), long.MaxValue);
            store.WriteAndTrim([new(SlotOf(state, version).Key, Accepted(1))], durable: false, [SlotOf(state, Math.Max(0, version - 1))]);
            Volatile.Write(ref known[state], version + 1);
        }
        Volatile.Write(ref isOver, true);
        await Task.WhenAll(readers);

        void Read()
        {
            for (var (seen, state) = (new long[States], 0); !Volatile.Read(ref isOver); state = Random.Shared.Next(States))
            {
                var least = Math.Max(seen[state], Volatile.Read(ref known[state]));
                Assert.InRange(seen[state] = store.FindLastSlot(SlotOf(state, 0))!.Slot + 1, least, long.MaxValue);
            }
        }
    }

    /// <summary>The rows have 27 MB.</summary>
    [Fact]
    public void A_write_of_one_of_12000_states_takes_one_row_write_and_no_get()
    {
        const int States = 12_000;
        using var directory = new TempStore();
        using var store = RocksDbRegisterStore.Open(directory.Path, "node-1", new() { BlockCacheBytes = 80 << 20 });
        store.ConvertAll();
        var (acceptors, value) = (new AcceptorEngine(store, new(store.RaiseIncarnation(), store.Sequence)), new string('v', 1024));
        for (var version = 0; version < 4; version++)
        {
            var accept = new Accept(Ballot.Owner, Proposal(version + 1, value)) { Trims = version > 0 };
            foreach (var some in Enumerable.Range(0, States).Chunk(1000))
                acceptors.Process([.. some.Select(state => new RegisterMessage(SlotOf(state, version).Key, accept))], default);
        }

        // The first write finds that there is no row, and the node reads a few records of its own.
        Assert.InRange(store.Counts.Gets, States, States + 20);
        Assert.Equal(4 * States, store.Counts.RowWrites);
        Assert.Equal(2, TrimmedSlot.FloorOf(store.Read(SlotOf(States - 1, 0).FloorKey)));
    }

    private static SlotKey SlotOf(int state, long slot) => new($"grains/d/s/cart-{state}", slot);

    private long Miss(string key)
    {
        Assert.False(_cache.TryFind(Encoding.UTF8.GetBytes(key), out _, out var missedAt));
        return missedAt;
    }

    private string? Find(string key) =>
        _cache.TryFind(Encoding.UTF8.GetBytes(key), out var record, out _) ? Encoding.UTF8.GetString(record) : null;
}
