using Actors.Protocol.Node;
using Actors.Protocol.Register;
using static Actors.Storage.RocksDb.Tests.Sample;

namespace Actors.Storage.RocksDb.Tests;

public sealed class StoreTrimTests : IDisposable
{
    private readonly TempStore _directory = new();
    private RocksDbRegisterStore _store;

    public StoreTrimTests() => _store = _directory.Open();

    public void Dispose()
    {
        _store.Dispose();
        _directory.Dispose();
    }

    [Fact]
    public void The_last_slot_is_the_last_one_of_that_log_with_a_proposal()
    {
        RegisterKey[] keys =
        [
            Slot(3),
            Slot(9),
            Slot(50, "orders/0000000000000011"),
            new("log/orders/00000000000000120"),
            Slot(70, "order"),
            Key(1),
        ];
        _store.Write([.. keys.Select(key => KeyValuePair.Create(key, Accepted(1))), new(Slot(10), Promised(1))]);
        for (var turn = 0; turn < 2; turn++)
        {
            IRegisterStore store = _store;
            SlotKey[] floors = [new("orders", 0), new("orders", 9), new("orders", 10), new("ordert", 0), new("a", 0)];
            Assert.Equal([9, 9, -1, -1, -1], floors.Select(floor => store.FindLastSlot(floor)!.Slot));
            Assert.Equal(new LastSlot(9, Accepted(1)), store.FindLastSlot(new("orders", 0)));
            Assert.Equal(new LastSlot(70, Accepted(1)), store.FindLastSlot(new("order", 70)));
            _store.Reopen();
        }
    }

    /// <summary>The search begins at the floor, and takes another way for the parts of a large state.</summary>
    [Theory]
    [InlineData(1, 1)]
    [InlineData(1, 2)]
    [InlineData(62_000, 1)]
    [InlineData(62_000, 3)]
    public void So_it_is_for_any_size_and_number_of_slots(int bytes, int slots)
    {
        var states = Enumerable.Range(0, slots).Select(slot => Accepted(slot, new string('x', bytes))).ToList();
        _store.Write([.. states.Select((state, slot) => KeyValuePair.Create(Slot(slot), state)), new(Slot(0, "ordert"), Accepted(1))]);
        Assert.Equal(new LastSlot(slots - 1, states[^1]), ((IRegisterStore)_store).FindLastSlot(new("orders", 0)));

        _store.Write(Slot(slots), Promised(1));
        Assert.Equal(new LastSlot(slots - 1, states[^1]), ((IRegisterStore)_store).FindLastSlot(new("orders", 0)));
        Assert.Equal(LastSlot.None, ((IRegisterStore)_store).FindLastSlot(new("orders", slots)));
    }

    [Theory]
    [InlineData(2, false)]
    [InlineData(5000, false)]
    [InlineData(5000, true)]
    public async Task A_purge_takes_all_slots_and_the_floor_and_no_earlier_trim_reaches_the_next_life(int floor, bool reopens)
    {
        IRegisterStore store = _store;
        var (below, neighbour) = (new SlotKey("orders", floor), Slot(1, "orders/0000000000000001"));
        store.Write(
            [.. Enumerable.Range(0, floor + 2).Select(slot => KeyValuePair.Create(Slot(slot), Accepted(1))), new(neighbour, Accepted(1))],
            durable: true
        );
        store.Trim(below);

        store.Purge(["orders"], [new(Key(1), Accepted(3))]);
        store.Write([new(Slot(0), Accepted(2)), new(Slot(floor - 1), Accepted(2))], durable: true);
        if (reopens)
            _store.Reopen();
        await _store.Sweeping;

        RegisterKey[] left = [Slot(0), Slot(floor - 1), neighbour, Key(1)];
        Assert.Equal(left.Order(), store.ReadPage(null, int.MaxValue).Registers.Select(row => row.Key));
        Assert.Equal(3, store.Sequence);
    }

