using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Identity;

/// <summary>What a starting node must do next.</summary>
internal abstract record StartStep
{
    private StartStep() { }

    /// <summary>Ask the other nodes, repeatedly if necessary, and pass the answers to <see cref="StartEngine.OnAnswers"/>.</summary>
    public sealed record Ask : StartStep;

    /// <summary>Write this decision to the node's own store, in order with the votes that follow, then call
    /// <see cref="StartEngine.OnRemembered"/>. If the record is lost, the node is only more careful at its next start.</summary>
    public sealed record Remember(RegisterKey Key, Proposal Value) : StartStep;

    /// <summary>
    /// Write this record to the node's own store, durably but not as a vote (see <see cref="IRegisterStore.Note"/>), then call
    /// <see cref="StartEngine.OnRemembered"/>.
    /// </summary>
    public sealed record Note(RegisterKey Key, Proposal Value) : StartStep;

    /// <summary>Get this register decided, however long it takes, and pass the winner to <see cref="StartEngine.OnDecided"/>.</summary>
    public sealed record Decide(RegisterKey Key, Proposal Proposal) : StartStep;

    /// <summary>Read these registers from a quorum, however long it takes, and pass the winners to
    /// <see cref="StartEngine.OnRead"/>.</summary>
    public sealed record Read(IReadOnlyList<RegisterKey> Keys) : StartStep;

    /// <summary>Move all stores of the node to this configuration, then call <see cref="StartEngine.OnMoved"/>.</summary>
    public sealed record Move(ClusterConfiguration Next) : StartStep;

    /// <summary>The start is complete: the node votes.</summary>
    public sealed record Votes : StartStep;

    /// <summary>The node runs, but never votes: report the reason, then call <see cref="StartEngine.OnRefused"/>.</summary>
    public sealed record Refuses(string Reason) : StartStep;

    /// <summary>The start of a node that never votes is complete.</summary>
    public sealed record Proposes : StartStep;

    /// <summary>The start has failed: the node must not run beside the others, which have another configuration or an earlier
    /// build.</summary>
    public sealed record Stops(string Reason) : StartStep;
}
