namespace Actors.Protocol.Node.Identity;

/// <summary>The rules of zones: groups of nodes that may fail together. No zone holds a majority of the acceptors of any register.
/// Zones are given by the names of their nodes, and a node without one is a zone of its own.</summary>
internal static class ZoneRules
{
    /// <summary>How many acceptors of a register one zone may hold: 1 of 3, 2 of 5. It must not depend on the number of zones, or one
    /// new zone could give a register two new acceptors.</summary>
    public static int AcceptorsMax(int acceptors) => (acceptors - 1) / 2;

    /// <summary>The name of a zone as people type it; null for an empty one. Two spellings of one zone would share a majority.</summary>
    public static string? Normalize(string? zone) => string.IsNullOrWhiteSpace(zone) ? null : zone.Trim().ToLowerInvariant();

    /// <summary>Why the name of a zone is invalid; null if it is valid, or empty.</summary>
    public static string? ProblemOf(string? zone) => Normalize(zone) is null ? null : ClusterLayout.ProblemOf(zone!.Trim(), "zone");

    /// <summary>Why the zones cannot hold the acceptors of a register; null if they can, or if there are none.</summary>
    public static string? Refusal(IEnumerable<string> nodes, IReadOnlyDictionary<string, string> zones, int acceptors)
    {
        if (zones.Count == 0)
            return null;
        var most = AcceptorsMax(acceptors);
        var (labelled, others) = (
            nodes.Where(zones.ContainsKey).ToLookup(node => zones[node]),
            nodes.Where(node => !zones.ContainsKey(node))
        );
        var room = labelled.Sum(zone => Math.Min(zone.Count(), most)) + others.Count();
        if (room >= acceptors && most > 0)
            return null;
        var shown = labelled.OrderBy(zone => zone.Key, StringComparer.Ordinal).Select(zone => $"{zone.Key} ({string.Join(", ", zone)})");
        return most == 0
            ? "Zones need 3 or 5 acceptors."
            : $"No zone may hold more than {most} of {acceptors} acceptors, so {string.Join(", ", shown.Concat(others))} "
                + $"{(labelled.Count + others.Count() == 1 ? "has" : "have")} room for only {room}.";
    }

    /// <summary>For each node, the index of the first node of its zone. Equal results place all registers alike.</summary>
    /// <param name="nodes">In ordinal order.</param>
    public static int[] GroupsOf(IReadOnlyList<string> nodes, IReadOnlyDictionary<string, string> zones)
    {
        var (groups, firsts) = (new int[nodes.Count], new Dictionary<string, int>());
        for (var node = 0; node < groups.Length; node++)
            groups[node] = zones.TryGetValue(nodes[node], out var zone) && !firsts.TryAdd(zone, node) ? firsts[zone] : node;
        return groups;
    }
}
