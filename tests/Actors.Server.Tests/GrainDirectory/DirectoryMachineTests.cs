using Actors.Log;
using Actors.Log.Machines;
using Actors.Protocol.Activations;
using Actors.Protocol.Log;
using Actors.Server.GrainDirectory;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Server.Tests;

public sealed class DirectoryMachineTests
{
    [Fact(Timeout = Hang.AfterMs)]
    public async Task It_refuses_commands_while_too_many_wait()
    {
        var (connection, gate) = (new MemoryRegisters().Connect(), new TaskCompletionSource());
        connection.Fault = RegisterFaults.DelayUntil(gate.Task);
        await using var machine = new DirectoryMachine(connection, "directory", MachineQuota.Default, NullLoggerFactory.Instance);
        var entry = new DirectoryEntry("127.0.0.1:11111@1", Guid.NewGuid(), 1);
        var command = new DirectoryCommand(new string('g', 5_000), entry, TimeSpan.FromSeconds(10));
        // Each counts as 30 KB, and 32 MiB may wait.
        var calls = Enumerable.Range(0, 2_000).Select(_ => machine.ExecuteAsync(command, TestContext.Current.CancellationToken)).ToList();
        Assert.IsType<LogFullException>(calls[^1].Exception?.InnerException);
        Assert.False(calls[0].IsCompleted);
        gate.SetResult();
        await calls[0];
        Assert.Equal(entry, (await machine.QueryAsync(TestContext.Current.CancellationToken)).Grains[command.Grain!]);
    }

    /// <summary>0.9 writes commands by the first rules into a new log, and knows exactly three versions.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task It_replays_the_first_rules_and_takes_the_latest_before_its_first_command()
    {
        var (registers, token) = (new MemoryRegisters(), TestContext.Current.CancellationToken);
        var (first, second) = (New("127.0.0.1:11111@1"), New("127.0.0.1:11112@1"));
        await using (
            var earlier = new ReplicatedStateMachine<DirectoryState, IReadOnlyList<DirectoryCommand>, IReadOnlyList<DirectoryEntry?>>(
                registers,
                "directory",
                DirectoryState.Empty,
                static (state, commands) => state.Apply(commands, rules: 1),
                DirectoryMachine.Options
            )
        )
            Assert.Equal([null, null], await earlier.ExecuteAsync([first, second], token));
        await using var machine = new DirectoryMachine(registers, "directory", MachineQuota.Default, NullLoggerFactory.Instance);
        Assert.Equal(second.Entry, (await machine.QueryAsync(token)).Grains["g"]);
        Assert.Equal(second.Entry, await machine.ExecuteAsync(first, token));
        var steps = registers.Decided.Values.SelectMany(slot => SlotBatch.Decode(slot.Value).Entries);
        Assert.Contains(steps, entry => VersionStep.Decode(entry.Payload.Span) is { Kind: VersionStepKind.Take, Version: 3 });

        static DirectoryCommand New(string silo) => new("g", new DirectoryEntry(silo, Guid.Empty, 1), TimeSpan.FromSeconds(10));
    }
}
