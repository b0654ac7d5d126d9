using Actors.Log.Machines;
using Actors.Server.Reminders;
using Actors.Server.Upgrades;

namespace Actors.Server.Tests;

/// <summary>Writes the state machine of the reminders, as releases up to 0.9 do before format 16.</summary>
internal sealed class EarlierTable(IRegisters registers) : IAsyncDisposable
{
    private readonly ReplicatedStateMachine<ReminderState, ReminderCommand, ReminderResult> _machine = new(
        registers,
        "reminders/default",
        ReminderState.Empty,
        ReminderMachine.Rules((state, command) => state.Apply(command)),
        new() { SnapshotDistance = 16, ObjectionTime = TimeSpan.FromMilliseconds(1) }
    )
    {
        OwnRules = [ReminderMachine.Rules((state, command) => state.ApplyWithTicks(command))],
    };

    /// <summary>A machine with reminders of two types, one of which has a slash. Every second reminder has not ticked.</summary>
    public static async Task<List<ReminderRow>> FillAsync(IRegisters registers, int count)
    {
        await using var table = new EarlierTable(registers);
        await table._machine.RequireRulesAsync(2, default);
        var rows = new List<ReminderRow>();
        foreach (var some in Enumerable.Range(0, count).Chunk(500))
            rows.AddRange((await Task.WhenAll(some.Select(SetAsync))).OfType<ReminderRow>());
        return rows;

        Task<ReminderRow?> SetAsync(int i) =>
            table.SetAsync(GrainId.Create(i % 3 == 0 ? "Sales/Quote" : "test", $"customer-{i}-"), isNew: i % 2 == 0);
    }

    /// <summary>Null if the machine is frozen.</summary>
    public async Task<ReminderRow?> SetAsync(GrainId grain, bool isNew = false)
    {
        var (start, period) = (MemoryTable.Start, TimeSpan.FromMinutes(1));
        var result = await _machine.ExecuteAsync(new($"{grain}", grain.GetUniformHashCode(), "r", new(start, period)) { IsNew = isNew });
        return result.IsFrozen ? null : new(grain, "r", new(start, period), result.Version, isNew);
    }

    public ValueTask DisposeAsync() => _machine.DisposeAsync();
}
