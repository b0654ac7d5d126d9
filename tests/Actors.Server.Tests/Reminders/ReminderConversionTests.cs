using System.Text;
using Actors.GrainState.Versions;
using Actors.Log;
using Actors.Operations;
using Actors.Protocol.Register;
using Actors.Protocol.Reminders;
using Actors.Server.Clustering;
using Actors.Server.Node;
using Actors.Server.Reminders;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests;

/// <summary>The conversion of the state machine to rows loses no reminder, and brings none back.</summary>
public sealed class ReminderConversionTests
{
    private const string Rows = KeySpace.Log + GrainLogKinds.Reminders;
    private const string Hashes = "reminders/default/states";

    private static readonly ReminderLogNames Names = ReminderLogNames.OfService("default");

    private readonly MemoryRegisters _registers = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task After_a_death_at_any_step_the_next_silo_has_each_reminder_with_its_ETag_and_first_tick()
    {
        for (var (steps, dies) = (0, true); dies; steps++)
        {
            var (registers, left, dead) = (
                new MemoryRegisters(),
                steps,
                new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)
            );
            var record = await FillAsync(registers, 5);
            using (var dying = new MemoryTable(registers.Connect()) { Before = _ => DieAsync() })
                await await Task.WhenAny(dying.Store.OpenAsync(Token), dead.Task);
            dies = dead.Task.IsCompleted;
            Assert.True(dies || steps > record.Count + 3);

            using var next = new MemoryTable(registers);
            await AssertHasAsync(record, next.Store);
            AssertErased(registers);

            Task DieAsync()
            {
                if (Interlocked.Decrement(ref left) >= 0)
                    return Task.CompletedTask;
                dead.TrySetResult();
                return Task.Delay(Timeout.Infinite, Token);
            }
        }
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_conversion_resumes_with_the_missing_rows()
    {
        var (record, left, proposed) = (await FillAsync(_registers, 1500), 700, 0);
        using var first = new MemoryTable(_registers)
        {
            Before = key => IsRow(key) && Interlocked.Decrement(ref left) < 0 ? Task.FromException(new Death()) : Task.CompletedTask,
        };
        await Assert.ThrowsAsync<Death>(() => first.Store.OpenAsync(Token));

        using var second = new MemoryTable(_registers)
        {
            Before = key => Task.FromResult(IsRow(key) ? Interlocked.Increment(ref proposed) : 0),
        };
        await AssertHasAsync(record, second.Store);
        Assert.Equal(800, proposed);
    }

