using System.Text.Json;
using System.Text.Json.Serialization;
using Actors.Protocol.Register;
using Actors.Protocol.Upgrades;

namespace Actors.Protocol.Node.Identity;

/// <summary>
/// The nodes that vote in an epoch, and their stores. Epoch 0 is the initial configuration. The acceptors of each epoch decide the next
/// configuration in <see cref="NodeKeys.Configuration"/>. A configuration is settled once every heir has inherited its registers; only then
/// may the next one be decided.
/// </summary>
/// <param name="Epoch">The number of the configuration: see <see cref="ClusterLayout.Epoch"/>.</param>
/// <param name="Generations">For each node that was replaced or added, the epoch in which its current stores began to vote. Any other node
/// votes with the stores of its first start.</param>
/// <param name="Format">See <see cref="ClusterLayout.Format"/>. An earlier release may have left one in which no node serves: see
/// <see cref="IsOutdated"/>.</param>
/// <param name="Members">The nodes; null while the cluster has its initial nodes.</param>
/// <param name="Before">The nodes of the previous epoch; null if they are unchanged.</param>
/// <param name="AwaitsZones">Whether a node with a zone has set up the cluster, which has not finished its first move to zones yet. That
/// move needs no command.</param>
/// <param name="SetUpWith">The latest format of the release that has set up the cluster; 0 before 0.6, and if a node of an earlier release
/// was seen then.</param>
/// <param name="Colocates">See <see cref="ClusterLayout.Colocates"/>. It begins only where it moves no slot: in a cluster without data, and
/// from an epoch in which all nodes are acceptors. Anywhere else, a slot could get three heirs at once.</param>
internal sealed record ClusterConfiguration(
    long Epoch,
    IReadOnlyDictionary<string, long> Generations,
    int Format = EarlierFormats.Unnamed,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ClusterMembers? Members = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ClusterMembers? Before = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool AwaitsZones = false,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] int SetUpWith = 0,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool Colocates = false
)
{
    private const string ContentType = "application/vnd.actors.configuration+json";

    /// <summary>The initial configuration of every cluster: epoch 0.</summary>
    public static ClusterConfiguration First { get; } = new(0, new SortedDictionary<string, long>(), FormatRange.Present.Min);

    /// <summary>Epoch 1, with the same stores. In it, a new cluster begins to vote on the application's registers: see
    /// <see cref="StartEngine"/>.</summary>
    public static ClusterConfiguration Serving { get; } = First.Next();

    /// <summary>The proposal of this configuration. It is equal for all proposers, so it does not matter which of them wins.</summary>
    [JsonIgnore]
    public Proposal Proposal =>
        IdentityProposal.Of(
            NodeKeys.Configuration(Epoch),
            new RegisterValue(JsonSerializer.SerializeToUtf8Bytes(this, NodeJson.Default.ClusterConfiguration), ContentType)
        );

    /// <summary>The nodes whose stores are new in this epoch.</summary>
    [JsonIgnore]
    public IEnumerable<string> Replaced => ReplacedSince(Epoch - 1);

    /// <summary>Whether an earlier release has left the cluster in a format in which no node serves. In such an epoch, the nodes only check
    /// their stores and finish their inheritance. Then they decide the configuration that is <see cref="Updated"/>.</summary>
    [JsonIgnore]
    public bool IsOutdated => Format < FormatRange.Present.Min;

    /// <summary>Whether all required members are present: JSON may contain null anywhere.</summary>
    [JsonIgnore]
    public bool IsWhole =>
        Epoch > 0
        && Generations is not null
        && Members is null or { Nodes: not null, Acceptors: not null }
        && Before is null or { Nodes: not null, Acceptors: not null };

    /// <exception cref="JsonException">The value is not a configuration.</exception>
    public static ClusterConfiguration Decode(RegisterValue value) =>
        JsonSerializer.Deserialize(value.Bytes.Span, NodeJson.Default.ClusterConfiguration) is { IsWhole: true } read
            ? read
            : throw new JsonException($"{value} is not a valid cluster configuration.");

    /// <summary>The next configuration, in which nodes that have lost their stores vote with new ones.</summary>
    /// <param name="nodes">One node, or several of one zone: the others must include a quorum of every register.</param>
    public ClusterConfiguration Replacing(params IEnumerable<string> nodes)
    {
        var generations = new SortedDictionary<string, long>(Generations.ToDictionary());
        foreach (var node in nodes)
            generations[node] = Epoch + 1;
        return Next() with { Generations = generations };
    }

    /// <summary>The next configuration, in which a node that has lost its stores votes with new ones at a new address.</summary>
    /// <param name="members">The present nodes.</param>
    /// <param name="node">The name of the replaced node.</param>
    /// <param name="address">The new <c>host:port</c> of the node's cluster transport.</param>
    /// <param name="others">Further nodes that are replaced, each at its present address.</param>
    public ClusterConfiguration Replacing(ClusterMembers members, string node, string address, params IEnumerable<string> others) =>
        Replacing(others.Prepend(node)) with
        {
            Members = members.Moving(node, address),
            Before = members,
        };

    /// <summary>The next configuration, in which a node has the same stores at a new address.</summary>
    public ClusterConfiguration Moving(ClusterMembers members, string node, string address) =>
        Next() with
        {
            Members = members.Moving(node, address),
            Before = members,
        };

    /// <summary>The nodes that are replaced in the same epoch as another one: heirs that were lost with its zone could never finish. The
    /// other zones have a quorum of every register.</summary>
    /// <param name="node">The node to replace.</param>
    /// <param name="lostHeirs">The heirs that have lost their stores before they had finished.</param>
    public string[] ReplacedWith(string node, IEnumerable<string> lostHeirs) =>
        [.. lostHeirs.Intersect(Members?.NodesInZoneOf(node) ?? []).Except(Replaced.Append(node))];

    /// <summary>The next configuration, with the same stores and a later format.</summary>
    public ClusterConfiguration In(int format) => Next() with { Format = format };

    /// <summary>The next configuration after one that <see cref="IsOutdated"/>. Acceptors that were about to leave do so: only the epoch
    /// right after their inheritance has the smaller quorums.</summary>
    public ClusterConfiguration Updated() =>
        (Members is { Remaining: { } remaining } narrowing ? With(narrowing, remaining) : Next()) with
        {
            Format = FormatRange.Present.Min,
        };

    /// <summary>The next configuration, which adds a node.</summary>
    /// <param name="members">The present nodes.</param>
    /// <param name="node">The name of the added node.</param>
    /// <param name="address">The <c>host:port</c> of its cluster transport.</param>
    /// <param name="zone">Its zone; null in a cluster without zones.</param>
    public ClusterConfiguration Adding(ClusterMembers members, string node, string address, string? zone = null) =>
        Replacing(node) with
        {
            Members = members.With(node, address).Labelling(node, zone),
            Before = members,
            Colocates = ColocatesAfter(members),
        };

    /// <summary>The next configuration, which removes a node.</summary>
    /// <param name="members">The present nodes.</param>
    /// <param name="node">The name of the removed node.</param>
    public ClusterConfiguration Removing(ClusterMembers members, string node) =>
        Next() with
        {
            Members = members.Without(node),
            Before = members,
        };

    /// <summary>The next configuration, which sets the number of acceptors, or takes the first of the two steps that reduce it.</summary>
    /// <param name="members">The present nodes.</param>
    /// <param name="acceptors">The new number of acceptors: 3 or 5.</param>
    public ClusterConfiguration With(ClusterMembers members, int acceptors) =>
        Next() with
        {
            Members = members.With(acceptors),
            Before = members,
            Colocates = ColocatesAfter(members),
        };

    /// <summary>The next configuration, which begins a move to other zones, and places all registers as before.</summary>
    /// <param name="members">The present nodes.</param>
    /// <param name="zones">The zone of every node.</param>
    public ClusterConfiguration Planning(ClusterMembers members, IReadOnlyDictionary<string, string> zones) =>
        Next() with
        {
            Members = members.Planning(zones),
        };

    /// <summary>The next configuration of a move to other zones: see <see cref="ClusterMembers.NextZone"/>.</summary>
    public ClusterConfiguration NextZone()
    {
        var next = Members!.NextZone();
        return Next() with { Members = next, Before = Members, AwaitsZones = AwaitsZones && next.PlannedZones is not null };
    }

    /// <summary>The heirs of this epoch: the nodes that inherit registers into any of their stores.</summary>
    /// <param name="first">See <see cref="LayoutOf(string, ClusterLayout)"/>.</param>
    public IReadOnlyList<string> HeirsOf(ClusterLayout first)
    {
        var successions = (Members?.Acceptors.Keys ?? [StoreIds.Clustering]).Select(store => SuccessionOf(store, first)).ToList();
        // The nodes may have added the registers after a move to zones was planned, and these may have heirs where the clustering has none.
        if (EarlierFormats.AssumesRegisters(Format) && Members?.Acceptors.ContainsKey(StoreIds.Registers) == false)
            successions.Add(SuccessionOf(StoreIds.Registers, AssumedLayout(first.Nodes)));
        return [.. LayoutOf(StoreIds.Clustering, first).Nodes.Where(node => successions.Any(kind => kind?.Inherits(node) == true))];
    }

    /// <summary>The registers that prove this configuration settled, so that the next one may be decided. Each heir has one, which is
    /// decided once the heir has inherited everything. For an heir with new stores, it is the register that binds them.</summary>
    /// <param name="heirs">See <see cref="HeirsOf"/>.</param>
    /// <param name="replaced">The nodes whose stores are about to be replaced. Their new stores inherit whatever the old ones still
    /// lack.</param>
    public IEnumerable<(string Heir, RegisterKey Key)> ProofsOf(IEnumerable<string> heirs, params IEnumerable<string> replaced) =>
        from heir in heirs
        let isNew = Replaced.Contains(heir)
        where isNew || !replaced.Contains(heir)
        select (heir, isNew ? NodeKeys.Stores(BoundNameOf(heir)) : NodeKeys.Inherited(Epoch, heir));

    /// <summary>The nodes that vote, and the acceptors of each register in a kind of store.</summary>
    /// <param name="store">The name of the store: see <see cref="StoreIds"/>.</param>
    /// <param name="first">The initial layout. If a later layout is passed, only its number of acceptors is used.</param>
    public ClusterLayout LayoutOf(string store, ClusterLayout first) => LayoutOf(store, first, Members, Epoch);

    /// <summary>How the registers of a store pass from the previous epoch to this one; null for epoch 0.</summary>
    /// <inheritdoc cref="LayoutOf(string, ClusterLayout)"/>
    public Succession? SuccessionOf(string store, ClusterLayout first) =>
        Epoch == 0 ? null : new(LayoutOf(store, first, Before ?? Members, Epoch - 1), LayoutOf(store, first), [.. Replaced]);

    /// <summary>The generation of a node's stores: the epoch in which they began to vote; 0 for the stores of its first start.</summary>
    public long GenerationOf(string node) => Generations.GetValueOrDefault(node);

    /// <summary>The nodes that were replaced after an epoch.</summary>
    public IEnumerable<string> ReplacedSince(long epoch) => from node in Generations where node.Value > epoch select node.Key;

    /// <summary>
    /// The name of a node's current stores in the keys of <see cref="NodeKeys"/>: the node's name, plus the generation once that is above
    /// 0. So new stores and replaced stores keep separate start records.
    /// </summary>
    public string BoundNameOf(string node) => BoundNameIn(node, GenerationOf(node));

    /// <summary>The name of a node's stores of any generation.</summary>
    public static string BoundNameIn(string node, long generation) => generation > 0 ? $"{node}@{generation}" : node;

    /// <summary>Stands for the initial layout of the application's registers, where only their heirs matter. If a configuration does not
    /// name their acceptors, it does not change them, and three have every heir that five have.</summary>
    public static ClusterLayout AssumedLayout(IReadOnlyList<string> nodes) => new(nodes, Math.Min(3, nodes.Count));

    private ClusterConfiguration Next() => this with { Epoch = Epoch + 1, Before = null };

    private bool ColocatesAfter(ClusterMembers members) =>
        Colocates || members.Acceptors.GetValueOrDefault(StoreIds.Registers) == members.Nodes.Count;

    private ClusterLayout LayoutOf(string store, ClusterLayout first, ClusterMembers? members, long epoch) =>
        new(
            members?.Nodes.Keys ?? first.Nodes,
            members?.Acceptors.GetValueOrDefault(store, first.Quorums.Acceptors) ?? first.Quorums.Acceptors,
            epoch,
            // Each batch names this format. So in an outdated epoch, no node of an earlier release counts the votes of this one.
            Math.Max(Format, FormatRange.Present.Min),
            members?.Remaining,
            members?.Zones,
            Colocates && store != StoreIds.Clustering
        );
}
