namespace Actors.Server.Transport;

/// <summary>Finds the nodes that claim to vote, but must not be counted on. The remaining nodes reach each other, and sync their
/// stores.</summary>
internal sealed class ProbeVerdict
{
    private readonly Dictionary<string, ProbeFault> _faulty = [];

    /// <param name="voters">The nodes that claim to vote, with their details; null for a node whose description is missing.</param>
    public ProbeVerdict(IReadOnlyDictionary<string, NodeDetails?> voters)
    {
        var open = (
            from prober in voters.Keys.Order(StringComparer.Ordinal)
            from fault in voters[prober]?.Probes?.Faults ?? []
            where voters.TryGetValue(fault.Node, out var probed) && (probed is null || probed.Probes?.Generation == fault.Generation)
            select (Prober: prober, Fault: fault)
        ).ToList();
        Unknown = [.. open.Select(link => link.Fault.Node).Where(node => voters[node] is null).Distinct()];
        // Either end may have broken a link. A node's own finding goes first, then the end with more broken links, then the probed end.
        while (open.Count > 0)
        {
            var blamed = open.SelectMany(link => new[] { link.Fault.Node, link.Prober }, (link, end) => (End: end, link.Prober, link.Fault))
                .GroupBy(link => link.End)
                .MaxBy(links =>
                    (
                        links.Any(link => link.Prober == link.Fault.Node),
                        links.DistinctBy(link => (link.Prober, link.Fault.Node)).Count(),
                        links.Count(link => link.End == link.Fault.Node)
                    )
                )!;
            _faulty[blamed.Key] = blamed.MaxBy(link => (link.End == link.Fault.Node, link.End == link.Prober)).Fault;
            open.RemoveAll(link => link.Prober == blamed.Key || link.Fault.Node == blamed.Key);
        }
    }

    /// <summary>The nodes to blame, each with one of its faults.</summary>
    public IReadOnlyDictionary<string, ProbeFault> Faulty => _faulty;

    /// <summary>The nodes of which only failed probes are known. A node that is cut off blames itself, but cannot vouch for them.</summary>
    public IReadOnlyList<string> Unknown { get; }

    /// <summary>The nodes that vote, and are not faulty.</summary>
    public static IEnumerable<string> SoundAmong(IEnumerable<NodeDescription> nodes)
    {
        var voters = nodes.Where(node => node.NotVotingReason is null).ToDictionary(node => node.Node, node => node.Details);
        return voters.Keys.Except(new ProbeVerdict(voters).Faulty.Keys);
    }
}
