using System.Reflection;
using System.Text.Json.Serialization;
using Actors.Operations;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Upgrades;

namespace Actors.Server.Transport;

/// <summary>How a node says it is.</summary>
/// <param name="Node">Its name.</param>
/// <param name="Cluster">What it was configured with.</param>
/// <param name="StoreId">The id of its store.</param>
/// <param name="Incarnation">How often it has started.</param>
/// <param name="NotVotingReason">Why it does not vote; null if it does.</param>
/// <param name="IsBound">Whether its stores are bound, so that the cluster exists.</param>
/// <param name="IsLeaving">Whether its silo is stopping and still needs the others to say goodbye.</param>
/// <param name="IsRecording">Whether it is stopping and still needs the others to record what it knows of stores.</param>
/// <param name="KnowsOpen">Whether it knows that another process was to vote under the number that it was asked about.</param>
/// <param name="MembershipVersion">The latest membership version that it knows.</param>
/// <param name="Binding">The stores that it knows to be bound to the node that asks; null if it does not know.</param>
/// <param name="Opened">The start under which it votes; null while it does not.</param>
/// <param name="Stop">What the node that asks recorded of all stores when it stopped, by their names; null if that is not known.</param>
/// <param name="IsFresh">Whether its stores have never voted.</param>
/// <param name="Inherits">How far it has come with what it inherits; null if it does not.</param>
/// <param name="Configuration">The configuration that its stores are in; null for the first.</param>
/// <param name="Formats">The formats that it reads; null from builds that know no epochs.</param>
/// <param name="HasInherited">Whether it has all registers that it must have in its configuration.</param>
/// <param name="Details">What only operators want to know; null if another node asks about itself.</param>
/// <param name="IsPaused">Whether its stores vote, and <paramref name="NotVotingReason"/> only tells why its silo waits.</param>
/// <param name="Zone">The zone in its settings; null if they name none. Only the decided zone places registers.</param>
/// <param name="Stores">The names of its stores; null only if it <see cref="IsTooOld"/>.</param>
/// <param name="IsEmpty">Whether it is in epoch 0, and has a store for the application that has never voted.</param>
internal sealed record NodeDescription(
    string Node,
    ClusterIdentity Cluster,
    Guid StoreId,
    long Incarnation,
    [property: JsonPropertyName("refusesBecause")] string? NotVotingReason,
    bool IsBound,
    bool IsLeaving,
    bool IsRecording,
    bool KnowsOpen,
    int MembershipVersion,
    IReadOnlyDictionary<string, Guid>? Binding,
    StartRecord? Opened,
    IReadOnlyDictionary<string, IReadOnlyList<StoreMark>>? Stop,
    bool IsFresh = false,
    InheritanceProgress? Inherits = null,
    ClusterConfiguration? Configuration = null,
    FormatRange? Formats = null,
    bool HasInherited = true,
    NodeDetails? Details = null,
    bool IsPaused = false,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Zone = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyList<string>? Stores = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool IsEmpty = false
)
{
    /// <summary>Whether the node runs an earlier release in a format in which this release does not serve. It takes no batch of this
    /// release, and this release none of its batches.</summary>
    [JsonIgnore]
    public bool IsTooOld =>
        Formats is null || Formats.Max < FormatRange.Present.Min || (!Updates && Configuration is { Epoch: > 0, IsOutdated: true });

    /// <summary>Whether the node's release takes an outdated cluster to a format in which it serves.</summary>
    [JsonIgnore]
    public bool Updates => Formats?.Min >= FormatRange.Present.Min;

    /// <summary>Whether all is there that must be: JSON may have null anywhere. What nodes of earlier versions do not tell may be
    /// missing.</summary>
    [JsonIgnore]
    public bool IsWhole =>
        Cluster is { ClusterId: not null, Nodes: { } nodes }
        && nodes.All(node => node is not null)
        && (Details?.Clients is not { } clients || clients.Earlier?.All(client => client?.Name is not null) == true)
        && Details?.Probes?.IsWhole != false
        && Stop?.Values.Contains(null!) != true
        && Details?.Jobs?.Contains(null) != true
        && Configuration is null or { Epoch: 0 } or { IsWhole: true };

    /// <summary>The zones in the settings of nodes, by the names of those that name one.</summary>
    public static Dictionary<string, string> ZonesOf(IEnumerable<NodeDescription> nodes) =>
        nodes.Where(node => node.Zone is not null).DistinctBy(node => node.Node).ToDictionary(node => node.Node, node => node.Zone!);

    public NodeIntroduction ToAnswer() =>
        new(
            Configuration?.BoundNameOf(Node) ?? Node,
            Cluster,
            IsBound,
            KnowsOpen,
            Binding is null ? null : new StoreIds(Binding),
            Opened,
            Stop is null ? null : new StopRecord(Stop)
        );

    /// <param name="own">The cluster of the node that asks; null if it has none yet.</param>
    public MembershipNodeStatus ToStatus(ClusterIdentity? own) =>
        new(
            Node,
            Answers: true,
            own?.DifferenceTo(Cluster) is { } difference
                    ? $"The node {(own.ClusterId == Cluster.ClusterId ? "began with other nodes" : "is in another cluster")}: {difference}."
                : IsTooOld ? FormatRange.TooOld(Node)
                : NotVotingReason,
            Incarnation,
            StoreId,
            MembershipVersion,
            Configuration?.Epoch ?? 0,
            Inherits,
            Configuration?.Format ?? EarlierFormats.Unnamed,
            Formats,
            HasInherited,
            Details: Details,
            Zone: Zone,
            Configuration: Configuration,
            Stores: Stores,
            IsFresh: IsFresh
        );
}

