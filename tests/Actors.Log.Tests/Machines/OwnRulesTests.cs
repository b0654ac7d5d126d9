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

    /// <summary>No time passes here. 0.9 knows exactly these rules.</summary>
    [Theory(Timeout = Hang.AfterMs)]
    [InlineData("set")]
    [InlineData("expiry")]
    [InlineData("transaction")]
    [InlineData("watch")]
    [InlineData("resume")]
    public async Task A_new_map_begins_in_the_latest_rules(string kind)
    {
        await using var map = new KeyValueMap(_cluster, options: Options, time: _time);
        await map.GetAsync("a", Token);
        Assert.Empty(_cluster.Entries("kv"));

        await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => CallAsync(map, kind)));

        Assert.Equal([(VersionStepKind.Ask, 2), (VersionStepKind.Take, 2)], Steps("kv"));
        Assert.All(_cluster.Entries("kv").Take(2), entry => Assert.NotNull(VersionStep.Decode(entry.Span)));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task New_locks_begin_in_the_latest_rules()
    {
        await using var locks = new LockService(_cluster);
        await locks.Leases.FindAsync("a", Token);
        Assert.Empty(_cluster.Entries("locks"));

        await locks.Leases.AcquireAsync("a", "owner", LockOptions.LeaseMax, Token);

        Assert.Equal([(VersionStepKind.Ask, 2), (VersionStepKind.Take, 2)], Steps("locks"));
        Assert.Null(VersionStep.Decode(_cluster.Entries("locks").Last().Span));
    }

    /// <summary>An application's machine with the same rules changes them as the machines of 0.9 do.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_process_that_waits_for_objections_follows_and_each_command_keeps_the_rules_of_its_slot()
    {
        await using var waiting = new ReplicatedStateMachine<long, long, long>(_cluster, "counter", 0, Adding(1), Options, _time)
        {
            LaterRules = [Adding(10)],
        };
        Assert.Equal(1, await waiting.ExecuteAsync(0, Token));
        await Eventually.IsAsync("it asks", () => Task.FromResult(Steps("counter").Any()));

        await using var own = Counter(10);

        Assert.Equal(11, await own.ExecuteAsync(0, Token));
        Assert.Equal(21, await waiting.ExecuteAsync(0, Token));
        await using var replay = Counter(10);
        Assert.Equal(21, (await replay.QueryAsync(Token)).State);
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData("expiry")]
    [InlineData("transaction")]
    [InlineData("resume")]
    public async Task A_map_that_is_opened_on_the_log_of_another_machine_leaves_its_rules_alone(string kind)
    {
        await using var map = new KeyValueMap(_cluster, options: Options, time: _time);
        Task refused;
        await using (var other = new ReplicatedStateMachine<long, long, long>(_cluster, "kv", 0, Adding(1), Maps.Options))
        {
            await other.ExecuteAsync(1, Token);
            await CallAsync(map, "set");
            refused = CallAsync(map, kind);
            await Eventually.IsAsync("it objects", () => Task.FromResult(Steps("kv").Contains((VersionStepKind.Object, 1))));
            Assert.Equal(2, await other.ExecuteAsync(1, Token));
        }
        await map.GetAsync("a", Token);
        await Assert.ThrowsAsync<VersionPendingException>(() => PassAsync(refused));

        await PassMinutesAsync();

        Assert.Equal([(VersionStepKind.Ask, 2)], Steps("kv").Where(step => step is not (VersionStepKind.Object, _)));
        await PassAsync(CallAsync(map, "transaction"));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Only_our_own_machines_that_a_process_uses_count_for_its_health()
    {
        await using var later = Counter(10, 100);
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

    private static Task CallAsync(KeyValueMap map, string kind) =>
        kind switch
        {
            "set" => map.SetAsync("a", [1], cancellationToken: Token),
            "expiry" => map.SetAsync("a", [1], TimeSpan.FromDays(1), cancellationToken: Token),
            "transaction" => map.TransactAsync(t => t.Set("a", [1]), cancellationToken: Token),
            _ => map.BeginWatchAsync("", after: kind == "resume" ? 0 : null, Token),
        };

    /// <param name="later">What each later version adds.</param>
    private ReplicatedStateMachine<long, long, long> Counter(params int[] later) =>
        new(_cluster, "counter", 0, Adding(1), Options, _time) { OwnRules = [.. later.Select(Adding)] };

    private static Func<long, long, (long, long)> Adding(int amount) => (sum, _) => (sum + amount, sum + amount);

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
