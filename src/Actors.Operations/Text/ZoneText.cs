namespace Actors.Operations;

/// <summary>The zones of a cluster for people.</summary>
internal static class ZoneText
{
    /// <summary>The nodes by their decided zones, and last those that have none. A removed node is left out.</summary>
    public static IReadOnlyList<IGrouping<string?, NodeStatus>> ByZone(this ClusterStatus status) =>
        [
            .. status
                .Nodes.Where(node => node.Share is not null)
                .GroupBy(node => node.Zone)
                .OrderBy(zone => zone.Key is null)
                .ThenBy(zone => zone.Key, StringComparer.Ordinal),
        ];

    /// <summary>Whether the nodes have zones, or move to them.</summary>
    public static bool HasZones(this ClusterStatus status) => status.Nodes.Any(node => (node.Zone ?? node.PlannedZone) is not null);

    /// <summary>What each node of a cluster without zones holds; null if that is everything, or not known.</summary>
    public static string? WithoutZones(ClusterStatus status) =>
        status.Nodes.Max(node => node.Share) is < 1 and var share
            ? $"The nodes have no zones. Each holds {Percent(share)} of the data."
            : null;

    /// <summary>How far a move to other zones is; null if none is under way.</summary>
    public static string? MoveOf(ClusterStatus status) =>
        status.Nodes.Where(node => node.PlannedZone is not null).ToList() is [_, ..] nodes
            ? $"A move to zones is under way: {nodes.Count(node => node.Zone == node.PlannedZone)} of {nodes.Count} nodes have moved."
            : null;

    /// <summary>The heading of a group of <see cref="ByZone"/>.</summary>
    public static string NameOf(string? zone) => zone is null ? "no zone yet" : $"zone {zone}";

    /// <summary>What is special about a node among those of its zone; null if nothing is.</summary>
    public static string? RemarkOn(NodeStatus node) =>
        node.Inherits is not null ? "inherits"
        : node.State == NodeState.Silent ? "silent"
        : node.State == NodeState.Refusing ? "refusing"
        : node.PlannedZone is { } planned && planned != node.Zone ? $"moves to {planned}"
        : null;

    /// <summary>As in <c>50 %</c>.</summary>
    public static string Percent(double? share) => $"{100 * share:0} %";
}