/// <param name="VerifiedAt">When the node's last complete scrub began; null if there was none.</param>
/// <param name="ClaimsTurn">Whether the node scrubs, or is about to.</param>
internal sealed record ScrubReport(DateTimeOffset? VerifiedAt = null, bool ClaimsTurn = false);

/// <summary>The <see cref="NodeView"/> of a node, for the cluster transport.</summary>
internal sealed record AcceptorsReport(string? Problem, long? Incarnation, Guid? StoreId, string? DiskAlmostFull);

/// <summary>What operators see of a node that runs.</summary>
/// <param name="Version">The version of this library.</param>
/// <param name="VotesSince">Since when it votes; null if it does not.</param>
/// <param name="Decided">The registers of the application whose decision it has learned since its start.</param>
/// <param name="StoreBytes">The size of the store of these registers; null if that is not known.</param>
/// <param name="FreeBytes">How much more its disk can take; null if that is not known.</param>
/// <param name="Earlier">The nodes and guests that do not read its latest format.</param>
/// <param name="RefusesSince">Since when it does not vote; null if it does.</param>
/// <param name="EpochSince">Since when its process is in the present epoch.</param>
/// <param name="MembershipAcceptors">How many nodes keep each version of the membership; null if that is not known.</param>
/// <param name="Clients">Null if no later format is to come, and from a node without registers.</param>
/// <param name="Backup">Null if the node cannot read its record.</param>
/// <param name="LacksBackup">Whether it has data, and knows of no backup.</param>
internal sealed record NodeDetails(
    string? Version,
    DateTimeOffset? VotesSince,
    long? Decided,
    long? StoreBytes,
    long? FreeBytes,
    IReadOnlyList<string>? Earlier = null,
    DateTimeOffset? RefusesSince = null,
    DateTimeOffset? EpochSince = null,
    int? MembershipAcceptors = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ClientReport? Clients = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] BackupRecord? Backup = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool LacksBackup = false
)
{
    /// <summary>When the next format stops waiting for a stopped application; null if it does not wait.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? AwaitsApplicationUntil { get; init; }

    /// <summary>Null until the node's host has started.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ScrubReport? Scrub { get; init; }

    /// <summary>Null until the node's host has started.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ProbeReport? Probes { get; init; }

    /// <summary>Null until the node's registers run, and from 0.9.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public AcceptorsReport? Acceptors { get; init; }

    /// <summary>Whether the store of the application's registers can purge; null without an open one, and from 0.9.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? CanPurge { get; init; }

    /// <summary>The version of this process.</summary>
    public static string? ThisVersion { get; } =
        typeof(NodeDetails).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()?.InformationalVersion;

    /// <summary>The nodes that this node knows to be out of sync; null if the node takes no part in repairs.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyDictionary<string, NodeSync>? Behind { get; init; }

    /// <inheritdoc cref="NodeStatus.BackgroundJobs"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<BackgroundJobStatus>? Jobs { get; init; }

    /// <summary>What the disk with a directory can still take; null if the system does not tell.</summary>
    public static long? FreeAt(string directory)
    {
        try
        {
            return new DriveInfo(Path.GetFullPath(directory)).AvailableFreeSpace;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return null;
        }
    }
}
