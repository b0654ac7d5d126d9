namespace Actors.Explorer.Worlds;

/// <summary>A node of a world: a column of its diagram.</summary>
/// <param name="Name">What it is called in sentences.</param>
/// <param name="Short">What fits over a narrow column.</param>
/// <param name="Kind">Its part.</param>
/// <param name="Alike">Whether it can change places with every other node of its kind that says so.</param>
public sealed record Lane(string Name, string Short, LaneKind Kind, bool Alike = false);

/// <summary>What part a node plays.</summary>
public enum LaneKind
{
    /// <summary>It wants something decided, and learns what was.</summary>
    Caller,

    /// <summary>It helps to decide: a voter, a coordinator, an acceptor.</summary>
    Voter,

    /// <summary>Memory that others read and write.</summary>
    Memory,

    /// <summary>It takes no part in this world, so no outcome has to reach it.</summary>
    Bystander,
}
