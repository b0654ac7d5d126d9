using Actors.Operations;
using Actors.Protocol.Reminders;
using Actors.Server.Reminders;
using static Actors.Server.Tests.MemoryTable;

namespace Actors.Server.Tests;

/// <summary>Reminders in registers behave as Orleans asks of each reminder table. Each table here is that of another silo.</summary>
public sealed class ReminderTableTests : IDisposable
{
    private readonly MemoryRegisters _registers = new();
    private readonly MemoryTable _silo;
    private readonly WriteOnceReminderTable _one,
        _other;

    public ReminderTableTests()
    {
        _silo = new(_registers);
        (_one, _other) = (_silo.Table, new MemoryTable(_registers.Connect()).Table);
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _silo.Dispose();
        _other.Dispose();
    }

    [Theory]
    [InlineData("Sales/Quote", "ada")]
    [InlineData("Sales/Quote", "eu/ada")]
    [InlineData("Sales", "Quote/ada")]
    public async Task A_reminder_keeps_its_grain_whatever_has_slashes(string type, string key)
    {
        var entry = Entry(key, "due");
        entry.GrainId = GrainId.Create(type, key);
        await _one.UpsertRow(entry);

        Assert.Equal(entry.GrainId, Assert.Single((await _other.ReadRows(0, 0)).Reminders).GrainId);
        Assert.Equal(entry.GrainId, Assert.Single((await _other.ReadRows(entry.GrainId)).Reminders).GrainId);
        Assert.Equal(entry.GrainId, (await _other.ReadRow(entry.GrainId, "due"))!.GrainId);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_reminder_is_read_whole_and_removed_only_under_its_ETag()
    {
        var simple = Entry("foo/bar\\#baz?", "foo/bar\\#b_a_z?");
        simple.ETag = await _one.UpsertRow(simple);
        var read = await _other.ReadRow(simple.GrainId, simple.ReminderName);
        // It is a copy, as from another table: its start has passed, and stays.
        Assert.Equal((simple.ETag, Start, simple.Period), (read!.ETag, read.StartAt, read.Period));
        Assert.Equal(DateTimeKind.Utc, read.StartAt.Kind);
        Assert.Null(await _other.ReadRow(simple.GrainId, "another"));

        var second = await _other.UpsertRow(simple);
        Assert.False(await _one.RemoveRow(simple.GrainId, simple.ReminderName, simple.ETag!), "An ETag of before was taken.");
        Assert.False(await _one.RemoveRow(simple.GrainId, "another", second!));
        Assert.False(await _one.RemoveRow(simple.GrainId, simple.ReminderName, "no ETag"));
        Assert.True(await _one.RemoveRow(simple.GrainId, simple.ReminderName, second!));
        Assert.False(await _one.RemoveRow(simple.GrainId, simple.ReminderName, second!));

        // Calls at the same time get different ETags.
        var tags = await Task.WhenAll(
            Enumerable.Range(0, 25).Select(i => (i % 2 == 0 ? _one : _other).UpsertRow(Entry($"grain-{i / 5}", "same")))
        );
        Assert.Equal(25, tags.Distinct().Count());
        Assert.Equal(5, (await _one.ReadRows(0, 0)).Reminders.Count);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Each_silo_finds_the_reminders_of_its_part_of_the_ring()
    {
        await Task.WhenAll(Enumerable.Range(0, 1000).Select(i => _one.UpsertRow(Entry($"grain-{i}", "0"))));
        var all = (await _other.ReadRows(0, 0)).Reminders.Select(row => row.GrainId.GetUniformHashCode()).ToList();
        Assert.Equal(1000, all.Count);
        var random = new Random(1);
        for (var i = 0; i < 20; i++)
        {
            var (begin, end) = ((uint)random.NextInt64(1L << 32), (uint)random.NextInt64(1L << 32));
            var expected = all.Where(hash => begin < end ? hash > begin && hash <= end : hash > begin || hash <= end).Order();
            Assert.Equal(expected, (await _other.ReadRows(begin, end)).Reminders.Select(row => row.GrainId.GetUniformHashCode()).Order());
        }
    }

    /// <summary>A new owner ticks what it reads. If that were an earlier state, it would tick a removed reminder, or miss one.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_silo_never_reads_a_part_of_the_ring_as_it_was_before_the_call()
    {
        await Task.WhenAll(Enumerable.Range(0, 4).Select(SetAndRemoveAsync));

        async Task SetAndRemoveAsync(int grain)
        {
            for (var round = 0; round < 50; round++)
            {
                var (writer, reader) = round % 2 == 0 ? (_one, _other) : (_other, _one);
                var entry = Entry($"grain-{grain}", "0");
                var eTag = await writer.UpsertRow(entry);
                Assert.Equal(eTag, (await FindAsync(reader, entry))?.ETag);
                Assert.True(await reader.RemoveRow(entry.GrainId, entry.ReminderName, eTag!));
                Assert.Null(await FindAsync(writer, entry));
            }
        }

        static async Task<ReminderEntry?> FindAsync(WriteOnceReminderTable table, ReminderEntry entry)
        {
            var hash = entry.GrainId.GetUniformHashCode();
            return (await table.ReadRows(hash - 1, hash)).Reminders.SingleOrDefault(row => row.GrainId == entry.GrainId);
        }
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_read_without_a_quorum_ends_when_its_caller_does_not_want_it_any_more()
    {
        _registers.Fault = RegisterFaults.NoQuorum;
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(Token);
        var reading = _one.ReadRows(0, 0, stopping.Token);
        await stopping.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => reading);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_silo_that_was_declared_dead_undoes_no_change()
    {
        var (removed, renewed) = (Entry("removed"), Entry("renewed"));
        // The silo has just found an empty log, so its next registration reads nothing.
        await _one.UpsertRow(Entry("first"));
        _silo.IsDead = true;
        Assert.True(await _other.RemoveRow(removed.GrainId, "r", (await _other.UpsertRow(removed))!));
        var eTag = await _other.UpsertRow(renewed);

        await Assert.ThrowsAsync<SiloUnavailableException>(() => _one.UpsertRow(removed));
        await Assert.ThrowsAsync<SiloUnavailableException>(() => _one.UpsertRow(renewed));
        await Assert.ThrowsAsync<SiloUnavailableException>(() => _one.RemoveRow(renewed.GrainId, "r", eTag!));

        Assert.Null(await _other.ReadRow(removed.GrainId, "r"));
        Assert.Equal(eTag, (await _other.ReadRow(renewed.GrainId, "r"))?.ETag);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Long_and_odd_names_are_kept_and_impossible_ones_are_refused()
    {
        ReminderEntry[] entries =
        [
            Entry(new('k', 5000), new('ы', 5000), type: new('t', 500)),
            Entry("a\nb%2F", "\0", type: "box`1[[System.Int32]]"),
            Entry("/", "same"),
        ];
        foreach (var entry in entries)
            entry.ETag = await _one.UpsertRow(entry);

        Assert.Equivalent(entries, (await _other.ReadRows(0, 0)).Reminders, strict: true);
        foreach (var entry in entries)
            Assert.Equivalent(entry, Assert.Single((await _other.ReadRows(entry.GrainId)).Reminders));
        await Assert.ThrowsAsync<ArgumentException>(() => _one.UpsertRow(Entry("large", new('x', 70_000))));
        await Assert.ThrowsAsync<ArgumentException>(() => _one.UpsertRow(Entry("broken", "\ud800")));
        await _one.TestOnlyClearTable();
        Assert.Empty((await _other.ReadRows(0, 0)).Reminders);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_owner_hears_of_all_but_distant_new_reminders_and_is_awaited_if_ticks_must_end()
    {
        var (soon, distant) = (Entry("soon"), Entry("distant"));
        (soon.StartAt, distant.StartAt) = (DateTime.UtcNow.AddMinutes(5), DateTime.UtcNow.AddDays(1));

        await _one.UpsertRow(soon);
        await _one.UpsertRow(distant);
        var eTag = await _one.UpsertRow(distant);
        await _one.RemoveRow(distant.GrainId, "r", eTag!);
        await _one.RemoveRow(distant.GrainId, "r", eTag!);

        Assert.Equal(
            [(new(soon.StartAt.Ticks), false), (new(distant.StartAt.Ticks), true), (TickPlan.Never, true), (TickPlan.Never, true)],
            _silo.Told.Select(told => (told.Notice.Due, told.EndsTicks))
        );
    }

    /// <summary>One grain has more reminders than a page.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_pages_of_a_class_have_each_reminder_once_and_end_between_grains()
    {
        List<ReminderEntry> all = [.. Enumerable.Range(0, 1000).SelectMany(i => (ReminderEntry[])[Entry($"{i}"), Entry("large", $"{i}")])];
        await Task.WhenAll(all.Append(Entry("0", type: "other")).Select(_one.UpsertRow));

        var (read, pages) = (new List<string>(), 0);
        for (var first = 0L; first <= uint.MaxValue; pages++)
        {
            var (rows, last) = await _other.Store.ReadAsync(
                new PageRead("test", new((uint)first, uint.MaxValue), pages, default, HasRoom: true),
                Token
            );
            Assert.All(rows, row => Assert.InRange(row.Grain.GetUniformHashCode(), first, last));
            read.AddRange(rows.Select(row => $"{row.Grain} {row.Name}"));
            first = last + 1L;
        }

        Assert.Equal(all.Select(entry => $"{entry.GrainId} {entry.ReminderName}").Order(), read.Order());
        Assert.InRange(pages, 4, 20);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_list_has_the_order_of_grains_and_names_in_pages_of_any_size()
    {
        string[] types = ["car", "cart", "cart`1[[x]]", "user"];
        List<ReminderEntry> all =
        [
            .. from type in types from key in Enumerable.Range(0, 20) from name in "ab" select Entry($"{key}", $"{name}", type),
        ];
        await Task.WhenAll(all.Select(_one.UpsertRow));
        using var list = new ReminderList(TimeProvider.System);
        foreach (var (prefix, limit) in new[] { ("", 7), ("cart", 80), ("cart/1", 1), ("none", 5) })
        {
            var wanted = all.Where(entry => $"{entry.GrainId}".StartsWith(prefix, StringComparison.Ordinal)).ToList();
            var listed = new List<string>();
            for (ReminderPage? page = null; page is not { Next: null }; )
            {
                page = await list.ReadAsync(_one.Store, prefix, page?.Next, limit, Token);
                listed.AddRange(page.Reminders.Select(each => $"{each.Grain}\0{each.Name}"));
                Assert.Equal(wanted.Count, page.Total);
            }
            Assert.Equal(wanted.Select(entry => $"{entry.GrainId}\0{entry.ReminderName}").Order(StringComparer.Ordinal), listed);
        }
        Assert.Equal(
            new Dictionary<string, int> { ["car"] = 40 },
            await ReminderList.CountClasslessAsync(_one.Store, ["cart", "cart`1", "user"], Token)
        );
    }
}
