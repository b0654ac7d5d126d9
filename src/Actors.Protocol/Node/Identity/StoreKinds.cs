namespace Actors.Protocol.Node.Identity;

/// <summary>Compares the kinds of stores of nodes before a change. Every node is an acceptor in each kind that the cluster has, so an heir
/// that lacks one would take registers from the others, and keep none of them.</summary>
/// <param name="nodes">The names of the stores of each node that votes and tells them: see <see cref="StoreIds"/>.</param>
internal sealed class StoreKinds(IReadOnlyDictionary<string, IReadOnlyList<string>> nodes)
{
    /// <summary>How a node gets the store of the application's registers.</summary>
    public const string Remedy = "UseWriteOnce, or AddWriteOnce beside UseWriteOnceClustering";

    private readonly string[] _holders =
    [
        .. nodes.Where(node => node.Value.Contains(StoreIds.Registers)).Select(node => node.Key).Order(StringComparer.Ordinal),
    ];

    /// <summary>Why a node cannot be added, or take the place of a lost one; null if it can.</summary>
    /// <param name="node">Its name.</param>
    /// <param name="stores">Its stores; null if it does not tell them.</param>
    public string? ProblemOfHeir(string node, IReadOnlyList<string>? stores)
    {
        if (stores is null || nodes.Count == 0 || stores.Contains(StoreIds.Registers) == _holders.Length > 0)
            return null;
        var (others, remedy) =
            _holders.Length > 0
                ? (_holders, $"The node would not inherit its share of the registers. Start it with {Remedy}, and retry.")
                : (
                    [.. nodes.Keys.Order(StringComparer.Ordinal)],
                    "The node has no peer to inherit registers from. Start it with UseWriteOnceClustering alone, or first give all nodes "
                        + $"{Remedy}; then retry."
                );
        return $"{node} has the stores {Show(stores)}, and {string.Join(", ", others)} {(others.Length == 1 ? "has" : "have")} "
            + $"{Show(nodes[others[0]])}. {remedy}";
    }

    /// <summary>Why the present nodes could not finish a change; null if they have the same kinds.</summary>
    /// <param name="except">The nodes that the change does without.</param>
    public string? ProblemOfOthers(IEnumerable<string> except) =>
        _holders.Length > 0 && nodes.Keys.Except(_holders).Except(except).Order(StringComparer.Ordinal).ToList() is [_, ..] lacking
            ? $"{string.Join(", ", lacking)} {(lacking.Count == 1 ? "lacks" : "lack")} the store '{StoreIds.Registers}' of "
                + $"{string.Join(", ", _holders)}, so the change could not be settled. Start each node with {Remedy}, and retry."
            : null;

    private static string Show(IEnumerable<string> stores) => string.Join(" and ", stores.Order(StringComparer.Ordinal));
}
