using Actors.Protocol.Node.Backups;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using static Actors.Protocol.Node.Tests.Given;

namespace Actors.Protocol.Node.Tests;

/// <summary>n1 has trimmed, and n2 has missed that.</summary>
public sealed class FloorFilterTests
{
    private static readonly ClusterLayout Three = new(["n1", "n2", "n3"], 3);

    private readonly Dictionary<string, MemoryStore> _stores = new() { ["n1"] = new(), ["n2"] = new() };
    private int _reads;

    /// <summary>Floors and slots are not in the same order: the slots of a come after those of a-b.</summary>
    [Theory, InlineData(1), InlineData(3), InlineData(7), InlineData(1000)]
    public void A_backup_has_the_slots_from_each_floor_on_whatever_the_pages(int pageSize)
    {
        string[] logs = ["a", "a-b", "a.c", "a/b", "a/0000000000000001", "a\0", "ab", "ä", "\uE000", "😀", new('z', SlotKey.LogBytesMax)];
        var expected = new List<RegisterKey>();
        foreach (var (number, log) in logs.Index())
        {
            var floor = new SlotKey(log, number % 5);
            Write(floor, slots: 4);
            expected.AddRange(floor.Later().Prepend(floor.Key).Take(4 - (int)floor.Slot));
            if (floor.Slot > 0)
                expected.Add(floor.FloorKey);
        }
        Assert.Equal(expected.Order(), BackUp(pageSize));
    }

    [Fact]
    public void The_floors_of_a_page_take_few_reads()
    {
        for (var number = 0; number < 300; number++)
            Write(new SlotKey($"grains/cart%2F{number}", 1), slots: 2);
        Assert.Equal(600, BackUp(pageSize: 10).Count);
        Assert.InRange(_reads, 1, 2 * 900 / 10);
    }

    private void Write(SlotKey floor, int slots)
    {
        for (var slot = 0; slot < slots; slot++)
        {
            var (key, state) = (new SlotKey(floor.Log, slot).Key, AcceptorState.Initial with { Chosen = Proposal() });
            _stores["n2"].Note(key, state);
            if (slot >= floor.Slot)
                _stores["n1"].Note(key, state);
        }
        if (floor.Slot > 0)
            _stores["n1"].Trim(floor);
    }

    private List<RegisterKey> BackUp(int pageSize)
    {
        var (keys, after) = (new List<RegisterKey>(), (RegisterKey?)null);
        do
        {
            var filter = new FloorFilter(after, Read(after));
            while (filter.After is { } from)
                filter.Take(from, Read(from));
            keys.AddRange(filter.Page.Registers.Select(register => register.Key));
            after = filter.Page.Upto;
        } while (after is not null);
        return keys;

        StorePage Read(RegisterKey? from)
        {
            Assert.InRange(++_reads, 1, 10_000);
            return BackupPages.Merge(Three, _stores.ToDictionary(store => store.Key, store => store.Value.ReadPage(from, pageSize)));
        }
    }
}
