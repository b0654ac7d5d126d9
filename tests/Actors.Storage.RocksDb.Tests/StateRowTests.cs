using System.Text;
using Actors.Protocol.Node;
using Actors.Protocol.Register;
using static Actors.Storage.RocksDb.Tests.Sample;

namespace Actors.Storage.RocksDb.Tests;

/// <summary>A store with rows answers like a store without them.</summary>
public sealed class StateRowTests : IDisposable
{
    private const string Cart = "grains/d/s/cart",
        Secret = "ada@example.com";

    /// <summary>The floors of the first two sort the other way round than their slots. The others have names between slots.</summary>
    private static readonly string[] Logs = [Cart, Cart + "-1", Cart + "/0", "grains/sha256/a", "grains/sha256/a/0", "grain-names/a"];

    private static readonly RocksDbStoreOptions Plain = new() { Compress = false, VerifyOnOpen = false };

    private readonly TempStore _directory = new();
    private readonly RocksDbRegisterStore _store;

    public StateRowTests() => _store = _directory.Open(options: Plain);

    private IRegisterStore Store => _store;

    public void Dispose()
    {
        _store.Dispose();
        _directory.Dispose();
    }

    [Theory, InlineData(1, 0), InlineData(2, 40), InlineData(3, 150), InlineData(4, 150)]
    public async Task Any_changes_before_and_after_the_conversion_leave_the_same_registers_as_in_a_store_without_rows(int seed, int before)
    {
        using var other = new TempStore();
        using var plain = other.Open();
        var (random, next) = (new Random(seed), Logs.ToDictionary(log => log, _ => 0L));
        for (var step = 0; step < 400; step++)
        {
            if (step == before)
                Store.UseRows();
            if (random.Next(100) == 0)
                _store.Reopen();
            if (step % 4 == 0 && _store.IsConverted == false)
                _store.ConvertPiece();
            var change = DrawChange(random, next, plain, mayFill: step % 200 < 20);
            change(plain);
            change(_store);
            await Task.WhenAll(plain.Sweeping, _store.Sweeping);
            AssertEqual(plain, random, next);
        }
    }

    [Theory, InlineData(0), InlineData(1)]
    public void Only_a_store_without_states_needs_no_conversion(int states)
    {
        FillAsRelease06(states);
        Store.UseRows();
        Assert.Equal(states == 0, _store.IsConverted);
    }

    [Fact]
    public void A_crash_at_any_point_of_the_conversion_leaves_each_state_whole()
    {
        var states = FillAsRelease06(300);
        _store.Reopen();
        Assert.Equal(300, _store.ConvertAll());
        var length = new FileInfo(_directory.Log).Length;
        for (var part = 0; part <= 12; part++)
        {
            using var crashed = _directory.Copy();
            using (var log = File.OpenWrite(crashed.Log))
                log.SetLength(length * part / 12);
            using var store = crashed.Open();
            AssertWhole(store);
            store.ConvertAll();
            AssertWhole(store);
        }

        void AssertWhole(IRegisterStore store)
        {
            Assert.All(states, state => Assert.Equal(state.Value, store.Read(state.Key)));
            Assert.Equal(states, store.ReadPage(null, int.MaxValue).Registers);
        }
    }

    [Fact]
    public async Task Reads_beside_the_conversion_miss_no_slot()
    {
        var versions = FillAsRelease06(3000).FindAll(state => !SlotKey.IsFloor(state.Key));
        Store.UseRows();
        var converting = Task.Run(_store.ConvertAll, TestContext.Current.CancellationToken);
        do foreach (var (key, state) in versions)
        {
            Assert.True(SlotKey.TryParse(key, out var slot));
            Assert.Equal((state, new LastSlot(slot.Slot, state)), (Store.Read(key), Store.FindLastSlot(new(slot.Log, 0))));
        }
        while (!converting.IsCompleted);
        await converting;
    }

