using System.Collections.Immutable;

namespace Actors.Explorer.Worlds;

/// <summary>The rule that the nodes of a world follow. Pure: the same state and message give the same reaction.</summary>
public abstract class Algorithm
{
    /// <summary>The nodes.</summary>
    public abstract IReadOnlyList<Lane> Lanes { get; }

    /// <summary>How a node begins.</summary>
    public abstract Reaction Begin(int node);

    /// <summary>A message arrives at <paramref name="node"/>.</summary>
    public virtual Reaction Receive(ImmutableArray<LocalState> nodes, int node, Message message) => new(nodes[node], "does not care");

    /// <summary>Whether the arrival of a message would change nothing, now or ever.</summary>
    public virtual bool IsInert(ImmutableArray<LocalState> nodes, Message message) => false;

    /// <summary>The step that a node could take on its own now, as an order to it; null if there is none.</summary>
    public virtual string? Action(ImmutableArray<LocalState> nodes, int node) => null;

    /// <summary>The node does it.</summary>
    public virtual Reaction Act(ImmutableArray<LocalState> nodes, int node) =>
        throw new InvalidOperationException("This rule has no actions.");

    /// <summary>Whether faults strike this node.</summary>
    public virtual bool MayCrash(ImmutableArray<LocalState> nodes, int node) => Lanes[node].Kind == LaneKind.Voter;

    /// <summary>What is left of a node's memory after a crash.</summary>
    public virtual LocalState AfterCrash(LocalState state, int node) => state;

    /// <summary>Whether a run without a decision ends only because this world is small: in a larger one, another round could
    /// begin.</summary>
    public virtual bool IsOpenEnded => false;

    /// <summary>Names the verdict when a living caller can never learn the outcome.</summary>
    public virtual Verdict Hopeless(World world) =>
        new(VerdictKind.Blocked, "Blocked. Whatever happens next, at least one caller never gets an answer.");

    /// <summary>Names the verdict when all is open.</summary>
    public virtual Verdict Undecided(World world) => new(VerdictKind.Open, "No decision yet.");
}

/// <summary>What a node does when something happens to it.</summary>
/// <param name="State">What it remembers from now on.</param>
/// <param name="Note">What it did, as the end of a sentence that begins with its name.</param>
/// <param name="Sends">The messages it sends, in this order.</param>
/// <param name="Touched">Shared memory that it changed or looked at in the same instant.</param>
public readonly record struct Reaction(
    LocalState State,
    string Note,
    IReadOnlyList<(int To, Payload Payload)>? Sends = null,
    (int Node, LocalState State)? Touched = null
);
