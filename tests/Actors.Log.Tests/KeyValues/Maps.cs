using Actors.Log.KeyValues;
using Actors.Log.Machines;

namespace Actors.Log.Tests;

/// <summary>Maps for tests.</summary>
internal static class Maps
{
    /// <summary>Snapshots come often.</summary>
    public static StateMachineOptions Options { get; } = new() { SnapshotDistance = 16 };

    /// <summary>Writes by the first version of the rules, as 0.9 does into a new log.</summary>
    public static ReplicatedStateMachine<KeyValueState, KeyValueCommand, KeyValueResult> Earlier(IRegisters registers) =>
        new(registers, "kv", KeyValueState.Empty, static (state, command) => state.Apply(command), Options);

    /// <summary>The changes of a watch up to one that ends it.</summary>
    public static async Task<List<KeyValueChange>> UntilAsync(this IAsyncEnumerable<KeyValueChange> watch, Predicate<KeyValueChange> isLast)
    {
        var seen = new List<KeyValueChange>();
        await foreach (var change in watch)
        {
            seen.Add(change);
            if (isLast(change))
                break;
        }
        return seen;
    }

    /// <summary>A change in a word.</summary>
    public static string Text(this KeyValueChange change) =>
        $"{change.Kind} {change.Key}={change.Item?.Value[0]} v{change.Version}{(change.HasMore ? "+" : "")}";
}
