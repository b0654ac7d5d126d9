using Actors.Protocol.Node;
using Actors.Protocol.Register;
using static Actors.Storage.RocksDb.Tests.Sample;

namespace Actors.Storage.RocksDb.Tests;

/// <summary>A restore and an heir write without the write-ahead log, and each row once.</summary>
public sealed class FillTests : IDisposable
{
    private const string Secret = "ada@example.com";

    /// <summary>Their floors sort the other way round than their rows.</summary>
    private static readonly SlotKey Ada = new("grains/d/s/a", 5),
        Bob = new("grains/d/s/a-b", 7);

    private readonly TempStore _directory = new();
    private readonly RocksDbRegisterStore _store;

    public FillTests()
    {
        _store = _directory.Open(options: new() { Compress = false, VerifyOnOpen = false });
        Store.UseRows();
    }

    private IRegisterStore Store => _store;

    public void Dispose()
    {
        _store.Dispose();
        _directory.Dispose();
    }

    [Theory, InlineData(1), InlineData(2)]
    public void Synced_writes_after_a_fill_survive_a_crash_and_so_does_the_fill(int writes)
    {
        _store.Write(Batch(0, 2, "earlier"));
        Store.Fill(Batch(0, 10), []);
        for (var number = 10; number < 10 + writes; number++)
            _store.Write(Batch(number, 1));

        using var crashed = _directory.Copy();
        using var store = crashed.Open();
        Assert.Equal(Batch(0, 10 + writes), store.ReadPage(null, int.MaxValue).Registers);
    }

    [Fact]
    public void A_crash_during_a_fill_keeps_the_writes_before_it_and_leaves_no_file_with_its_values()
    {
        _store.Write(Batch(0, 1), durable: false);
        Store.Fill(Batch(1, 10, Secret), []);

        using var crashed = _directory.Copy();
        Assert.Empty(Files.With(crashed.Path, Secret));
        File.WriteAllBytes(crashed.Log, []);
        using var store = crashed.Open();
        Assert.Equal(Batch(0, 1), store.ReadPage(null, int.MaxValue).Registers);
    }

    [Fact]
    public void After_a_synced_fill_a_cut_manifest_is_damage_and_no_silent_loss()
    {
        Store.Fill(Batch(0, 10), []);
        _store.Note(Key(10), Accepted(10));

        using var damaged = _directory.Copy();
        using (var manifest = File.OpenWrite(StoreFile.FindManifest(damaged.Database)!))
            manifest.SetLength(manifest.Length - 1);
        Assert.Throws<StoreException>(() => damaged.Open().Dispose());
    }

    [Theory, InlineData(true), InlineData(false)]
    public void A_floor_without_a_slot_counts_at_all_times_and_gets_its_row_afterwards(bool isInterrupted)
    {
        Store.Fill([], [Ada, Bob]);
        Store.Fill([new(Bob.Key, Accepted(1))], []);
        AssertFloors();
        if (isInterrupted)
            _store.Reopen();
        Store.EndFill();
        AssertFloors();

        Assert.Equal(1, _store.ConvertAll());
        AssertFloors();
    }

    [Fact]
    public void No_conversion_follows_if_each_floor_has_got_a_slot()
    {
        Store.Fill([], [new(Ada.Log, 1), Bob]);
        Store.Fill([new(Ada.FloorKey, TrimmedSlot.FloorState(Ada))], []);
        Store.Fill([new(Bob.Key, Accepted(1)), new(Ada.Key, Accepted(2, new string('v', StateRowBuilder.ValueBytesMax + 1)))], []);
        Store.EndFill();
        _store.Reopen();

        Assert.True(_store.IsConverted);
        AssertFloors();
    }

    [Theory, InlineData("grains/d/s/a"), InlineData("orders")]
    public void A_slot_below_a_stored_floor_is_left_out(string log)
    {
        var (trimmed, floor) = (new SlotKey(log, 3), new SlotKey(log, 4));
        Store.Fill([], [floor]);
        Store.Fill([new(trimmed.Key, Accepted(1)), new(floor.Key, Accepted(2))], [trimmed]);

        Assert.Equal([floor.FloorKey, floor.Key], Store.ReadPage(null, int.MaxValue).Registers.Select(register => register.Key));
    }

    [Fact]
    public void A_fill_finds_the_stored_floors_and_rows_in_any_order_of_its_keys()
    {
        var (random, floors, slots) = (new Random(1), new Dictionary<string, long>(), new HashSet<SlotKey>());
        for (var fill = 0; fill < 100; fill++)
        {
            var (raised, written) = (Draw(), Draw());
            Store.Fill([.. written.Select(slot => KeyValuePair.Create(slot.Key, Accepted(1)))], raised);
            slots.UnionWith(written);
            foreach (var floor in raised)
                floors[floor.Log] = Math.Max(floors.GetValueOrDefault(floor.Log), floor.Slot);
        }

        Assert.All(floors, floor => Assert.Equal(floor.Value, TrimmedSlot.FloorOf(Store.Read(new SlotKey(floor.Key, 0).FloorKey))));
        Assert.All(slots, slot => Assert.Equal(slot.Slot >= floors.GetValueOrDefault(slot.Log), Store.Read(slot.Key) == Accepted(1)));

        SlotKey[] Draw() =>
            [
                .. Enumerable
                    .Range(0, 5)
                    .Select(_ => new SlotKey($"grains/d/s/{random.Next(200)}", random.Next(1, 9)))
                    .DistinctBy(slot => slot.Log),
            ];
    }

    [Fact]
    public async Task A_value_that_a_fill_has_trimmed_leaves_the_caches_and_all_files()
    {
        Store.Fill([new(Ada.Key, Accepted(1, Secret))], []);
        await _store.Compaction.RunAsync(DateTimeOffset.UnixEpoch);
        Assert.Equal(Accepted(1, Secret), Store.Read(Ada.Key));

        Store.Fill([], [new(Ada.Log, Ada.Slot + 1)]);

        Assert.Equal(AcceptorState.Initial, Store.Read(Ada.Key));
        await _store.Compaction.RunAsync(DateTimeOffset.UnixEpoch);
        Assert.Empty(Files.With(_directory.Path, Secret));
    }

    private void AssertFloors() =>
        Assert.All([Ada, Bob], floor => Assert.Equal(floor.Slot, TrimmedSlot.FloorOf(Store.Read(floor.FloorKey))));
}
