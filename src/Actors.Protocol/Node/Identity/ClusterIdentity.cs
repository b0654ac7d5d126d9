using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Identity;

/// <summary>The settings on which all nodes of a cluster must agree permanently. With different node lists, proposers could form quorums
/// that do not intersect. With different record formats, nodes would look for one record in different registers.</summary>
/// <param name="ClusterId">The cluster's id.</param>
/// <param name="Nodes">The names of all nodes in ordinal order.</param>
/// <param name="Acceptors">The number of acceptors of each register.</param>
/// <param name="Format">Selects the registers for the cluster's own records. Records that name no format have format 1, in which the
/// versions of the membership table are not slots of a log.</param>
internal sealed record ClusterIdentity(string ClusterId, IReadOnlyList<string> Nodes, int Acceptors, int Format = 1)
{
    /// <summary>The format that this software uses.</summary>
    public const int PresentFormat = 2;

    private const string ContentType = "application/vnd.actors.cluster+json";

    /// <summary>A hash of the identity. Every message carries it.</summary>
    [JsonIgnore]
    public string Fingerprint { get; } = Hash(ClusterId, Nodes, Acceptors, Format);

    /// <summary>The identity of a cluster with these nodes and acceptors, in the present format.</summary>
    public static ClusterIdentity Of(string clusterId, ClusterLayout layout) =>
        new(clusterId, layout.Nodes, layout.Quorums.Acceptors, PresentFormat);

    /// <summary>
    /// The identity of a new cluster. Its own registers have as many acceptors as its nodes allow, 1, 3 or 5: with more acceptors, more
    /// nodes may be down while others join and leave. The number of acceptors of an application's registers is independent of this.
    /// </summary>
    /// <exception cref="ArgumentException">A name is invalid or appears twice, or there are two nodes, or none.</exception>
    public static ClusterIdentity New(string clusterId, IEnumerable<string> nodes)
    {
        var names = nodes.ToList();
        return Of(clusterId, new ClusterLayout(names, MostAcceptors(names.Count)));
    }

    /// <summary>The nodes and the acceptors of the cluster's own registers.</summary>
    /// <param name="epoch">See <see cref="ClusterLayout.Epoch"/>.</param>
    /// <param name="format">See <see cref="ClusterLayout.Format"/>.</param>
    public ClusterLayout ToLayout(long epoch = 0, int format = FormatRange.V16) => new(Nodes, Acceptors, epoch, format);

    /// <summary>Whether the cluster has enough nodes for more acceptors than it was set up with.</summary>
    [JsonIgnore]
    public bool HasFewAcceptors => Acceptors < MostAcceptors(Nodes.Count);

    /// <summary>
    /// The identity of a node with an unused store, after other nodes have reported theirs. If the cluster exists, the node takes
    /// over the acceptors that the cluster was set up with. All unused nodes report the same identity, so a different report
    /// comes from an existing cluster.
    /// </summary>
    /// <param name="answers">The reports of other nodes.</param>
    /// <returns>Null if too few nodes have answered to know.</returns>
    public ClusterIdentity? Joined(IReadOnlyList<NodeIntroduction> answers)
    {
        if (answers.FirstOrDefault(answer => DiffersInAcceptors(answer.Cluster)) is { } earlier)
            return earlier.Cluster;
        // A node of another cluster has answered. The start of this node will report the conflict.
        if (answers.Any(answer => answer.Cluster.Fingerprint != Fingerprint))
            return this;
        return answers.DistinctBy(answer => answer.Node).Count() + 1 >= Nodes.Count / 2 + 1 ? this : null;
    }

    /// <summary>The value of the cluster's register.</summary>
    public RegisterValue Encode() => new(JsonSerializer.SerializeToUtf8Bytes(this, NodeJson.Default.ClusterIdentity), ContentType);

    /// <exception cref="JsonException">The value is not a cluster identity.</exception>
    public static ClusterIdentity Decode(RegisterValue value)
    {
        try
        {
            return JsonSerializer.Deserialize(value.Bytes.Span, NodeJson.Default.ClusterIdentity)
                ?? throw new JsonException($"{value} is not a valid cluster identity.");
        }
        catch (ArgumentException exception)
        {
            // A member is missing, so there is no fingerprint.
            throw new JsonException($"{value} is not a valid cluster identity.", exception);
        }
    }

    /// <summary>Why a node with this identity must not run beside a node with the other identity; null if both are equal.</summary>
    /// <param name="bound">The other identity, encoded.</param>
    /// <param name="where">The owner of the other identity, for the message.</param>
    public string? Conflict(RegisterValue bound, string where) => Conflict(Decode(bound), where);

    /// <inheritdoc cref="Conflict(RegisterValue, string)"/>
    public string? Conflict(ClusterIdentity other, string where) =>
        DifferenceTo(other) is not { } difference ? null
        : Format != other.Format
            ? $"This node keeps the cluster's records in another way than {where}: "
                + $"{difference}. Use the version that wrote them. Or stop all nodes, delete the "
                + "clustering directory of every one of them, and start them all with this "
                + "version and the same nodes and acceptors: other stores stay as they are."
        : other.Nodes.Count == 1 && Nodes.Count > 1
            ? $"This node is configured for another cluster than {where}: {difference}. So it does not start. {SingleNode.Growth}"
        : ClusterId != other.ClusterId
            ? $"This node is configured for another cluster than {where}: {difference}. So it does not start. A cluster keeps its id, "
                + $"and its nodes and its application all need that id. If the id is '{other.ClusterId}', start this node with "
                + "that id as --cluster-id (actors-node), or as Orleans:ClusterId."
        : $"This node is configured for another cluster than {where}: {difference}. Two "
            + "layouts could decide differently, so it does not start. Give it the "
            + "nodes and acceptors that the cluster began with; addresses may "
            + "change. If the cluster began with wrong ones by mistake, stop all its "
            + "nodes and delete the stores of every one of them, with all that was decided.";

    /// <summary>The differences, as seen from this identity; null if there are none.</summary>
    public string? DifferenceTo(ClusterIdentity other)
    {
        if (Fingerprint == other.Fingerprint)
            return null;
        var differences = new List<string>();
        if (ClusterId != other.ClusterId)
            differences.Add($"the cluster id is '{ClusterId}' here, '{other.ClusterId}' there");
        if (Nodes.Except(other.Nodes).ToList() is { Count: > 0 } added)
            differences.Add($"only here: {string.Join(", ", added)}");
        if (other.Nodes.Except(Nodes).ToList() is { Count: > 0 } missing)
            differences.Add($"missing here: {string.Join(", ", missing)}");
        if (Acceptors != other.Acceptors)
            differences.Add($"acceptors: {Acceptors} here, {other.Acceptors} there");
        if (Format != other.Format)
            differences.Add($"format {Format} here, {other.Format} there");
        return string.Join("; ", differences);
    }

    private static int MostAcceptors(int nodes) =>
        nodes switch
        {
            1 => 1,
            < 5 => 3,
            _ => 5,
        };

    private bool DiffersInAcceptors(ClusterIdentity other) =>
        other.Acceptors is 3 or 5
        && other.Acceptors != Acceptors
        && other.Acceptors <= Nodes.Count
        && other.Fingerprint == Hash(ClusterId, Nodes, other.Acceptors, Format);

    private static string Hash(string clusterId, IReadOnlyList<string> nodes, int acceptors, int format) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{string.Join(',', nodes)}\n{acceptors}\n{format}\n{clusterId}")))[
            ..32
        ];
}
