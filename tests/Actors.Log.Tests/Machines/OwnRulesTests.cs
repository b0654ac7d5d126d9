using System.Runtime.CompilerServices;
using Actors.Log.KeyValues;
using Actors.Log.Locks;
using Actors.Log.Machines;
using Actors.Protocol.Log;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Log.Tests;

/// <summary>When the machines of this library take new rules, and what becomes of a process that cannot follow.</summary>
public sealed class OwnRulesTests
{
    /// <summary>No append times out, however fast the tests let time pass.</summary>
    private static readonly StateMachineOptions Options = new() { Log = new() { Timeout = TimeSpan.FromDays(1) } };

    private readonly SiloRegisters _cluster = new();
    private readonly FakeTimeProvider _time = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>No process objects here: the one that does not know the rules is down.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task New_rules_wait_for_their_format_and_earlier_ones_do_not()
    {
        await using var machine = Counter(isPatient: false, 3, 4);
        await PassUntilAsync(async () => (await machine.QueryAsync(Token)).Version > 1);
        await PassMinutesAsync();
        await Assert.ThrowsAsync<VersionPendingException>(() => machine.RequireRulesAsync(3, Token));
        Assert.Equal([(VersionStepKind.Ask, 2), (VersionStepKind.Take, 2)], Steps("counter").Distinct());

        _cluster.Format = 4;

        await PassUntilAsync(async () => (await machine.QueryAsync(Token)).Version == 3);
        Assert.Equal(4, await machine.ExecuteAsync(1, Token));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_call_that_was_refused_for_the_format_asks_for_nothing_when_the_format_begins()
    {
        await using var machine = Counter(isPatient: true, 4);
        await Assert.ThrowsAsync<VersionPendingException>(() => machine.RequireRulesAsync(2, Token));

        _cluster.Format = 4;

        await PassMinutesAsync();
        Assert.Empty(Steps("counter"));
        await PassAsync(machine.RequireRulesAsync(2, Token));
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData("expiry")]
    [InlineData("transaction")]
    [InlineData("watch")]
    public async Task A_call_that_an_earlier_process_has_refused_does_not_move_the_map_when_that_process_is_gone(string kind)
    {
        await using var map = new KeyValueMap(_cluster, options: Options, time: _time);
        var refused = CallAsync();
        await Eventually.IsAsync("it asks", () => Task.FromResult(Steps("kv").Any()));
        await using (var earlier = Maps.Earlier(_cluster))
        {
            await earlier.QueryAsync(Token);
            await Eventually.IsAsync("it objects", () => Task.FromResult(Steps("kv").Contains((VersionStepKind.Object, 1))));
        }
        await map.GetAsync("a", Token);
        await Assert.ThrowsAsync<VersionPendingException>(() => PassAsync(refused));

        await PassMinutesAsync();

        Assert.Equal([(VersionStepKind.Ask, 2)], Steps("kv").Where(step => step is not (VersionStepKind.Object, _)));
        await PassAsync(CallAsync());

        Task CallAsync() =>
            kind switch
            {
                "expiry" => map.SetAsync("a", [1], TimeSpan.FromDays(1), cancellationToken: Token),
                "transaction" => map.TransactAsync(t => t.Set("a", [1]), cancellationToken: Token),
                _ => map.BeginWatchAsync("", after: 0, Token),
            };
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Only_our_own_machines_that_a_process_uses_count_for_its_health()
    {
        await using var later = Counter(isPatient: true, 3, 3);
        await PassAsync(later.RequireRulesAsync(3, Token));
        await using var ofApplication = new ReplicatedStateMachine<long, long, long>(_cluster, "counter", 0, (sum, add) => (sum, add));
        await Assert.ThrowsAsync<VersionUnknownException>(() => ofApplication.QueryAsync(Token));
        await using var shown = new LockService(_cluster, "counter", LockOptions.OnlyShown);
        await Assert.ThrowsAsync<VersionUnknownException>(() => shown.Leases.FindAsync("a", Token));
        Assert.Null(_cluster.Machines.NotReadyBecause);

        await using (var locks = new LockService(_cluster, "counter"))
        {
            var refused = await Assert.ThrowsAsync<VersionUnknownException>(() => locks.Leases.FindAsync("a", Token));
            Assert.Equal(refused.Message, _cluster.Machines.NotReadyBecause);
        }

        Assert.Null(_cluster.Machines.NotReadyBecause);
    }

    /// <summary>0.4 would pass over a larger one, and then miss the slots that were trimmed.</summary>
    [Fact]
    public void Larger_snapshots_wait_for_their_format()
    {
        var options = new StateMachineOptions { SnapshotBytesMax = 1L << 30, LargeSnapshotsFormat = 4 };
        var host = new MachineHost(new(_cluster, "table", options), options, [], IsOwn: true, _time);
        Assert.Equal(256 << 20, host.SnapshotBytesMax);
        _cluster.Format = 4;
        Assert.Equal(1 << 30, host.SnapshotBytesMax);
    }

    /// <summary>Each version adds what its format is.</summary>
    private ReplicatedStateMachine<long, long, long> Counter(bool isPatient, params int[] formats) =>
        new(_cluster, "counter", 0, (sum, add) => (sum + add, sum + add), Options, _time)
        {
            OwnRules = [.. formats.Select(format => (format, Adding(format)))],
            IsPatient = isPatient,
        };

    private static Func<long, long, (long, long)> Adding(int format) => (sum, _) => (sum + format, sum + format);

    private Task PassUntilAsync(Func<Task<bool>> condition, [CallerArgumentExpression(nameof(condition))] string what = "") =>
        Eventually.IsAsync(what, () =>
        {
            _time.Advance(TimeSpan.FromSeconds(5));
            return condition();
        });

    private async Task PassAsync(Task call)
    {
        await PassUntilAsync(() => Task.FromResult(call.IsCompleted));
        await call;
    }

    private async Task PassMinutesAsync()
    {
        for (var step = 0; step < 20; step++)
        {
            _time.Advance(TimeSpan.FromSeconds(10));
            await Task.Delay(1, Token);
        }
    }

    private IEnumerable<(VersionStepKind, int)> Steps(string machine) =>
        from entry in _cluster.Entries(machine)
        let step = VersionStep.Decode(entry.Span)
        where step is not null
        select (step.Value.Kind, step.Value.Version);
}
