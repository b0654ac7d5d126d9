using Actors.Protocol.Node;
using Actors.Protocol.Node.Admitting;

namespace Actors.Server.Hosting;

/// <summary>
/// Options of the registers of a cluster. All nodes must have the same <see cref="Nodes"/> and <see cref="Acceptors"/>, permanently. A
/// store remembers both from its first start on, and a silo does not start with other values. Nodes with different values do not answer
/// each other.
/// </summary>
public sealed class WriteOnceOptions
{
    /// <summary>The names of all nodes, including this node's <c>SiloOptions.SiloName</c>. Required.</summary>
    /// <remarks>Each name has 1 to 64 letters, digits, '-', '_' or '.'.</remarks>
    public IList<string> Nodes { get; } = [];

    /// <summary>Whether this silo is a node. A guest has no store, and its name is not in <see cref="Nodes"/>.</summary>
    internal bool Votes { get; set; } = true;

    /// <inheritdoc cref="WriteOnceNodeOptions.Acceptors"/>
    public int Acceptors { get; set; } = 3;

    /// <summary>
    /// How long a call tries before it ends with "unknown outcome", 100 ms to 25 s (Orleans gives up after 30) and at least
    /// <see cref="ProposerOptions.NoQuorumAfter"/>. Default: 10 s.
    /// </summary>
    /// <remarks>With the default, the wait for admission is extra, up to 25 s in all. Any other timeout includes that wait.</remarks>
    public TimeSpan OperationTimeout { get; set; } = DefaultTimeout;

    internal CallTime CallTime => new(OperationTimeout, IsDefault: OperationTimeout == DefaultTimeout);

    private static TimeSpan DefaultTimeout => TimeSpan.FromSeconds(10);

    /// <summary>How long a batch of messages to another node may take before it counts as lost, 10 ms to 10 s. Default: 1 s.</summary>
    public TimeSpan MessageTimeout { get; set; } = TimeSpan.FromSeconds(1);

    /// <summary>How long the start waits for a majority of the nodes to vote before it throws <see cref="NoQuorumException"/>, up to 1
    /// hour. Zero does not wait. Default: 1 minute.</summary>
    /// <remarks>The wait begins when the silo is a member of the cluster. Zero is for silos that are started one after the other.</remarks>
    public TimeSpan StartTimeout { get; set; } = TimeSpan.FromMinutes(1);

    /// <summary>How many bytes a second all lists, exports, counts and loads of reminders together read from this node's store, at least
    /// 65,536. A lower rate leaves more of the machine to other callers. Default: 32 MiB.</summary>
    public int ListBytesPerSecond { get; set; } = 32 * 1024 * 1024;

    /// <summary>The pause between two passes of the sweep, which removes cleared and overwritten grain state from all nodes, 100 ms to 1
    /// day. Default: 1 minute.</summary>
    /// <remarks>The sweep reads at an eighth of <see cref="ListBytesPerSecond"/>. After a pass over a large store it pauses ten times as
    /// long as the reading took, up to an hour.</remarks>
    public TimeSpan SweepInterval { get; set; } = TimeSpan.FromMinutes(1);

    /// <inheritdoc cref="WriteOnceNodeOptions.CompactWithin"/>
    public TimeSpan CompactWithin { get; set; } = TimeSpan.FromDays(1);

    /// <inheritdoc cref="WriteOnceNodeOptions.ScrubWithin"/>
    public TimeSpan ScrubWithin { get; set; } = TimeSpan.FromDays(7);

    /// <inheritdoc cref="WriteOnceNodeOptions.HoldActivations"/>
    public bool HoldActivations { get; set; } = true;

    /// <inheritdoc cref="WriteOnceNodeOptions.DeploymentTime"/>
    public TimeSpan DeploymentTime { get; set; } = TimeSpan.FromMinutes(15);

    /// <inheritdoc cref="WriteOnceNodeOptions.FormerServiceId"/>
    public string? FormerServiceId { get; set; }

    /// <inheritdoc cref="WriteOnceNodeOptions.DiskReserveBytes"/>
    public long? DiskReserveBytes { get; set; }

    /// <summary>The batching, timeouts and failure detection of the proposer.</summary>
    public ProposerOptions Proposer { get; } = new();
}
