using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Proposing;
using Actors.Runtime.Tracing;

namespace Actors.Runtime;

/// <summary>What a <see cref="PaxosNode"/> is made of.</summary>
/// <param name="Node">Its name, one of the layout's.</param>
/// <param name="Layout">The nodes and the acceptors of each register: the same on every node, in an epoch.</param>
/// <param name="Transport">The way to the other nodes.</param>
/// <param name="Proposer">How it proposes.</param>
/// <param name="OperationTimeout">How long a call tries before it ends with "unknown outcome".</param>
/// <param name="MessageTimeout">How long a small batch may take before it counts as lost; a large one has <see cref="Batch.Travel"/>
/// besides.</param>
/// <param name="Time">The clock.</param>
/// <param name="Measured">Whether it counts what it does, for <see cref="Metrics.WriteOnceMeter"/>.</param>
/// <param name="Succession">What changes with the epoch of the layout; null if nothing does.</param>
/// <param name="Observer">Sees its calls and messages; null for none.</param>
/// <param name="WhyFull">Tells why its disk takes no more votes, or null if it does. Reads and trims go on meanwhile.</param>
/// <param name="OtherDamage">Tells of damage to another store of its node, or null if there is none.</param>
/// <param name="IsRepaired">Whether a repair brings it the decisions that it has missed. Only then may it refuse a trim that would take its
/// last version of a state.</param>
internal sealed record PaxosNodeSettings(
    string Node,
    ClusterLayout Layout,
    IAcceptorTransport Transport,
    ProposerOptions Proposer,
    TimeSpan OperationTimeout,
    TimeSpan MessageTimeout,
    TimeProvider Time,
    bool Measured = false,
    Succession? Succession = null,
    INodeObserver? Observer = null,
    Func<string?>? WhyFull = null,
    Func<string?>? OtherDamage = null,
    bool IsRepaired = true
);
