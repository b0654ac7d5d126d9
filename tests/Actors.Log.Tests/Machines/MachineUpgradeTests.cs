using Actors.Log.Machines;
using Actors.Protocol.Log;
using Actors.Protocol.Register;

namespace Actors.Log.Tests;

/// <summary>The rules of a machine change while old and new processes use it.</summary>
public sealed class MachineUpgradeTests
{
    private static readonly StateMachineOptions Options = new() { SnapshotDistance = 16, ObjectionTime = TimeSpan.FromMilliseconds(300) };

    private readonly MemoryRegisters _registers = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>The states are compared every 16 slots, so any process that follows other rules than the others is found out.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task New_rules_are_followed_as_soon_as_all_processes_know_them()
    {
        // On a busy machine, the old process may object too late. It stops then, which another test shows.
        for (var attempt = 1; !await TryChangeRulesAsync($"counter {attempt}"); attempt++) { }
    }

    private async Task<bool> TryChangeRulesAsync(string name)
    {
        using var enough = CancellationTokenSource.CreateLinkedTokenSource(Token);
        await using var first = New(name);
        await using var second = New(name);
        Task calls;
        await using (var old = Old(name: name))
        {
            using var leaves = CancellationTokenSource.CreateLinkedTokenSource(Token);
            var last = CallAsync(old, leaves.Token);
            calls = Task.WhenAll(CallAsync(first, enough.Token), CallAsync(second, enough.Token));
            await Eventually.IsAsync("the old process has objected", () =>
                Task.FromResult(last.IsFaulted || Steps(name).Contains(VersionStepKind.Object))
            );
            var version = (await first.QueryAsync(Token)).Version;
            await leaves.CancelAsync();
            try
            {
                await last;
            }
            catch (Exception exception) when ((exception.InnerException ?? exception) is VersionUnknownException)
            {
                await enough.CancelAsync();
                await calls;
                return false;
            }
            Assert.Equal(1, version);
        }
        await Eventually.IsAsync("the new rules are followed", async () => (await second.QueryAsync(Token)).Version == 2);
        var (before, after) = (await first.QueryAsync(Token), await first.ExecuteAsync(1, Token));
        Assert.True(after >= before.State + 100);

        await enough.CancelAsync();
        await calls;
        await using var late = New(name);
        await Eventually.IsAsync("a snapshot is there", async () => (await late.QueryAsync(Token)).Version == 2);
        Assert.Equal((await first.QueryAsync(Token)).State, (await late.QueryAsync(Token)).State);
        return true;
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_process_that_could_not_object_stops_and_says_what_to_install()
    {
        var connection = _registers.Connect();
        await using var old = Old(connection);
        Assert.Equal(1, await old.ExecuteAsync(1, Token));
        var gate = new TaskCompletionSource();
        connection.Fault = RegisterFaults.DelayUntil(gate.Task);
        await using var other = New();
        await Eventually.IsAsync("the new rules are followed", async () => (await other.QueryAsync(Token)).Version == 2);
        await other.ExecuteAsync(1, Token);

        gate.SetResult();

        var refused = await Assert.ThrowsAsync<VersionUnknownException>(() => old.QueryAsync(Token));
        Assert.Equal(
            "State machine 'counter' has stopped in this process, and continues in the others: it follows version 2 of its rules, and this "
                + "process knows them up to version 1. Install the later version of the application here.",
            refused.Message
        );
        await Assert.ThrowsAsync<VersionUnknownException>(() => old.ExecuteAsync(1, Token));
        await using var another = Old();
        await Assert.ThrowsAsync<VersionUnknownException>(() => another.ExecuteAsync(1, Token));
        Assert.Equal(101, (await other.QueryAsync(Token)).State);
    }

    private ReplicatedStateMachine<long, long, long> Old(IRegisters? registers = null, string name = "counter") =>
        new(registers ?? _registers, name, 0, (sum, add) => (sum + add, sum + add), Options);

    private ReplicatedStateMachine<long, long, long> New(string name = "counter") =>
        new(_registers, name, 0, (sum, add) => (sum + add, sum + add), Options)
        {
            LaterRules = [(sum, add) => (sum + 100 * add, sum + 100 * add)],
        };

    private static async Task CallAsync(ReplicatedStateMachine<long, long, long> machine, CancellationToken enough)
    {
        while (!enough.IsCancellationRequested)
            await machine.ExecuteAsync(1, Token);
    }

    private IEnumerable<VersionStepKind> Steps(string machine) =>
        from slot in _registers.Decided
        where SlotKey.TryParse(slot.Key, out var place) && place.Log == machine
        from entry in SlotBatch.Decode(slot.Value.Value).Entries
        let step = VersionStep.Decode(entry.Payload.Span)
        where step is not null
        select step.Value.Kind;
}
