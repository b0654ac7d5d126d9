using System.Text.Json.Serialization;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Identity;

/// <summary>The nodes and the number of acceptors of a cluster that has changed either.</summary>
/// <param name="Nodes">The nodes by name, each with the <c>host:port</c> of its cluster transport. An address in a node's own settings
/// takes precedence.</param>
/// <param name="Acceptors">The number of acceptors of the registers in each kind of store: see <see cref="StoreIds"/>.</param>
/// <param name="Remaining">The number of acceptors in the next epoch, if it is smaller: see <see cref="QuorumSystem.Narrowing"/>. Null
/// otherwise.</param>
/// <param name="FirstAcceptors">The initial number of acceptors of the application's registers, if it was ever changed. It is part of the
/// fingerprint that clients use.</param>
/// <param name="Former">The former addresses, as <c>name=host:port</c>, of nodes that were replaced at a new address. A node whose settings
/// still name a former address must not use it. Null if there are none.</param>
internal sealed record ClusterMembers(
    IReadOnlyDictionary<string, string> Nodes,
    IReadOnlyDictionary<string, int> Acceptors,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? Remaining = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? FirstAcceptors = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyList<string>? Former = null
)
{
    /// <summary>A copy with one more node.</summary>
    public ClusterMembers With(string node, string address) =>
        this with
        {
            Nodes = new SortedDictionary<string, string>(Nodes.ToDictionary(), StringComparer.Ordinal) { [node] = address },
        };

    /// <summary>A copy in which a node has a new address.</summary>
    public ClusterMembers Moving(string node, string address) =>
        With(node, address) with
        {
            Former = [.. (Former ?? []).Append($"{node}={Nodes[node]}").Where(former => former != $"{node}={address}").Distinct()],
        };

    /// <summary>Whether an address is a former address of a node.</summary>
    public bool HasLeft(string node, string address) => Former?.Contains($"{node}={address}") == true;

    /// <summary>A copy without a node.</summary>
    public ClusterMembers Without(string node) =>
        this with
        {
            Nodes = new SortedDictionary<string, string>(Nodes.Where(other => other.Key != node).ToDictionary(), StringComparer.Ordinal),
        };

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

    /// <summary>An error message if there are fewer nodes than acceptors; otherwise null.</summary>
    public string? Problem() =>
        Acceptors.Values.Max() is var most && most > Nodes.Count
            ? $"{most} nodes keep each register, and {Nodes.Count} would be left: {string.Join(", ", Nodes.Keys)}."
            : null;
}
