using System.Collections.ObjectModel;
using System.Text.Json.Serialization;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Identity;

/// <summary>The nodes, their zones and the number of acceptors of a cluster that has changed any of them.</summary>
/// <param name="Nodes">The nodes by name, each with the <c>host:port</c> of its cluster transport. An address in a node's own settings
/// takes precedence.</param>
/// <param name="Acceptors">The number of acceptors of the registers in each kind of store: see <see cref="StoreIds"/>.</param>
/// <param name="Remaining">The number of acceptors in the next epoch, if it is smaller: see <see cref="QuorumSystem.Narrowing"/>. Null
/// otherwise.</param>
/// <param name="FirstAcceptors">The initial number of acceptors of the application's registers, if it was ever changed. It is part of the
/// fingerprint that clients use.</param>
/// <param name="Former">The former addresses, as <c>name=host:port</c>, of nodes that were removed, or replaced at a new address. A node
/// whose settings still name a former address must not use it. Null if there are none.</param>
/// <param name="Zones">See <see cref="ClusterLayout.Zones"/>. Null in a cluster without zones.</param>
/// <param name="PlannedZones">The zones of all nodes at the end of the move that is under way; null if none is.</param>
internal sealed record ClusterMembers(
    IReadOnlyDictionary<string, string> Nodes,
    IReadOnlyDictionary<string, int> Acceptors,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? Remaining = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? FirstAcceptors = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyList<string>? Former = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyDictionary<string, string>? Zones = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyDictionary<string, string>? PlannedZones = null
)
{
    /// <summary>The zones after a move that is under way, or else the present ones.</summary>
    [JsonIgnore]
    public IReadOnlyDictionary<string, string> FinalZones => PlannedZones ?? Zones ?? None;

    /// <summary>A copy with one more node.</summary>
    public ClusterMembers With(string node, string address) =>
        this with
        {
            Nodes = Sorted(Nodes, node, address),
            Former = Former?.Except([$"{node}={address}"]).ToList(),
        };

    /// <summary>A copy that also names the acceptors of stores that were added after the last change.</summary>
    public ClusterMembers Including(IReadOnlyDictionary<string, int> acceptors) =>
        this with
        {
            Acceptors = new SortedDictionary<string, int>(
                Acceptors.UnionBy(acceptors, store => store.Key).ToDictionary(),
                StringComparer.Ordinal
            ),
        };

    /// <summary>A copy in which a node has another zone, or none.</summary>
    public ClusterMembers Labelling(string node, string? zone) =>
        this with
        {
            Zones = Sorted(Zones ?? None, node, zone) is { Count: > 0 } zones ? zones : null,
        };

    /// <summary>A copy that is about to move to other zones.</summary>
    public ClusterMembers Planning(IReadOnlyDictionary<string, string> zones) =>
        this with
        {
            PlannedZones = new SortedDictionary<string, string>(zones.ToDictionary(), StringComparer.Ordinal),
        };

    /// <summary>
    /// A copy that is one step nearer to <see cref="PlannedZones"/>. Only one node changes its group, so a register has at most one heir.
    /// If every new label would leave too little room for the acceptors, as in a swap of zones, a node first loses its old one.
    /// </summary>
    public ClusterMembers NextZone()
    {
        var planned = PlannedZones ?? throw new InvalidOperationException("No move to other zones is under way.");
        string[] nodes = [.. Nodes.Keys.Order(StringComparer.Ordinal)];
        if (ZoneRules.GroupsOf(nodes, Zones ?? None).SequenceEqual(ZoneRules.GroupsOf(nodes, planned)))
            return this with { Zones = planned, PlannedZones = null };
        var pending = nodes.Where(node => ZoneOf(node) != planned[node]).ToList();
        var next = pending.Select(node => Labelling(node, planned[node])).FirstOrDefault(members => members.Problem() is null)
            ?? Labelling(pending.First(node => ZoneOf(node) is not null), null);
        return next.HasZones(planned) ? next with { PlannedZones = null } : next;
    }

    /// <summary>The decided zone of a node; null if it has none.</summary>
    public string? ZoneOf(string node) => Zones?.GetValueOrDefault(node);

    /// <summary>The nodes in the decided zone of a node, that node included.</summary>
    public string[] NodesInZoneOf(string node) => ZoneOf(node) is { } zone ? [.. Nodes.Keys.Where(other => ZoneOf(other) == zone)] : [node];

    /// <summary>The nodes that keep a node from being removed. With three zones, only those of its own zone can take over its
    /// registers.</summary>
    /// <param name="node">The node to remove.</param>
    /// <param name="silent">The nodes that do not vote.</param>
    public List<string> SilentHeirsOf(string node, IEnumerable<string> silent) => [.. silent.Intersect(NodesInZoneOf(node)).Except([node])];

    /// <summary>Whether every node is in the given zone.</summary>
    public bool HasZones(IReadOnlyDictionary<string, string> zones) =>
        Nodes.Keys.All(node => ZoneOf(node) == zones.GetValueOrDefault(node));

    /// <summary>A copy in which a node has a new address.</summary>
    public ClusterMembers Moving(string node, string address) => Leaving(node).With(node, address);

    /// <summary>Whether an address is a former address of a node.</summary>
    public bool HasLeft(string node, string address) => Former?.Contains($"{node}={address}") == true;

    /// <summary>A copy without a node. Its name may come back at another address.</summary>
    public ClusterMembers Without(string node) => Leaving(node).Labelling(node, null) with { Nodes = Sorted(Nodes, node, null) };

    /// <summary>A copy with a new number of acceptors. Reducing the number takes two steps: first all acceptors of a register inherit, then
    /// some of them leave.</summary>
    public ClusterMembers With(int acceptors) =>
        Remaining is null && Acceptors.Values.Any(present => present > acceptors)
            ? this with
            {
                Remaining = acceptors,
            }
            : this with
            {
                Acceptors = new SortedDictionary<string, int>(Acceptors.ToDictionary(store => store.Key, _ => acceptors)),
                Remaining = null,
                FirstAcceptors = FirstAcceptors ?? (Acceptors.TryGetValue(StoreIds.Registers, out var first) ? first : null),
            };

    /// <summary>An error message if the nodes or their zones are too few for the acceptors; otherwise null.</summary>
    public string? Problem()
    {
        var (most, fewest) = (Acceptors.Values.Max(), Acceptors.Values.Min());
        if (most > Nodes.Count)
            return $"{most} nodes keep each register, and {Nodes.Count} would be left: {string.Join(", ", Nodes.Keys)}.";
        if (ZoneRules.Refusal(Nodes.Keys, Zones ?? None, fewest) is { } few)
            return $"{few} Spread the nodes evenly over at least three zones.";
        var whose = Acceptors.GetValueOrDefault(StoreIds.Clustering) == most ? "The membership has" : "The registers have";
        return ZoneRules.Refusal(Nodes.Keys, Zones ?? None, most) is { } refusal
            ? $"{whose} {most} acceptors. {refusal} Spread the nodes evenly over the zones."
            : null;
    }

    /// <summary>Why the cluster cannot move to other zones; null if it can.</summary>
    public string? ProblemOf(IReadOnlyDictionary<string, string> zones) =>
        Nodes.Keys.Except(zones.Keys).ToList() is { Count: > 0 } missing
            ? $"Every node needs a zone, and there is none for {string.Join(", ", missing)}."
            : (this with { Zones = zones }).Problem();

    private ClusterMembers Leaving(string node) => this with { Former = [.. (Former ?? []).Union([$"{node}={Nodes[node]}"])] };

    private static ReadOnlyDictionary<string, string> None => ReadOnlyDictionary<string, string>.Empty;

    /// <summary>A copy in which a node has a value, or none. Its order is fixed, so that all nodes propose the same bytes.</summary>
    private static SortedDictionary<string, string> Sorted(IReadOnlyDictionary<string, string> values, string node, string? value)
    {
        var copy = new SortedDictionary<string, string>(values.ToDictionary(), StringComparer.Ordinal);
        copy.Remove(node);
        if (value is not null)
            copy[node] = value;
        return copy;
    }
}
