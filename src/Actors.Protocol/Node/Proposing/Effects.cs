using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Proposing;

/// <summary>What the engine wants done, in any order.</summary>
internal sealed class Effects
{
    /// <summary>Batches to send, each to its node. Bring back the replies or the failure.</summary>
    public List<Batch> Batches { get; } = [];

    /// <summary>Callers to tell, each with its outcome.</summary>
    public List<(Caller Caller, Outcome Outcome)> Completions { get; } = [];

    /// <summary>Callers whose operation has no outcome, each with the reason.</summary>
    public List<(Caller Caller, InvariantException Exception)> Failures { get; } = [];

    /// <summary>Nodes that have become suspected or trusted, for the log.</summary>
    public List<Suspicion> Suspicions { get; } = [];
}

/// <summary>A node has become suspected, or is trusted again.</summary>
/// <param name="Suspected">True if the node is skipped from now on, false if it has answered again.</param>
internal readonly record struct Suspicion(string Node, bool Suspected);
