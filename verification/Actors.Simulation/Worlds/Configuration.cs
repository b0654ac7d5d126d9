using System.Globalization;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Simulation.Worlds;

/// <summary>Which nodes vote in one epoch, and with which stores.</summary>
/// <param name="Decided">What the register of the epoch holds.</param>
/// <param name="Layout">The nodes that vote, the acceptors of each register, and the epoch.</param>
/// <param name="Succession">What changes with it; null for the first.</param>
/// <param name="Before">The configuration of the epoch before; null for the first.</param>
internal sealed record Configuration(ClusterConfiguration Decided, ClusterLayout Layout, Succession? Succession, Configuration? Before)
{
    private static readonly string[] Names = [.. Enumerable.Range(1, 9).Select(number => $"n{number}")];

    private readonly long[] _generations = [.. Names.Select(Decided.GenerationOf)];

    private readonly Dictionary<(int Node, RegisterKey Key), long?> _since = [];

    public long Epoch => Layout.Epoch;

    /// <summary>Whether a node votes in it.</summary>
    public bool Has(int node) => Layout.IndexOf(Names[node]) >= 0;

    /// <summary>The acceptors of a register, by their places in the world.</summary>
    public int[] AcceptorsOf(RegisterKey key) => Array.ConvertAll(Layout.AcceptorsOf(key), acceptor => IndexOf(Layout.Nodes[acceptor]));

    /// <summary>The epoch since which the present store of a node is the one that votes.</summary>
    public long GenerationOf(int node) => _generations[node];

    /// <summary>The epoch since which the store of a node has been an acceptor of a register, without a break; null if it is
    /// none.</summary>
    public long? SinceOf(int node, RegisterKey key)
    {
        if (_since.TryGetValue((node, key), out var known))
            return known;
        return _since[(node, key)] =
            !AcceptorsOf(key).Contains(node) ? null
            : GenerationOf(node) < Epoch && Before?.SinceOf(node, key) is { } since ? since
            : Epoch;
    }

    /// <summary>The register that binds the store of a node in it.</summary>
    public RegisterKey BindingOf(string node) => NodeKeys.Stores(Decided.BoundNameOf(node));

    /// <summary>The epoch since which votes count in it. If acceptors leave, those are not votes any more that were given before.</summary>
    public long VotesSince { get; } =
        Before is null ? 0
        : Layout.Quorums.Acceptors < Before.Layout.Quorums.Acceptors ? Layout.Epoch
        : Before.VotesSince;

    /// <summary>The nodes that have got another store since an earlier one.</summary>
    public IReadOnlyList<string> ReplacedSince(Configuration earlier) => [.. Decided.ReplacedSince(earlier.Epoch)];

    /// <summary>What it changes in a cluster with zones, to show that the worlds cover it; null for anything else.</summary>
    public string? Kind =>
        Layout.Zones.Count == 0 || Before is not { Layout: var before } ? null
        : Layout.Nodes.Count > before.Nodes.Count ? "nodes added"
        : Layout.Nodes.Count < before.Nodes.Count ? "nodes removed"
        : Layout.Quorums.Acceptors != before.Quorums.Acceptors ? $"changes to {Layout.Quorums.Acceptors} acceptors"
        : Layout.Regroups(before) ? "nodes that change zones"
        : Decided.Replaced.Count() > 1 ? "heirs replaced together"
        : Decided.Replaced.Any() ? "nodes replaced"
        : null;

    private static int IndexOf(string name) => int.Parse(name[1..], CultureInfo.InvariantCulture) - 1;
}
