using Actors.Infrastructure;
using Actors.Log.KeyValues;
using Actors.Log.Locks;
using Actors.Log.Machines;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Log.Tests;

/// <summary>What the machines on the registers of a silo add to the list of problems.</summary>
public sealed class MachineHealthTests
{
    private static readonly StateMachineOptions Often = Maps.Options with { SnapshotBytesMax = 1 << 20 };

    private readonly SiloRegisters _silo = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(5, 1 << 20, "The state machine uses 4 of 5 keys and 1,036 of 1,048,576 bytes of its quota.")]
    [InlineData(100, 1_295, "The state machine uses 4 of 100 keys and 1,036 of 1,295 bytes of its quota.")]
    public async Task A_map_is_nearly_full_from_four_fifths_of_its_keys_or_bytes(int keys, int bytes, string detail)
    {
        await using KeyValueMap map = new(_silo, quota: new MachineQuota(bytes, keys)),
            same = new(_silo, quota: new MachineQuota(bytes, keys));
        foreach (var key in "abcd")
        {
            Assert.Empty(await FindAsync());
            await map.SetAsync($"{key}", [1], "", cancellationToken: Token);
            await same.GetAsync("a", Token);
        }

        var problem = Assert.Single(await FindAsync());

        Assert.Equal((ProblemNames.QuotaNearlyFull, "kv", detail), (problem.Kind, problem.Subject, problem.Detail));
        Assert.Null(_silo.Machines.NotReadyBecause);
        await map.RemoveAsync("a", cancellationToken: Token);
        await same.GetAsync("a", Token);
        Assert.Empty(await FindAsync());
    }

    [Fact]
    public async Task Locks_are_nearly_full_until_their_leases_are_over()
    {
        var time = new FakeTimeProvider();
        await using var locks = new LockService(_silo, options: new LockOptions { Quota = new(Keys: 5) }, time: time);
        foreach (var name in "abcd")
            await locks.Leases.AcquireAsync($"{name}", "dead", TimeSpan.FromSeconds(1), Token);
        Assert.StartsWith("The state machine uses 4 of 5 locks", Assert.Single(await FindAsync()).Detail, StringComparison.Ordinal);
        time.Advance(TimeSpan.FromSeconds(2));
        Assert.Empty(await FindAsync());
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_machine_of_the_application_that_has_stopped_is_a_problem_and_its_silo_is_ready()
    {
        await using var later = new ReplicatedStateMachine<int, int, int>(_silo.Connect(), "sum", 0, (_, set) => (set, set), Often)
        {
            LaterRules = [(_, set) => (set, set)],
        };
        await later.RequireRulesAsync(2, Token);
        await using (var earlier = new ReplicatedStateMachine<int, int, int>(_silo, "sum", 0, (_, set) => (set, set)))
        {
            await Assert.ThrowsAsync<VersionUnknownException>(() => earlier.QueryAsync(Token));
            var problem = Assert.Single(await FindAsync());
            Assert.Equal((ProblemNames.MachineStopped, "sum"), (problem.Kind, problem.Subject));
            Assert.Contains("later version", problem.Remedy, StringComparison.Ordinal);
            Assert.Null(_silo.Machines.NotReadyBecause);
        }
        await using var shown = new LockService(_silo, "sum", LockOptions.OnlyShown);
        await shown.Leases.FindAsync("a", Token);
        Assert.Empty(await FindAsync());
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_machine_that_lacks_memory_is_a_problem_until_it_is_disposed()
    {
        await using var starved = new ReplicatedStateMachine<int, int, int>(_silo, "sum", 0, (_, _) =>
            throw new InsufficientMemoryException()
        );
        await using (var healthy = new ReplicatedStateMachine<int, int, int>(_silo, "sum", 0, (_, set) => (set, set)))
        {
            await healthy.ExecuteAsync(1, Token);
            await Assert.ThrowsAnyAsync<Exception>(() => starved.QueryAsync(Token));
        }
        Assert.Equal(ProblemNames.MachineStopped, Assert.Single(await FindAsync()).Kind);

        await starved.DisposeAsync();

        Assert.Empty(await FindAsync());
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_machine_that_is_not_deterministic_is_a_problem()
    {
        await using (var first = Text(_silo.Connect(), Often))
            await FillUntilAsync(first, 1, () => Task.FromResult(_silo.Registers.Decided.Keys.Any(key => key.Value.Contains("/states/"))));
        foreach (var (key, _) in _silo.Registers.Decided.Where(each => each.Key.Value.Contains("/snapshots/")))
            _silo.Registers.Damage(key, new(Protocol.Register.ProposalId.New(), new(new byte[1], "text/plain")));
        await using var other = new ReplicatedStateMachine<string, int, int>(_silo, "text", "", (_, length) => ("other", length), Often);
        await ((Task)other.QueryAsync(Token)).ConfigureAwait(
            ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext
        );
        await Eventually.IsAsync("it has stopped", async () => await FindAsync() is [{ Kind: ProblemNames.MachineStopped }]);
        Assert.Contains("not deterministic", (await FindAsync())[0].Detail, StringComparison.Ordinal);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_state_that_is_too_large_is_a_problem_until_any_process_has_written_a_snapshot()
    {
        await using var machine = Text(_silo, Often);
        await FillUntilAsync(machine, 2 << 20, async () =>
            (await FindAsync()).Any(each => each.Detail.Contains("at most 1048576 bytes", StringComparison.Ordinal))
        );
        var problem = Assert.Single(await FindAsync());
        Assert.Equal((ProblemNames.MachineWithoutSnapshots, "text"), (problem.Kind, problem.Subject));

        // This process reads, but is never first.
        _silo.Registers.Fault = RegisterFaults
            .DelayUntil(Task.Delay(Timeout.Infinite, Token))
            .When(call => call.Key.Value.Contains("/states/"));
        await using var other = Text(_silo.Connect(), Often);
        await FillUntilAsync(other, 1, async () => await FindAsync() is []);
    }

    /// <summary>As if the writer were an Orleans client, or died each time.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_silo_that_never_writes_a_snapshot_notices_that_none_come()
    {
        var client = _silo.Connect();
        client.Registers.Fault = RegisterFaults.NoQuorum.OfProposals().When(call => call.Key.Value.Contains("/snapshots/"));
        await using (var writer = Text(client, Often))
            for (var i = 0; i < 8 * Often.SnapshotDistance; i++)
                await writer.ExecuteAsync(1, Token);
        // Its own attempts end without an answer, which is no cause to name.
        _silo.Registers.Fault = RegisterFaults.NoQuorum.OfProposals().When(call => call.Key.Value.Contains("/states/"));
        await using var machine = Text(_silo, Often);

        await FillUntilAsync(machine, 1, async () => await FindAsync() is not []);

        Assert.Contains("in a row are missing", Assert.Single(await FindAsync()).Detail, StringComparison.Ordinal);
        _silo.Registers.Fault = null;
        await FillUntilAsync(machine, 1, async () => await FindAsync() is []);
    }

    /// <summary>Its state is a text of the length that the last command names.</summary>
    private static ReplicatedStateMachine<string, int, int> Text(IRegisters registers, StateMachineOptions options) =>
        new(registers, "text", "", (text, length) => (text.Length == length ? text : new string('x', length), length), options);

    private static async Task FillUntilAsync(ReplicatedStateMachine<string, int, int> machine, int length, Func<Task<bool>> condition)
    {
        while (!await condition())
        {
            await machine.ExecuteAsync(length, Token);
            await Task.Delay(1, Token);
        }
    }

    private Task<IReadOnlyList<Finding>> FindAsync() => _silo.Machines.FindProblemsAsync(Token);
}
