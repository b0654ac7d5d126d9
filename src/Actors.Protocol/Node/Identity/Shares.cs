using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Identity;

/// <summary>How a layout spreads the registers over its nodes. Shares are between 0 and 1.</summary>
internal static class Shares
{
    /// <summary>Keys that stand for all. A share that is counted on them is off by about 0.01.</summary>
    public static IReadOnlyList<RegisterKey> Samples { get; } = [.. Enumerable.Range(0, 1024).Select(key => new RegisterKey($"{key}"))];

    /// <summary>By node, the share of all registers that it keeps.</summary>
    public static IReadOnlyDictionary<string, double> ByNode(ClusterLayout layout)
    {
        // Nodes whose zones have the same size differ only by chance, so they get their mean.
        var alike = layout.Nodes.ToLookup(node => layout.ZoneOf(node) is { } zone ? layout.Zones.Values.Count(zone.Equals) : 1);
        if (alike.Count == 1)
            return layout.Nodes.ToDictionary(node => node, _ => (double)layout.Quorums.Acceptors / layout.Nodes.Count);
        var kept = Samples.SelectMany(layout.AcceptorsOf).CountBy(node => layout.Nodes[node]).ToDictionary();
        return (
            from nodes in alike
            let share = nodes.Average(node => kept.GetValueOrDefault(node)) / Samples.Count
            from node in nodes
            select (node, share)
        ).ToDictionary();
    }

    /// <summary>The share of the registers that have all their acceptors among some nodes.</summary>
    public static double OnlyOn(ClusterLayout layout, IReadOnlyCollection<string> nodes) =>
        layout.Zones.Count == 0
            ? Enumerable
                .Range(0, layout.Quorums.Acceptors)
                .Aggregate(1.0, (share, i) => share * Math.Max(0, nodes.Count - i) / (layout.Nodes.Count - i))
            : (double)Samples.Count(key => layout.AcceptorsOf(key).All(node => nodes.Contains(layout.Nodes[node]))) / Samples.Count;
}