    [Fact]
    public async Task A_state_takes_one_block_and_a_missing_state_none()
    {
        FillAsRelease06(2000);
        _store.ConvertAll();
        await _store.Compaction.RunAsync(DateTimeOffset.UnixEpoch);
        _store.Reopen();
        var (stored, missing) = (new SlotKey($"{Cart}1001", 0), new SlotKey($"{Cart}1001x", 0));
        Assert.Equal((AcceptorState.Initial, true), (Store.ReadCached(missing.FloorKey), Store.HasCachedLastSlot(missing)));
        Assert.False(Store.HasCachedLastSlot(stored));

        Assert.Equal(1, TrimmedSlot.FloorOf(Store.Read(stored.FloorKey)));

        Assert.True(Store.HasCachedLastSlot(stored));
    }

    [Fact]
    public void A_cached_row_hides_neither_a_write_nor_another_store()
    {
        using var directory = new TempStore();
        using var other = directory.Open();
        foreach (var (number, store) in new IRegisterStore[] { Store, other }.Index())
        {
            store.UseRows();
            store.Write([new(Slot(0), Accepted(number))], durable: true);
        }
        Assert.Equal((Accepted(0), Accepted(1)), (Store.Read(Slot(0)), other.Read(Slot(0))));

        other.Write([new(Slot(0), Accepted(2))], durable: true);

        Assert.Equal(Accepted(2), other.Read(Slot(0)));
    }

    [Theory, InlineData("trim"), InlineData("purge"), InlineData("cleanup")]
    public async Task A_value_that_has_left_its_row_leaves_all_files(string how)
    {
        Store.UseRows();
        _store.Write([new(Slot(0), Accepted(0, Secret)), new(Slot(1), Accepted(1))]);
        _store.Reopen();
        await _store.Compaction.RunAsync(DateTimeOffset.UnixEpoch);
        if (how is "trim")
            _store.Trim(new(Cart, 1));
        else if (how is "purge")
            Store.Purge([Cart], []);
        else
            Store.Delete([Slot(0), Slot(1)], new(Key(1), Accepted(1)));
        Assert.NotEmpty(Files.With(_directory.Path, Secret));

        await _store.Compaction.RunAsync(DateTimeOffset.UnixEpoch);

        Assert.Empty(Files.With(_directory.Path, Secret));
        Assert.Equal(how is "trim", Files.With(_directory.Path, Cart).Length > 0);
    }

    [Fact]
    public void A_damaged_row_closes_the_store_and_a_salvage_reads_the_other_rows()
    {
        Store.UseRows();
        var other = new SlotKey(Cart + "2", 3).Key;
        _store.Write([new(Slot(0), Accepted(0)), new(other, Accepted(1))]);
        _store.Dispose();
        using (var directory = StoreDirectory.Acquire(_directory.Path))
        using (var database = RegisterDatabase.Open(directory, Plain))
        using (var batch = new WriteBatch())
        {
            batch.Put(StateRow.KeyOf(Cart, new byte[StateRow.KeyBytesMax]), [1, 2, 3, 4, 5, 6, 7]);
            database.Write(batch, durable: true);
        }

        using (var store = _directory.Open(options: Plain))
            Assert.Contains(Cart, Assert.Throws<StoreException>(() => store.Read(Slot(0))).Message);

        Assert.Contains(Cart, Assert.Throws<StoreException>(() => _directory.Open()).Message);
        using var salvage = new StoreSalvage(_directory.Path);
        Assert.Equal([new(other, Accepted(1))], salvage.ReadPage(null, int.MaxValue).Registers);
        Assert.Equal((Accepted(1), 1), (salvage.Read(other), salvage.Losses.Count));
    }

    private static RegisterKey Slot(long slot) => new SlotKey(Cart, slot).Key;

