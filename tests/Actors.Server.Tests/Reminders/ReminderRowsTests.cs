using Actors.GrainState.Listing;
using Actors.GrainState.Versions;
using Actors.Operations;
using Actors.Protocol.Feeds;
using Actors.Protocol.Register;
using Actors.Server.Reminders;
using static Actors.Server.Tests.MemoryTable;

namespace Actors.Server.Tests;

/// <summary>A silo reads only the rows that it needs, and nothing takes them for the states of grains.</summary>
public sealed class ReminderRowsTests : IAsyncLifetime
{
    private const int Count = 2000;

    private readonly MemoryRegisters _registers = new();
    private readonly MemoryTable _silo;

    public ReminderRowsTests() => _silo = new(_registers);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => new(_silo.Store.OpenAsync(Token));

    public ValueTask DisposeAsync()
    {
        _silo.Dispose();
        return default;
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_part_of_the_ring_and_a_grain_cost_their_own_rows_and_one_probe()
    {
        await FillAsync();

        var part = (await _silo.Table.ReadRows(0, uint.MaxValue / 10)).Reminders.Count;
        Assert.InRange(part, Count / 20, Count / 5);
        Assert.InRange(_silo.Listed, part, part + 256);

        var before = _silo.Listed;
        Assert.Single((await _silo.Table.ReadRows(Entry("7").GrainId)).Reminders);
        Assert.Equal(before + 1, _silo.Listed);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Later_pages_of_a_list_read_nothing_and_a_new_list_reads_again()
    {
        await FillAsync();
        using var list = new ReminderList(TimeProvider.System);
        var first = await list.ReadAsync(_silo.Store, "", null, 10, Token);
        var listed = _silo.Listed;

        var second = await list.ReadAsync(_silo.Store, "", first.Next, 10, Token);
        Assert.Equal(listed, _silo.Listed);

        // Another silo lacks the kept pages.
        using var other = new ReminderList(TimeProvider.System);
        Assert.Equal(
            second.Reminders.Select(each => each.Grain),
            (await other.ReadAsync(_silo.Store, "", first.Next, 10, Token)).Reminders.Select(each => each.Grain)
        );
        await _silo.Table.UpsertRow(Entry("!"));
        Assert.Equal("test/!", (await list.ReadAsync(_silo.Store, "", null, 10, Token)).Reminders[0].Grain);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_changes_of_one_reminder_keep_their_order()
    {
        var entries = Enumerable.Range(1, 50).Select(_ => Entry("ada")).ToList();
        var eTags = await Task.WhenAll(entries.Select(_silo.Table.UpsertRow));

        Assert.Equal(eTags[^1], (await _silo.Table.ReadRow(entries[0].GrainId, "r"))!.ETag);
    }

    /// <summary>Behind a new reminder, a registration proposes for slot 0 without a read.</summary>
    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(1, false)]
    [InlineData(1, true)]
    [InlineData(40, false)]
    [InlineData(40, true)]
    public async Task A_registration_that_expects_an_empty_log_replaces_whatever_it_finds(int versions, bool isRemoved)
    {
        var entry = Entry("ada");
        for (var i = 0; i < versions; i++)
            entry.ETag = await _silo.Table.UpsertRow(entry);
        if (isRemoved)
            Assert.True(await _silo.Table.RemoveRow(entry.GrainId, "r", entry.ETag!));
        var (first, proposed) = (new SlotKey(ReminderLogNames.OfService("default").Of(entry.GrainId, "r"), 0).Key.Value, false);
        _silo.Before = key => Task.FromResult(proposed |= key == first);

        for (var other = 0; !proposed; other++)
        {
            await _silo.Table.UpsertRow(Entry($"{other}"));
            entry.ETag = await _silo.Table.UpsertRow(entry);
        }

        Assert.Equal(entry.ETag, (await _silo.Table.ReadRow(entry.GrainId, "r"))!.ETag);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_removal_that_finds_nothing_takes_the_slot_of_a_failed_registration()
    {
        var grain = Entry("ada").GrainId;
        await _silo.Store.SettleAsync(grain, "r", Token);

        var slot = new SlotKey(ReminderLogNames.OfService("default").Of(grain, "r"), 0);
        Assert.True(StateRecord.MayBePurged(_registers.Decided[slot.Key]));
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData("shop/eu", 1)]
    [InlineData("ы", 100)]
    public async Task Rows_belong_to_their_service_and_are_no_states(string text, int times)
    {
        var serviceId = string.Concat(Enumerable.Repeat(text, times));
        using var other = new MemoryTable(_registers, serviceId);
        var entry = Entry("a/b", type: "Sales/Quote");
        await other.Table.UpsertRow(entry);

        Assert.Empty((await _silo.Table.ReadRows(0, 0)).Reminders);
        Assert.Single((await other.Table.ReadRows(0, 0)).Reminders);
        var (names, logs) = (ReminderLogNames.OfService(serviceId), new GrainLogs(() => _registers, TimeSpan.Zero, TimeProvider.System));
        var log = names.Of(entry.GrainId, "r");
        Assert.True(PurgeList.Covers(new SlotKey(log, 0).Key));
        Assert.Equal(names, ReminderLogNames.Around(log));
        Assert.Null(GrainLogNames.Parse(log));
        Assert.False(new FeedSelection(null, null, "").MayHave(log));
        Assert.Equal(new UsageKey(UsageKind.Log, names.Table), UsageKey.Of(log));
        var listed = _silo.Listed;
        Assert.Empty(
            (await new StateListing(_silo, logs, TimeProvider.System).ReadAsync(new(), null, 100, withBytes: false, Token)).States
        );
        Assert.Equal(listed + 1, _silo.Listed);
    }

    private Task<string?[]> FillAsync() => Task.WhenAll(Enumerable.Range(0, Count).Select(i => _silo.Table.UpsertRow(Entry($"{i}"))));
}
