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
                AnyZone ? "any one zone"
                : Zones.Count > 0 ? $"zone {string.Join(" or ", Zones)}"
                : null;
            var nodes = Nodes switch
            {
                0 => null,
                1 => "any one node",
                _ => $"any {(Nodes == 2 ? "two" : Nodes)} nodes",
            };
            return (zones, nodes) switch
            {
                (null, null) => "The cluster survives no further loss.",
                (_, null) => $"The cluster survives the loss of {zones}, but of no node elsewhere.",
                (null, _) => $"The cluster survives the loss of {nodes}.",
                _ => $"The cluster survives the loss of {zones}, or {nodes}.",
            };
        }
    }
}