    [Fact]
    public async Task A_scan_over_many_purged_logs_flushes_the_buffer()
    {
        IRegisterStore store = _store;
        string[] logs = [.. Enumerable.Range(0, 6_000).Select(number => $"{GrainLogKinds.States}{number}")];
        store.Write([.. logs.Select(log => KeyValuePair.Create(Slot(0, log), Accepted(1)))], durable: true);
        store.Purge(logs, [new(Key(1), Accepted(1))]);
        var before = BytesInTables();

        Assert.Single(store.ReadPage(null, int.MaxValue).Registers);

        // RocksDB requests the flush at the next write, and begins it at the one after.
        _store.Write(Key(2), Accepted(1));
        _store.Write(Key(3), Accepted(1));
        await Eventually.IsAsync("the buffer is flushed", () => Task.FromResult(BytesInTables() > before));
    }

    [Theory]
    [InlineData(2)]
    [InlineData(5000)]
    public async Task A_write_takes_trims_along(int floor)
    {
        IRegisterStore store = _store;
        var below = new SlotKey("orders", floor);
        store.WriteAndTrim([new(Slot(floor - 1), Accepted(1)), new(Slot(floor), Accepted(2))], durable: true, [below]);
        store.WriteAndTrim([], durable: false, [new SlotKey("orders", 1)]);
        await _store.Sweeping;
        _store.Reopen();
        Assert.Equal((AcceptorState.Initial, Accepted(2)), (store.Read(Slot(floor - 1)), store.Read(Slot(floor))));
        Assert.Equal((floor, 1), (TrimmedSlot.FloorOf(store.Read(below.FloorKey)), store.Sequence));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(7)]
    public void High_floors_above_few_slots_need_no_sweep(int before)
    {
        IRegisterStore store = _store;
        SlotKey[] floors = [.. Enumerable.Range(0, 100).Select(i => new SlotKey($"grains/{i}", 1000))];
        RegisterKey[] kept = [.. floors.Select(floor => floor.Key), Slot(3, "grains/1/0000000000000010")];
        var rows = kept.Concat(floors.Select(floor => Slot(998, floor.Log))).Select(key => KeyValuePair.Create(key, Accepted(1)));
        store.WriteAndTrim([.. rows], durable: true, [.. floors.Select(floor => new SlotKey(floor.Log, before))]);

        store.WriteAndTrim([], durable: false, floors);

        Assert.Same(Task.CompletedTask, _store.Sweeping);
        var left = kept.Concat(floors.Select(floor => floor.FloorKey)).Order();
        Assert.Equal(left, store.ReadPage(null, int.MaxValue).Registers.Select(row => row.Key));
    }

    /// <summary>Other nodes have the slots in between. This one has its own in a table, which it has not read, and in its buffer.</summary>
    [Fact]
    public void A_trim_writes_no_deletions_for_slots_that_the_store_lacks()
    {
        _store.Write(Slot(3), Accepted(3));
        _store.Reopen();
        _store.Write(Slot(200), Accepted(200));
        var before = new FileInfo(_directory.Log).Length;
        _store.Trim(new SlotKey("orders", 500));
        _store.Write(Key(1), Accepted(1));
        Assert.InRange(new FileInfo(_directory.Log).Length - before, 1, 2000);
        Assert.Equal([new SlotKey("orders", 0).FloorKey, Key(1)], _store.ReadPage(null, int.MaxValue).Registers.Select(row => row.Key));
    }

    [Theory]
    [InlineData(3)]
    [InlineData(5000)]
    public async Task It_forgets_the_slots_below_and_nothing_else(int slots)
    {
        RegisterKey[] others =
        [
            Slot(slots),
            Slot(0, "orders/0000000000000001"),
            new("log/orders/0000000000000001/outcome"),
            new("log/orders/00000000000000010"),
            Key(1),
        ];
        _store.Write([
            .. Enumerable.Range(0, slots).Select(slot => Slot(slot)).Concat(others).Select(key => KeyValuePair.Create(key, Accepted(1))),
        ]);
        _store.Trim(new SlotKey("orders", slots));
        await _store.Sweeping;
        for (var turn = 0; turn < 2; turn++)
        {
            for (var slot = 0; slot < slots; slot++)
                Assert.Same(AcceptorState.Initial, _store.Read(Slot(slot)));
            Assert.All(others, key => Assert.Equal(Accepted(1), _store.Read(key)));
            Assert.Equal(slots, TrimmedSlot.FloorOf(_store.Read(new SlotKey("orders", 0).FloorKey)));
            _store.Dispose();
            _store = _directory.Open();
        }
    }

