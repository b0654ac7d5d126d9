using Actors.Log.KeyValues;
using Actors.Log.Locks;
using Actors.Log.Locks.Leases;
using Actors.Log.Machines;
using Actors.Protocol.Log;
using Actors.Protocol.Register;

namespace Actors.Log.Tests;

/// <summary>A log was restored from a backup: callers may know of numbers that were given out after it.</summary>
public sealed class RestoreMarkTests
{
    private const long Least = 1L << 40;
    private readonly MemoryRegisters _registers = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Nobody_holds_a_lock_any_more_and_the_next_token_is_greater_than_all_before()
    {
        await using var locks = new LockService(_registers);
        var before = await locks.Leases.AcquireAsync("job", "anna", TimeSpan.FromHours(1), Token);
        Mark("locks", await new LogSlots(_registers, "locks").FindEndAsync(0, Token));
        Assert.Null(await locks.Leases.FindAsync("job", Token));
        Assert.Equal(LockOutcome.Lost, (await locks.Leases.RenewAsync("job", before.Grant!.Token, TimeSpan.FromHours(1), Token)).Outcome);
        var after = await locks.Leases.AcquireAsync("job", "bert", TimeSpan.FromHours(1), Token);
        Assert.True(after.Grant!.Token > Least);
    }

    [Fact]
    public async Task The_next_version_of_a_map_is_greater_than_all_before()
    {
        await using var map = new KeyValueMap(_registers);
        await map.SetAsync("k", [1], cancellationToken: Token);
        Mark("kv", await new LogSlots(_registers, "kv").FindEndAsync(0, Token));
        Assert.Equal(1, (await map.GetAsync("k", Token))!.Version);
        Assert.True((await map.SetAsync("k", [2], cancellationToken: Token)).Version > Least);
    }

    /// <summary>They may have been in use after the backup.</summary>
    [Fact]
    public async Task Locks_and_maps_that_the_backup_does_not_have_give_out_greater_numbers_too()
    {
        foreach (var (key, state) in new RestoredLogs(_ => 0, Least).Take([], isLast: true))
            Assert.True(_registers.TryDecide(key, state.Chosen!));
        for (var turn = 0; turn < 2; turn++)
        {
            await using var locks = new LockService(_registers);
            Assert.Equal(
                Least + 1 + turn,
                (await locks.Leases.AcquireAsync($"job{turn}", "anna", TimeSpan.FromHours(1), Token)).Grant!.Token
            );
        }
        await using var map = new KeyValueMap(_registers);
        Assert.True((await map.SetAsync("k", [1], cancellationToken: Token)).Version > Least);
    }

    [Fact]
    public async Task A_log_has_no_entry_for_it()
    {
        await using var log = _registers.Log<string>("words");
        await log.AppendAsync("one", Token);
        Mark("words", 1);
        Assert.Equal(2, await log.AppendAsync("two", Token));
        var slots = await log.ReadAsync(0, 3, Token).ToListAsync(Token);
        Assert.Equal(["one", "two"], slots.SelectMany(slot => slot.Entries));
    }

    /// <summary>The log is trimmed below its older snapshot, and snapshots are logs that are trimmed too.</summary>
    [Fact]
    public async Task A_machine_goes_on_from_the_snapshots_of_the_backup()
    {
        var options = new StateMachineOptions { SnapshotDistance = 16 };
        await using (var map = new KeyValueMap(_registers, options: options))
        {
            for (var i = 0; i < 100; i++)
                await map.SetAsync($"k{i}", [(byte)i], cancellationToken: Token);
            await Eventually.IsAsync("the log is trimmed", async () =>
            {
                // A snapshot that falls due while the one before is still being saved is left out, so the log must go on.
                await map.SetAsync("k0", [0], cancellationToken: Token);
                return Floors()["kv"] > 0;
            });
        }
        var slots = _registers.Decided.OrderBy(register => register.Key).ToList();
        var floors = Floors();

        var restored = new MemoryRegisters();
        foreach (var (log, floor) in floors)
            await restored.TrimAsync(new SlotKey(log, floor), Token);
        var decisions = slots.Select(slot => KeyValuePair.Create(slot.Key, AcceptorState.Initial with { Chosen = slot.Value })).ToList();
        foreach (var (key, state) in new RestoredLogs(slot => floors[slot.Log], Least).Take(decisions, isLast: true))
            Assert.True(restored.TryDecide(key, state.Chosen!));

        await using var after = new KeyValueMap(restored, options: options);
        for (var i = 0; i < 100; i++)
            Assert.Equal([(byte)i], (await after.GetAsync($"k{i}", Token))!.Value);
        for (var i = 0; i < 100; i++)
            Assert.True((await after.SetAsync("k", [1], cancellationToken: Token)).Version > Least);

        Dictionary<string, long> Floors() =>
            _registers
                .Decided.Select(register => SlotKey.TryParse(register.Key, out var slot) ? slot : throw new InvalidOperationException())
                .GroupBy(slot => slot.Log)
                .ToDictionary(log => log.Key, log => log.Min(slot => slot.Slot));
    }

    private void Mark(string log, long slot) =>
        Assert.True(_registers.TryDecide(new SlotKey(log, slot).Key, new Proposal(ProposalId.New(), RestoreMark.At(slot, Least).Encode())));
}
