using System.Collections.Concurrent;
using System.Text;
using Actors.GrainState.Versions;
using Actors.Operations;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Server.Clustering;
using Actors.Server.Node;
using Actors.Server.Reminders;
using Microsoft.Extensions.DependencyInjection;
using static Actors.Server.Tests.MemoryTable;

namespace Actors.Server.Tests;

/// <summary>The conversion of the state machine to rows loses no reminder, and brings none back.</summary>
public sealed class ReminderConversionTests
{
    private const string Rows = KeySpace.Log + GrainLogKinds.Reminders;

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, 20)];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>Each caller owns some grains, and so knows what the table must answer. Silos learn of the format at different times, and
    /// converters die.</summary>
    [Theory(Timeout = Hang.AfterMs)]
    [MemberData(nameof(Seeds))]
    public async Task Callers_on_any_silo_see_their_own_changes_throughout(int seed)
    {
        var (registers, random) = (new MemoryRegisters(), new Random(seed));
        var silos = Enumerable.Range(0, 3).Select(_ => new MemoryTable(registers.Connect(), FormatRange.V15)).ToArray();
        var record = new ConcurrentDictionary<GrainId, string>();
        foreach (var entry in Enumerable.Range(0, 60).Select(i => Entry($"{i % 4}-{i / 4}", type: i % 3 == 0 ? "one" : "other")))
            record[entry.GrainId] = (await silos[0].Table.UpsertRow(entry))!;
        var converting = ConvertAsync();
        var callers = record.Keys.GroupBy(grain => grain.Key.AsSpan()[0]).ToList();

        await Task.WhenAll(callers.Select(own => CallAsync([.. own], new(seed + own.Key))).Append(converting));

        await using var late = new MemoryTable(registers.Connect(), FormatRange.V3);
        Assert.Equivalent(
            record,
            (await late.Table.ReadRows(0, 0)).Reminders.ToDictionary(row => row.GrainId, row => row.ETag),
            strict: true
        );
        foreach (var silo in silos)
        {
            silo.Format = FormatRange.V16;
            await silo.ConvertAsync();
            await silo.DisposeAsync();
        }
        var logs = registers.Decided.Keys.Select(UsageKey.LogOf).Distinct();
        Assert.Equal(["reminders/default/progress"], logs.Where(log => ReminderLogNames.Around(log!) is null));

        async Task ConvertAsync()
        {
            for (var deaths = random.Next(4); deaths >= 0; deaths--)
            {
                await using var converter = new MemoryTable(registers.Connect(), FormatRange.V16);
                var steps = deaths > 0 ? random.Next(1, 4) : int.MaxValue;
                var converted = converter.ConvertAsync(step: 3, async () =>
                {
                    foreach (var silo in silos.Where(_ => random.Next(20) == 0))
                        silo.Format = FormatRange.V16;
                    await Task.Delay(random.Next(3), Token);
                    ObjectDisposedException.ThrowIf(--steps == 0, converter);
                });
                Assert.True(await Record.ExceptionAsync(() => converted) is null or ObjectDisposedException);
            }
        }

        async Task CallAsync(GrainId[] own, Random choice)
        {
            for (var after = 0; after < 20; after += converting.IsCompleted ? 1 : 0)
            {
                var (table, grain) = (silos[choice.Next(silos.Length)].Table, own[choice.Next(own.Length)]);
                switch (choice.Next(4))
                {
                    case 0:
                        record[grain] = (await table.UpsertRow(Entry($"{grain.Key}", type: $"{grain.Type}")))!;
                        break;
                    case 1:
                        Assert.Equal(record.TryRemove(grain, out var eTag), await table.RemoveRow(grain, "r", eTag ?? "1"));
                        break;
                    case 2:
                        Assert.Equal(record.GetValueOrDefault(grain), (await table.ReadRow(grain, "r"))?.ETag);
                        break;
                    default:
                        var rows = (await table.ReadRows(0, 0)).Reminders.ToDictionary(row => row.GrainId, row => row.ETag);
                        Assert.Equal(own.Select(record.GetValueOrDefault), own.Select(rows.GetValueOrDefault));
                        break;
                }
            }
        }
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_conversion_resumes_with_the_missing_rows_and_keeps_first_ticks()
    {
        var registers = new MemoryRegisters();
        await using var first = new MemoryTable(registers, FormatRange.V15) { IsScheduled = true };
        await Eventually.IsAsync("first ticks are recorded", () => first.Store.OpenAsync(Token));
        var entries = Enumerable.Range(0, 20).Select(i => Entry($"{i}")).ToList();
        await Task.WhenAll(entries.Select(first.Table.UpsertRow));
        await first.Table.NoteTickAsync(entries[0].GrainId, "r", ReminderRow.VersionOf(entries[0].ETag)!.Value);
        first.Format = FormatRange.V16;
        await Assert.ThrowsAsync<TimeoutException>(() => first.ConvertAsync(step: 15, () => throw new TimeoutException()));

        var proposed = new ConcurrentQueue<string>();
        await using var second = new MemoryTable(registers, FormatRange.V16) { Before = key => Task.Run(() => proposed.Enqueue(key)) };
        await second.ConvertAsync();

        Assert.Equal(5, proposed.Count(key => key.StartsWith(Rows, StringComparison.Ordinal) && !key.EndsWith('/')));
        foreach (var entry in entries)
            Assert.Equal(
                new ReminderRow(
                    entry.GrainId,
                    "r",
                    new(Start, entry.Period),
                    ReminderRow.VersionOf(entry.ETag)!.Value,
                    entry != entries[0]
                ),
                await second.Store.FindAsync(entry.GrainId, "r", Token)
            );
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Rows_stay_usable_if_a_recovery_has_lost_the_stages()
    {
        var (registers, recovered, entry) = (new MemoryRegisters(), new MemoryRegisters(), Entry("ada"));
        await using var before = new MemoryTable(registers, FormatRange.V16);
        entry.ETag = await before.Table.UpsertRow(entry);
        await before.ConvertAsync();
        foreach (var (key, winner) in registers.Decided.Where(each => each.Key.Value.StartsWith(Rows, StringComparison.Ordinal)))
            recovered.TryDecide(key, winner);
        foreach (var log in (SlotKey[])[new("reminders/default", 0), new("reminders/default/snapshots", 0)])
            await recovered.TrimAsync(new(log.Log, registers.FloorOf(log)), Token);

        await using var after = new MemoryTable(recovered, FormatRange.V16);
        Assert.Equivalent(entry, Assert.Single((await after.Table.ReadRows(0, 0)).Reminders));
    }

    /// <summary>The silos of the test share the registers of a real cluster, which purges.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_removed_reminder_is_erased_after_the_conversion_and_no_slow_copier_or_reader_brings_it_back()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync((silo, node) => silo.UseWriteOnce(o => nodes.Fill(o, node)));
        var (host, goes) = (nodes.Services("n1").GetRequiredService<RegisterHost>(), new TaskCompletionSource());
        await using var quick = new MemoryTable(host, FormatRange.V15);
        var (removed, kept) = (Entry("ada-the-customer"), Entry("bob-the-customer"));
        (removed.ETag, kept.ETag) = (await quick.Table.UpsertRow(removed), await quick.Table.UpsertRow(kept));
        quick.Format = FormatRange.V16;
        var held = new ConcurrentQueue<string>();
        await using var copier = new MemoryTable(host, FormatRange.V16) { Before = key => HoldAsync(key, !key.EndsWith('/')) };
        await using var reader = new MemoryTable(host, FormatRange.V16) { Before = key => HoldAsync(key, key.EndsWith('/')) };
        var (copying, reading) = (copier.ConvertAsync(), reader.Table.ReadRows(0, 0));
        await Eventually.IsAsync(() => held.Count == 3);

        Assert.True(await quick.Table.RemoveRow(removed.GrainId, "r", removed.ETag!));
        using var node = new OperatorClient(OperatedNodes.CallerOf(nodes.Nodes["n2"]));
        await CompactUntilAsync(problem => problem?.Contains("conversion of 'reminders/default'", StringComparison.Ordinal) == true);
        await quick.ConvertAsync();
        await CompactUntilAsync(problem => problem is null);
        var slot = new SlotKey(ReminderLogNames.OfService("default").Of(removed.GrainId, "r"), 0).Key;
        Assert.Null((await host.ReadAsync(slot, Token)).Winner(slot));
        goes.SetResult();

        await copying;
        Assert.Equivalent(kept, Assert.Single((await reading).Reminders));
        Assert.Equivalent(kept, Assert.Single((await quick.Table.ReadRows(0, 0)).Reminders));
        using var backup = new MemoryStream();
        await nodes.Services("n1").GetRequiredService<IClusterOperator>().BackUpAsync(backup, cancellationToken: Token);
        var text = Encoding.Latin1.GetString(backup.ToArray());
        Assert.Equal(["bob"], ((string[])["ada", "bob"]).Where(name => text.Contains($"{name}-the-customer", StringComparison.Ordinal)));

        Task HoldAsync(string key, bool holds)
        {
            if (!holds || !key.StartsWith(Rows, StringComparison.Ordinal))
                return Task.CompletedTask;
            held.Enqueue(key);
            return goes.Task;
        }

        Task CompactUntilAsync(Predicate<string?> isExpected) =>
            Eventually.IsAsync("a compaction ends", async () => isExpected((await node.CompactAsync(_ => { }, Token)).SweepProblem));
    }
}
