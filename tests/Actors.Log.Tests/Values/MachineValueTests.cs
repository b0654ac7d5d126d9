using System.Text;
using Actors.Infrastructure;
using Actors.Log.Machines;
using static Actors.Log.Tests.Samples;

namespace Actors.Log.Tests;

/// <summary>The states, commands and results of an application's machine. A machine with <c>OwnRules</c> checks no value, as none did in
/// 0.9, and so writes what 0.9 wrote.</summary>
public sealed class MachineValueTests
{
    private static readonly StateMachineOptions Often = new() { SnapshotDistance = 16 };

    private readonly SiloRegisters _silo = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private int Snapshots => _silo.Registers.Decided.Values.Count(each => each.Value.ContentType == SnapshotStore.ManifestType);

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_state_that_would_not_read_back_gets_no_snapshot_and_is_a_problem()
    {
        var count = 0L;
        await using (var machine = Counting())
        {
            while (count < 100)
                count = await machine.ExecuteAsync(0, Token);
            await Eventually.IsAsync("a snapshot was tried", async () => Snapshots > 0 || await HasFailedAsync());
            var problem = Assert.Single(await _silo.Machines.FindProblemsAsync(Token));
            Assert.Equal((ProblemNames.MachineWithoutSnapshots, "machine"), (problem.Kind, problem.Subject));
            Assert.Contains("Member 'State.Count' has no public setter", problem.Detail, StringComparison.Ordinal);
        }
        Assert.DoesNotContain(_silo.Registers.Decided.Keys, key => key.Value.Contains("/snapshots/") || key.Value.Contains("/states/"));
        await using var restarted = Counting();
        Assert.Equal(count, (await restarted.QueryAsync(Token)).State.Count);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_unchecked_snapshot_opens_with_all_that_it_has()
    {
        var count = 0L;
        await using (var earlier = Counting(isChecked: false))
            count = await FillUntilSnapshotAsync(() => earlier.ExecuteAsync(0, Token));

        await using var machine = Counting();

        Assert.Equal(count, (await machine.QueryAsync(Token)).State.Count);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Tuples_are_commands_states_and_results_also_after_a_snapshot()
    {
        (string, int) last;
        Protocol.Log.EntryId id;
        await using (var machine = Summing())
        {
            id = await machine.NewIdAsync(cancellationToken: Token);
            await machine.ExecuteAsync(("ada", 120), id, Token);
            last = await FillUntilSnapshotAsync(() => machine.ExecuteAsync(("bob", 1), Token));
        }
        await using var restarted = Summing();
        Assert.Equal(last, (await restarted.QueryAsync(Token)).State);
        Assert.Equal(("ada", 120), await restarted.ExecuteAsync(("ada", 120), id, Token));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_machine_that_began_without_fields_refuses_them_in_commands_and_keeps_its_hashes()
    {
        await using var earlier = Summing(isChecked: false);
        await earlier.ExecuteAsync(default, Token);
        await using var machine = Summing();

        var refusal = await Assert.ThrowsAsync<ArgumentException>(() => machine.ExecuteAsync(("ada", 120), Token));

        Assert.Contains("Member 'Item1' is a field that the JSON leaves out", refusal.Message, StringComparison.Ordinal);
        await earlier.DisposeAsync();
        await FillUntilSnapshotAsync(() => machine.ExecuteAsync(default, Token));
        var hash = _silo.Registers.Decided.First(each => each.Key.Value.Contains("/states/")).Value.Value;
        Assert.Contains(StateHash.Of(new("{}"u8.ToArray())), Encoding.UTF8.GetString(hash.Bytes.Span), StringComparison.Ordinal);
    }

    /// <summary>A cluster with a register is in use, and refuses a restore.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_machine_that_is_only_read_decides_nothing()
    {
        await using var machine = Summing();
        await machine.QueryAsync(Token);
        Assert.Empty(_silo.Registers.Decided);
    }

    /// <returns>The last result.</returns>
    private async Task<T> FillUntilSnapshotAsync<T>(Func<Task<T>> execute)
    {
        for (var i = 0; i < Often.SnapshotDistance; i++)
            await execute();
        await Eventually.IsAsync("there is a snapshot", () => Task.FromResult(Snapshots > 0));
        return await execute();
    }

    private async Task<bool> HasFailedAsync() =>
        (await _silo.Machines.FindProblemsAsync(Token)).Any(problem =>
            problem.Detail.Contains("snapshot failed", StringComparison.Ordinal)
        );

    private ReplicatedStateMachine<Counter, int, long> Counting(bool isChecked = true) =>
        new(_silo, "machine", new(), (state, _) => (state.Next(), state.Count + 1), Often) { OwnRules = isChecked ? null : [] };

    private ReplicatedStateMachine<(string, int Sum), (string Name, int Add), (string, int)> Summing(bool isChecked = true) =>
        new(
            _silo,
            "machine",
            ("first", 0),
            (state, paid) => ((paid.Name ?? "none", state.Sum + paid.Add), (paid.Name ?? "none", state.Sum + paid.Add)),
            Often
        )
        {
            OwnRules = isChecked ? null : [],
        };
}