    [Fact]
    public async Task Its_space_comes_back()
    {
        var value = Convert.ToHexString(Enumerable.Range(0, 5000).SelectMany(i => BitConverter.GetBytes(i * 7919)).ToArray());
        for (var slot = 0; slot < 2000; slot++)
            _store.Write(Slot(slot), Accepted(slot, $"{slot}{value}"));
        _store.Reopen();
        var before = BytesInTables();
        _store.Trim(new SlotKey("orders", 1990));
        await _store.Sweeping;
        // RocksDB deletes the old files after the compaction has returned.
        await Eventually.IsAsync("a twentieth is left", () => Task.FromResult(BytesInTables() is > 0 and var left && left <= before / 20));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task It_takes_no_longer_for_a_slot_far_away()
    {
        _store.Write(Slot(3), Accepted(3));
        _store.Trim(new SlotKey("orders", SlotKey.SlotMax));
        await _store.Sweeping;
        Assert.Same(AcceptorState.Initial, _store.Read(Slot(3)));
    }

    [Fact]
    public async Task The_floor_is_there_at_once_and_what_was_not_deleted_yet_goes_after_the_next_opening()
    {
        const int slots = 20_000;
        _store.Write([.. Enumerable.Range(0, slots).Select(slot => KeyValuePair.Create(Slot(slot), Accepted(slot)))]);
        _store.Trim(new SlotKey("orders", slots));
        Assert.Equal(slots, TrimmedSlot.FloorOf(_store.Read(new SlotKey("orders", 0).FloorKey)));
        _store.Reopen();
        _store.Trim(new SlotKey("orders", slots + 1));
        _store.Dispose();
        _store = _directory.Open();
        Assert.Equal(slots + 1, TrimmedSlot.FloorOf(_store.Read(new SlotKey("orders", 0).FloorKey)));
        await _store.Sweeping;
        for (var slot = 0; slot < slots; slot++)
            Assert.Same(AcceptorState.Initial, _store.Read(Slot(slot)));
        Assert.True(_store.Sweeping.IsCompletedSuccessfully);
        _store.Reopen();
        Assert.True(_store.Sweeping.IsCompleted);
    }

    [Fact]
    public async Task A_floor_that_is_raised_while_slots_are_being_deleted_has_the_others_deleted_too()
    {
        const int slots = 12_000;
        _store.Write([.. Enumerable.Range(0, slots).Select(slot => KeyValuePair.Create(Slot(slot), Accepted(slot)))]);
        _store.Trim(new SlotKey("orders", slots - 1000));
        while (_store.Read(Slot(0)) != AcceptorState.Initial)
            await Task.Yield();
        _store.Trim(new SlotKey("orders", slots));
        await _store.Sweeping;
        for (var slot = 0; slot < slots; slot++)
            Assert.Same(AcceptorState.Initial, _store.Read(Slot(slot)));
    }

    [Fact]
    public void Nobody_waits_for_the_end_of_a_compaction_to_reopen_or_to_close()
    {
        for (var slot = 0; slot < 100; slot++)
            _store.Write(Slot(slot), Accepted(slot, new string((char)('a' + slot % 26), 20_000)));
        _store.Dispose();
        using var directory = StoreDirectory.Acquire(_directory.Path);
        using var database = RegisterDatabase.Open(directory, new RocksDbStoreOptions());
        var (first, below) = (new SlotKey("orders", 0), new SlotKey("orders", 100));
        Assert.Equal((null, 100), database.DeleteSlots(RegisterDatabase.Utf8(first), below, most: 1000));
        var before = BytesInTables();
        new SlotSweep(database, () => new(TimeProvider.System)).Dispose();
        database.Compact(first, below);
        Assert.True(BytesInTables() >= before);
    }

    private static RegisterKey Slot(long slot, string log = "orders") => new SlotKey(log, slot).Key;

    private long BytesInTables() =>
        Directory.GetFiles(_directory.Database, "*.sst").Sum(path => new FileInfo(path) is { Exists: true } file ? file.Length : 0);
}