    private static Action<IRegisterStore> DrawChange(Random random, Dictionary<string, long> next, IRegisterStore plain, bool mayFill)
    {
        var log = random.GetItems(Logs, 1)[0];
        var floor = TrimmedSlot.FloorOf(plain.Read(new SlotKey(log, 0).FloorKey));
        var rows = Enumerable
            .Range(0, random.Next(1, 4))
            .Select(_ => Math.Max(floor, next[log] += random.Next(12) is 0 ? 700 : random.Next(2)))
            .Distinct()
            .Select(slot => KeyValuePair.Create(new SlotKey(log, slot).Key, DrawState(random)))
            .ToList();
        var below = new SlotKey(log, Math.Max(0, next[log] - random.Next(3)));
        // A cleanup takes the floor first.
        RegisterKey[] stale =
        [
            .. plain
                .ReadPage(null, int.MaxValue)
                .Registers.Select(row => row.Key)
                .Where(key => key == below.FloorKey || (SlotKey.TryParse(key, out var slot) && slot.Log == log))
                .Take(random.Next(1, 6)),
        ];
        return random.Next(mayFill ? 50 : 20) switch
        {
            < 8 => store => store.Write(rows, durable: false),
            < 14 => store => store.WriteAndTrim(rows, durable: false, [below]),
            < 17 => store => store.Trim(below),
            < 19 => store => store.Delete(stale, new(Key(1), Accepted(1))),
            < 20 => store => store.Purge([log], []),
            < 35 => store => store.Fill([], [below]),
            < 46 => store => store.Fill(rows, [below]),
            _ => store => store.EndFill(),
        };
    }

    private static AcceptorState DrawState(Random random) =>
        random.Next(8) switch
        {
            0 => Promised(random.Next(1, 9)),
            1 => Accepted(random.Next(1, 99), new string('v', StateRowBuilder.ValueBytesMax + 1)),
            _ => Accepted(random.Next(1, 99)),
        };

    private void AssertEqual(IRegisterStore plain, Random random, Dictionary<string, long> next)
    {
        var all = plain.ReadPage(null, int.MaxValue).Registers;
        Assert.Equal(all, Store.ReadPage(null, int.MaxValue).Registers);
        using var frozen = Store.Freeze();
        foreach (var (key, state) in all)
            Assert.Equal((state, state), (Store.Read(key), frozen.Read(key)));
        foreach (var (log, last) in next)
        {
            var (slot, bytes) = (new SlotKey(log, Math.Max(0, last - random.Next(4))), random.Next(300));
            var end = Encoding.UTF8.GetBytes(new SlotKey(log, slot.Slot + random.Next(3)).Key.Value);
            Assert.Equal((plain.Read(slot.Key), plain.Read(slot.FloorKey)), (Store.Read(slot.Key), Store.Read(slot.FloorKey)));
            Assert.Equal((plain.FindLastSlot(slot), plain.Holds(slot.Key)), (Store.FindLastSlot(slot), Store.Holds(slot.Key)));
            var (expected, page) = (plain.ReadPage(slot.Key, bytes), Store.ReadPage(slot.Key, bytes));
            Assert.Equal(expected.Registers, page.Registers);
            Assert.Equal(expected.Upto, page.Upto);
            Assert.Equal(plain.ReadPageBefore(end, null, int.MaxValue).Registers, Store.ReadPageBefore(end, null, int.MaxValue).Registers);
        }
    }

    /// <summary>Every other state was written once, and so has no floor. Returns the registers in order.</summary>
    private List<KeyValuePair<RegisterKey, AcceptorState>> FillAsRelease06(int states)
    {
        var slots = Enumerable.Range(0, states).Select(number => new SlotKey($"{Cart}{number}", number % 2)).ToList();
        _store.Write([.. slots.Select(slot => KeyValuePair.Create(slot.Key, Accepted(1, new string('v', 400))))]);
        Store.WriteAndTrim([], durable: true, slots);
        return [.. Store.ReadPage(null, int.MaxValue).Registers];
    }
}
