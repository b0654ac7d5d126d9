using System.Text.Json;
using Actors.Log.Locks;
using Actors.Log.Machines;
using Actors.Protocol.Log;
using Actors.Protocol.Register;

namespace Actors.Log.Tests;

/// <summary>A process renews its locks together.</summary>
public sealed class LockGroupTests : IAsyncDisposable
{
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(30),
        Round = Lease / 3;
    private static readonly LockOptions Options = new() { Machine = new() { ObjectionTime = TimeSpan.FromMilliseconds(20) } };

    private readonly SiloRegisters _silo = new();
    private readonly SteppedTime _time = new();
    private readonly LockService _locks,
        _other;

    public LockGroupTests() => (_locks, _other) = (new(_silo, options: Options, time: _time), new(_silo.Connect(), time: _time));

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        await _locks.DisposeAsync();
        await _other.DisposeAsync();
    }

    /// <summary>At first, their names fill several commands.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task One_small_command_renews_all_locks_and_no_other_process_gets_one()
    {
        var held = await HoldAsync(Enumerable.Range(0, 200).Select(i => $"{new string('é', 250)}{i}"));
        var waiter = _other.AcquireAsync(held[7].Name, cancellationToken: Token);
        await RenewAsync(held);
        Assert.InRange(Renewals().Count, 5, 7);
        var before = Renewals().Count;

        for (var round = 0; round < 6; round++)
            await RenewAsync(held);

        Assert.Equal(
            Enumerable.Repeat((LockAction.RenewGroup, true, true), 6),
            Renewals()[before..].Select(each => (each.Action, each.Join is null, each.Leave is null))
        );
        Assert.False(waiter.IsCompleted);
        Assert.Null(await _other.TryAcquireAsync(held[0].Name, cancellationToken: Token));
        await held[7].DisposeAsync();
        Assert.True((await waiter).Token > held[7].Token);
    }

    /// <summary>A command that fails could be of another machine, so the rules wait for objections.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task Locks_are_renewed_alone_until_the_rules_change_and_are_kept_through_the_change()
    {
        await using (var foreign = new ReplicatedStateMachine<int, int, int>(_silo, "locks", 0, (sum, add) => (sum + add, sum)))
            await foreign.ExecuteAsync(1, Token);
        var first = await HoldAsync("a");
        await RenewAsync(first);
        Assert.Equal([LockAction.Renew], Renewals().Select(each => each.Action));

        HeldLock[] held = [.. first, .. await HoldAsync("b")];

        await Eventually.IsAsync(() => Steps().Contains(VersionStepKind.Take));
        while (Renewals()[^1].Action != LockAction.RenewGroup)
            await RenewAsync(held);
        for (var round = 0; round < 4; round++)
            await RenewAsync(held);
        Assert.Null(await _other.TryAcquireAsync("a", cancellationToken: Token));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_lock_that_has_ended_is_lost_alone_and_what_its_holder_does_then_delays_no_other()
    {
        var held = await HoldAsync("a", "b", "c");
        await RenewAsync(held);
        using var blocked = new ManualResetEventSlim();
        held[0].Lost.Register(() => blocked.Wait(Token));
        await _other.Leases.ReleaseAsync("a", held[0].Token, Token);
        Assert.True((await _other.Leases.AcquireAsync("a", "other", LockOptions.LeaseMax, Token)).Done);

        await RenewAsync(held[1..]);

        await Eventually.IsAsync(() => held[0].Lost.IsCancellationRequested);
        await RenewAsync(held[1..]);
        Assert.Equal("other", (await _other.Leases.FindAsync("a", Token))!.Owner);
        blocked.Set();
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_lock_whose_release_was_lost_ends_with_its_lease_while_the_others_are_renewed()
    {
        var held = await HoldAsync("a", "b");
        await RenewAsync(held);
        await _other.Leases.FindAsync("a", Token);
        _silo.Registers.Fault = ((RegisterFault)Drop).OfProposals();
        await held[0].DisposeAsync();
        _silo.Registers.Fault = null;

        for (var round = 0; round < 3; round++)
        {
            await RenewAsync(held[1..]);
            Assert.NotNull(await _other.Leases.FindAsync("a", Token));
        }
        await RenewAsync(held[1..]);

        Assert.NotNull(await _other.TryAcquireAsync("a", cancellationToken: Token));
        Assert.Null(await _other.TryAcquireAsync("b", cancellationToken: Token));

        // Another entry under the same id takes the place of the release, which ends with an error.
        Task<Outcome> Drop(RegisterCall call, Func<Task<Outcome>> next)
        {
            var entries = SlotBatch.Decode(call.Proposal!.Value).Entries.Select(entry => new LogEntry(entry.Id, "{}"u8.ToArray()));
            _silo.Registers.TryDecide(call.Key, new Proposal(ProposalId.New(), new SlotBatch([.. entries]).Encode()));
            return next();
        }
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Holders_that_are_cut_off_lose_their_locks_one_after_the_other_before_another_gets_one()
    {
        var held = await HoldAsync(Enumerable.Range(0, 100).Select(i => $"{i}"));
        await RenewAsync(held);
        await _other.Leases.FindAsync("0", Token);
        _silo.Registers.Fault = RegisterFaults.NoQuorum;

        _time.Advance(Lease - TimeSpan.FromMilliseconds(2));
        Assert.InRange(held.Count(each => each.Lost.IsCancellationRequested), 1, 99);
        _time.Advance(TimeSpan.FromMilliseconds(2));

        Assert.All(held, each => Assert.True(each.Lost.IsCancellationRequested));
        Assert.Null(await _other.TryAcquireAsync("0", cancellationToken: Token));
        _time.Advance(Lease * LockOptions.DriftDefault);
        // Each acquisition ends four grants that are over.
        await _other.AcquireAsync("new", cancellationToken: Token);
        Assert.Equal(100 + 1 - 4, (await _other.Leases.FindHeldAsync(Token)).Count);
        Assert.NotNull(await _other.TryAcquireAsync("99", cancellationToken: Token));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Each_lock_is_renewed_by_its_own_lease()
    {
        var brief = await HoldAsync("brief");
        var lasting = (await _locks.HoldAsync("lasting", TimeSpan.Zero, 2 * Lease, Token))!;
        await RenewAsync(brief);
        Assert.Equal((2 * Lease) - Round, lasting.Remaining);
        await RenewAsync(brief);
        await Eventually.IsAsync(() => lasting.Remaining == 2 * Lease);
        Assert.Equal(2 * Lease, (await _other.Leases.FindAsync("lasting", Token))!.Lease);
        Assert.Equal(Lease, (await _other.Leases.FindAsync("brief", Token))!.Lease);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_watcher_keeps_seeing_the_holder_of_a_lock_in_a_group()
    {
        var held = await HoldAsync("leader");
        await using var seen = _other.Leases.WatchAsync("leader", Token).GetAsyncEnumerator(Token);
        Assert.True(await seen.MoveNextAsync());
        var next = seen.MoveNextAsync();
        for (var round = 0; round < 8; round++)
        {
            await RenewAsync(held);
            await _other.Leases.FindAsync("leader", Token);
        }
        Assert.False(next.IsCompleted);
        await held[0].DisposeAsync();
        Assert.True(await next);
    }

    private Task<HeldLock[]> HoldAsync(params IEnumerable<string> names) =>
        Task.WhenAll(names.Select(name => _locks.AcquireAsync(name, cancellationToken: Token)));

    /// <summary>Lets the time of one renewal pass.</summary>
    private async Task RenewAsync(HeldLock[] held)
    {
        _time.Advance(Round);
        await Eventually.IsAsync(() => held.All(each => each.Remaining > Lease * 0.9));
    }

    private List<LockCommand> Renewals() => Commands().FindAll(each => each.Action is LockAction.Renew or LockAction.RenewGroup);

    private List<LockCommand> Commands() =>
        [
            .. _silo
                .Entries("locks")
                .Where(entry => entry.Span is [(byte)'{', ..])
                .Select(entry => JsonSerializer.Deserialize<LockCommand>(entry.Span, JsonSerializerOptions.Web)!),
        ];

    private IEnumerable<VersionStepKind?> Steps() =>
        _silo.Entries("locks").Select(entry => VersionStep.Decode(entry.Span)?.Kind).Where(kind => kind is not null);
}