    /// <summary>A silo of 0.9 copies a reminder, and then changes its row.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task Silos_that_convert_at_once_keep_what_a_silo_of_the_last_release_changes_meanwhile()
    {
        var (record, changed) = (await FillAsync(_registers, 1500), new TaskCompletionSource());
        var copies = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var silos = Enumerable.Range(0, 3).Select(_ => new MemoryTable(_registers.Connect()) { Before = HoldAsync }).ToList();
        var opened = Task.WhenAll(silos.Select(silo => silo.Store.OpenAsync(Token)));
        await copies.Task;

        var rows = RowsIn(_registers);
        foreach (var (place, row) in record.Take(200).ToList().Index())
        {
            await rows.SetAsync(row, Token);
            await (place % 2 == 0 ? rows.RemoveAsync(row.Grain, "r", row.Version, Token) : rows.SetAsync(row with { Version = 1 }, Token));
            record.Remove(row);
            if (place % 2 == 1)
                record.Add(row with { Version = 1 });
        }
        Assert.False(opened.IsCompleted);
        changed.SetResult();

        await opened;
        foreach (var silo in silos)
            using (silo)
                await AssertHasAsync(record, silo.Store);
        AssertErased(_registers);

        Task HoldAsync(string key)
        {
            if (!IsRow(key))
                return Task.CompletedTask;
            copies.TrySetResult();
            return changed.Task;
        }
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_silo_converts_only_if_the_silos_before_it_have_not_done_so_in_their_turns(bool hasFirstSilo)
    {
        var (record, time, looks, proposed) = (await FillAsync(_registers, 20), new FakeTimeProvider(), 0, 0);
        using var silo = new MemoryTable(_registers, jobTime: time)
        {
            Before = key => Task.FromResult(IsRow(key) ? Interlocked.Increment(ref proposed) : 0),
        };
        using var third = silo.NewStore(isOnlyShown: false, _ => Task.FromResult(Interlocked.Increment(ref looks) > 0 ? 2 : 0));
        var (began, opened) = (time.GetTimestamp(), third.OpenAsync(Token));
        await Eventually.IsAsync(() => looks > 0);
        time.Advance(ReminderConversion.TurnTime);
        using var first = new MemoryTable(_registers);
        if (hasFirstSilo)
            await first.Store.OpenAsync(Token);

        while (!opened.IsCompleted)
        {
            Assert.True(proposed == 0 || time.GetElapsedTime(began) >= 2 * ReminderConversion.TurnTime);
            time.Advance(TimeSpan.FromSeconds(1));
            await Task.Delay(1, Token);
        }

        await AssertHasAsync(record, third);
        Assert.Equal(hasFirstSilo ? 0 : record.Count, proposed);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_silo_that_took_itself_for_the_first_leaves_the_rest_to_a_silo_before_it()
    {
        var (record, proposed, yielded) = (await FillAsync(_registers, 1500), 0, 0);
        using var silo = new MemoryTable(_registers)
        {
            Before = key => Task.FromResult(IsRow(key) ? Interlocked.Increment(ref proposed) : 0),
        };
        using var late = silo.NewStore(isOnlyShown: false, _ => Task.FromResult(proposed > 0 && ++yielded > 0 ? 1000 : 0));
        var opened = late.OpenAsync(Token);
        await Eventually.IsAsync(() => yielded > 0 || opened.IsCompleted);

        using var first = new MemoryTable(_registers);
        await first.Store.OpenAsync(Token);

        await AssertHasAsync(record, late);
        Assert.InRange(proposed, 1, 512);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_silo_that_starts_before_its_storage_converts_once_the_storage_answers()
    {
        var (record, refused) = (await FillAsync(_registers, 20), 0);
        using var silo = new MemoryTable(_registers) { Before = RefuseAsync };

        await AssertHasAsync(record, silo.Store);
        AssertErased(_registers);

        Task RefuseAsync(string key) =>
            Interlocked.Increment(ref refused) % 7 == 1 ? Task.FromException(new NoQuorumException("Down.", "Wait.")) : Task.CompletedTask;
    }

    /// <summary>The silo has not yet learnt of format 16.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_silo_of_the_last_release_cannot_begin_the_machine_of_a_new_service_behind_the_stages()
    {
        var (stage, answers) = (new SlotKey(Names.Stages, ReminderStages.Copied).Key.Value, new List<ReminderRow?>());
        await using var earlier = new EarlierTable(_registers);
        using var silo = new MemoryTable(_registers) { Before = SetAsync };

        await AssertHasAsync([], silo.Store);

        Assert.Equal([null], answers);

        async Task SetAsync(string key)
        {
            if (key == stage)
                answers.Add(await earlier.SetAsync(GrainId.Create("test", "ada")));
        }
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Rows_stay_usable_if_a_recovery_has_lost_the_stages()
    {
        var (record, recovered) = (await FillAsync(_registers, 3), new MemoryRegisters());
        using var before = new MemoryTable(_registers);
        await before.Store.OpenAsync(Token);
        foreach (var (key, winner) in _registers.Decided.Where(each => IsRow(each.Key.Value)))
            recovered.TryDecide(key, winner);
        foreach (var log in (SlotKey[])[new("reminders/default", 0), new("reminders/default/snapshots", 0)])
            await recovered.TrimAsync(new(log.Log, _registers.FloorOf(log)), Token);

        using var after = new MemoryTable(recovered);
        await AssertHasAsync(record, after.Store);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_machine_that_cannot_be_replayed_is_not_taken_for_empty()
    {
        await FillAsync(_registers, 3);
        await _registers.TrimAsync(new("reminders/default", 1), Token);
        using var silo = new MemoryTable(_registers);

        await Assert.ThrowsAsync<LogTrimmedException>(() => silo.Table.ReadRows(0, 0, Token));

        Assert.DoesNotContain(Names.Stages, _registers.Decided.Keys.Select(UsageKey.LogOf));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_operator_changes_no_log_without_reminders()
    {
        await using (
            var own = new Log.Machines.ReplicatedStateMachine<long, long, long>(_registers, "reminders/default", 0, (_, n) => (n, n))
        )
            await own.ExecuteAsync(7, Token);
        var before = _registers.Decided;
        using var silo = new MemoryTable(_registers);
        using var shown = silo.NewStore(isOnlyShown: true, _ => Task.FromResult(0));

        await AssertHasAsync([], shown);

        Assert.Equivalent(before.Keys, _registers.Decided.Keys, strict: true);
    }

    /// <summary>No silo has declared the table, as in a cluster of 0.5.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task Servers_list_and_remove_reminders_before_their_application_has_run()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync((silo, node) => silo.UseWriteOnce(o => nodes.Fill(o, node)));
        var record = await EarlierTable.FillAsync(nodes.Services("n1").GetRequiredService<RegisterHost>(), 40);
        var (one, other) = (OperatorOf("n2"), OperatorOf("n3"));

        var (listing, removal) = (
            one.ListRemindersAsync("test/", null, 100, Token),
            other.RemoveReminderAsync($"{record[0].Grain}", "r", Token)
        );

        Assert.Equal(record.Count(row => $"{row.Grain.Type}" == "test"), (await listing).Total);
        Assert.True(await removal);
        Assert.Equal(
            record.Skip(1).Select(row => $"{row.Grain}").Order(StringComparer.Ordinal),
            (await one.ListRemindersAsync("", null, 100, Token)).Reminders.Select(each => each.Grain)
        );

        Data.ISiloData OperatorOf(string node) => nodes.Services(node).GetRequiredService<Data.ISiloData>();
    }

    /// <summary>The silos of the test share the registers of a real cluster, which purges.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_removed_reminder_is_erased_after_the_conversion_and_no_slow_copier_brings_it_back()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync((silo, node) => silo.UseWriteOnce(o => nodes.Fill(o, node)));
        var (host, goes, held) = (nodes.Services("n1").GetRequiredService<RegisterHost>(), new TaskCompletionSource(), 0);
        await using var earlier = new EarlierTable(host);
        var removed = (await earlier.SetAsync(GrainId.Create("test", "ada-the-customer")))!;
        var kept = (await earlier.SetAsync(GrainId.Create("test", "bob-the-customer")))!;
        await earlier.DisposeAsync();
        using var copier = new MemoryTable(host) { Before = HoldAsync };
        var copying = copier.Store.OpenAsync(Token);
        await Eventually.IsAsync(() => held == 2);

        // As a silo of 0.9 removes it.
        await RowsIn(host).SetAsync(removed, Token);
        await RowsIn(host).RemoveAsync(removed.Grain, "r", removed.Version, Token);
        using var node = new OperatorClient(OperatedNodes.CallerOf(nodes.Nodes["n2"]));
        await CompactUntilAsync(problem => problem?.Contains("conversion of 'reminders/default'", StringComparison.Ordinal) == true);
        using var quick = new MemoryTable(host);
        await quick.Store.OpenAsync(Token);
        await CompactUntilAsync(problem => problem is null);
        var slot = new SlotKey(Names.Of(removed.Grain, "r"), 0).Key;
        Assert.Null((await host.ReadAsync(slot, Token)).Winner(slot));
        goes.SetResult();

        await copying;
        await AssertHasAsync([kept], quick.Store);
        using var backup = new MemoryStream();
        await nodes.Services("n1").GetRequiredService<IClusterOperator>().BackUpAsync(backup, cancellationToken: Token);
        var text = Encoding.Latin1.GetString(backup.ToArray());
        Assert.Equal(["bob"], ((string[])["ada", "bob"]).Where(name => text.Contains($"{name}-the-customer", StringComparison.Ordinal)));

        Task HoldAsync(string key)
        {
            if (!IsRow(key))
                return Task.CompletedTask;
            Interlocked.Increment(ref held);
            return goes.Task;
        }

        Task CompactUntilAsync(Predicate<string?> isExpected) =>
            Eventually.IsAsync("a compaction ends", async () => isExpected((await node.CompactAsync(_ => { }, Token)).SweepProblem));
    }

    /// <summary>Whether it is the key of a row's slot, and not the prefix of a page.</summary>
    private static bool IsRow(string key) => key.StartsWith(Rows, StringComparison.Ordinal) && !key.EndsWith('/');

    private static async Task<List<ReminderRow>> FillAsync(MemoryRegisters registers, int count)
    {
        using var silo = new MemoryTable(registers);
        return await EarlierTable.FillAsync(silo, count);
    }

    private static ReminderRows RowsIn(IRegisters registers) =>
        new(new(() => registers, Hang.OfWait, TimeProvider.System), Names, new(null, default, "Rows"), Hang.OfWait, static () =>
            Task.CompletedTask
        );

    private static async Task AssertHasAsync(List<ReminderRow> record, ReminderStore store)
    {
        var rows = new HashSet<ReminderRow>();
        await store.ReadAsync(ReminderSelection.Of(RingPart.Whole), row => Assert.True(rows.Add(row)), Token);
        Assert.Equal([.. record], rows);
    }

    /// <summary>The hashes of states stay: their slots follow from the distance of snapshots, which is shorter in the test.</summary>
    private static void AssertErased(MemoryRegisters registers) =>
        Assert.Equal(
            [Names.Stages, Names.Stages],
            registers.Decided.Keys.Select(UsageKey.LogOf).Where(log => log != Hashes && ReminderLogNames.Around(log!) is null)
        );

    private sealed class Death : Exception;
}
