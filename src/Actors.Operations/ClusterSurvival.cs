namespace Actors.Operations;

/// <summary>What a cluster can lose now, beside the nodes that do not vote: decisions, the membership and starts of nodes would go on. A
/// node that inherits counts as missing for the registers that it still lacks.</summary>
public sealed record ClusterSurvival
{
    /// <summary>How many more nodes may fail, whichever they are: 0, 1 or 2.</summary>
    public int Nodes { get; init; }

    /// <summary>The zones of which any one may fail instead, in the order of their names.</summary>
    public IReadOnlyList<string> Zones
    {
        get => field ?? [];
        init;
    }

    /// <summary>Whether any one zone may fail. False if the nodes have no zones.</summary>
    public bool AnyZone { get; init; }

    /// <summary>The same as a sentence, for people.</summary>
    public string Summary
    {
        get
        {
            var zones =
                AnyZone ? "1 zone"
                : Zones.Count > 0 ? $"zone {string.Join(" or ", Zones)}"
                : null;
            var nodes = Nodes switch
            {
                0 => null,
                1 => "1 node",
                _ => $"{Nodes} nodes",
            };
            return (zones, nodes) switch
            {
                (null, null) => "Fault tolerance: 0 nodes.",
                (_, null) => $"Fault tolerance: {zones}, but no node elsewhere.",
                (null, _) => $"Fault tolerance: {nodes}.",
                _ => $"Fault tolerance: {zones}, or {nodes}.",
            };
        }
    }
}
