using Actors.Protocol.Register;

namespace Actors;

/// <summary>Shows the state of a cluster, for tools and tests. Changes nothing.</summary>
public interface IClusterInspector
{
    /// <summary>Asks each acceptor of a register what it holds.</summary>
    /// <returns>One view for each acceptor of the register, in the order of the nodes.</returns>
    Task<IReadOnlyList<AcceptorView>> GetAcceptorsAsync(RegisterKey key, CancellationToken cancellationToken = default);

    /// <summary>Asks each node of the cluster for its state.</summary>
    /// <returns>One view for each node, in the order of the configuration.</returns>
    Task<IReadOnlyList<NodeView>> GetNodesAsync(CancellationToken cancellationToken = default);
}

/// <summary>What one acceptor of a register holds.</summary>
/// <param name="Node">Its node.</param>
/// <param name="State">What it holds; null if it did not answer.</param>
[GenerateSerializer, Immutable, Alias("actors.acceptor-view")]
public sealed record AcceptorView([property: Id(0)] string Node, [property: Id(1)] AcceptorState? State)
{
    /// <summary>Why the acceptor did not answer; null if it did. Equality ignores the reason.</summary>
    [Id(2)]
    internal string? Reason { get; init; }

    /// <inheritdoc/>
    public bool Equals(AcceptorView? other) => other is not null && Node == other.Node && State == other.State;

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Node, State);
}

/// <summary>The state of one node of the cluster.</summary>
/// <param name="Node">Its name.</param>
/// <param name="Answers">Whether it answered just now.</param>
/// <param name="Problem">Why it does not vote or did not answer; null if it votes.</param>
/// <param name="Incarnation">How often it has started; null if it did not answer.</param>
/// <param name="StoreId">The id of its store; null if it did not answer.</param>
[GenerateSerializer, Immutable, Alias("actors.node-view")]
public sealed record NodeView(
    [property: Id(0)] string Node,
    [property: Id(1)] bool Answers,
    [property: Id(2)] string? Problem,
    [property: Id(3)] long? Incarnation,
    [property: Id(4)] Guid? StoreId
)
{
    /// <summary>A sentence if the node's disk has less room than its reserve; otherwise null.</summary>
    [Id(5)]
    internal string? DiskAlmostFull { get; init; }
}
