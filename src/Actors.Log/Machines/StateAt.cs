namespace Actors.Log.Machines;

/// <summary>A state and its place in the log.</summary>
/// <param name="State">The state. Shared with the machine: never change it.</param>
/// <param name="Slot">The first slot of the log after those that the state reflects.</param>
public sealed record StateAt<TState>(TState State, long Slot)
{
    /// <summary>The version of the rules that the machine follows from there on.</summary>
    public int Version { get; init; } = 1;
}
