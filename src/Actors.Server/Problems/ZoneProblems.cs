using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Node.Identity;

namespace Actors.Server.Problems;

/// <summary>Finds what keeps the zones of a cluster from protecting it.</summary>
/// <param name="survey">The cluster.</param>
/// <param name="down">Its nodes that do not vote.</param>
internal sealed class ZoneProblems(ClusterSurvey survey, IReadOnlyCollection<string> down)
{
    private readonly ClusterLayout _layout = survey.Layout;
    private readonly IReadOnlyDictionary<string, string> _named = survey.NamedZones;
    private readonly bool _isAwaited = survey.Configuration?.AwaitsZones == true;

    public IEnumerable<Finding> Find()
    {
        Finding?[] findings =
            survey.PlannedZones is not null ? [Waiting(down), .. Differing()]
            : _layout.Zones.Count > 0 ? [TooLarge(), Uneven(), .. Differing()]
            : _named.Count > 0 ? [Unused()]
            : [];
        return findings.OfType<Finding>().Select(finding => finding with { Since = survey.Since });
    }

    /// <summary>A node without the setting does not differ: the command can name all zones.</summary>
    private IEnumerable<Finding> Differing() =>
        from node in _named
        let decided = survey.FinalZones.GetValueOrDefault(node.Key)
        where decided != node.Value
        select new Finding(
            ProblemNames.ZoneDiffers,
            node.Key,
            $"The node's settings name zone {node.Value}, but the cluster counts it in zone {decided}.",
            $"If the node runs in zone {node.Value}, run 'actors zones'. Otherwise correct its setting, and restart it."
        );

    /// <summary>At most one zone of three or more has half of the nodes.</summary>
    private Finding? TooLarge()
    {
        var (zone, size) = _layout.Zones.Values.CountBy(name => name).MaxBy(counted => counted.Value);
        var lacking = 2 * size + 1 - _layout.Nodes.Count;
        return lacking <= 0
            ? null
            : new(
                ProblemNames.ZoneTooLarge,
                $"zone {zone}",
                $"The zone has {size} of {_layout.Nodes.Count} nodes. If the zone fails, registers are still decided, but no node starts "
                    + "and no schedule runs, because those need a majority of the nodes.",
                $"Add {Amounts.Of(lacking, "node")} in other zones, or remove {(lacking == 1 ? "one" : "as many")} from this zone."
            );
    }

    private Finding? Uneven()
    {
        var shares = _layout.Nodes.OrderByDescending(node => survey.ShareByNode[node]).ToList();
        var (most, least) = (ZoneText.Percent(survey.ShareByNode[shares[0]]), ZoneText.Percent(survey.ShareByNode[shares[^1]]));
        return most == least
            ? null
            : new(
                ProblemNames.ZonesUneven,
                $"{string.Join(" + ", _layout.Zones.Values.CountBy(zone => zone).Select(zone => zone.Value).OrderDescending())} nodes",
                $"{shares[0]} in zone {_layout.ZoneOf(shares[0])} holds {most} of the data and does as much of the work, but "
                    + $"{shares[^1]} in zone {_layout.ZoneOf(shares[^1])} only {least}.",
                $"Give all zones the same number of nodes: add the next one in zone {_layout.ZoneOf(shares[0])}."
            );
    }

    /// <summary>Nodes name zones, and the cluster has none. A new one takes them by itself as soon as it can.</summary>
    private Finding? Unused()
    {
        // A node that does not answer may name any zone.
        var silent = _layout.Nodes.Where(node => survey.Statuses.GetValueOrDefault(node) is not { Answers: true }).ToList();
        var refusal = Members.ProblemOf(_named.Concat(silent.Select(node => KeyValuePair.Create(node, $"zone of {node}"))).ToDictionary());
        if (refusal is null && _isAwaited)
            return Waiting([.. down.Union(survey.Statuses.Values.SelectMany(node => node.Details?.Earlier ?? []))]);
        return new(
            ProblemNames.ZonesUnused,
            "the cluster",
            $"The nodes' settings name zones, but the cluster places registers without zones. {refusal}".TrimEnd(),
            refusal is null ? "Run 'actors zones' while all nodes vote."
                : _isAwaited ? "Correct the settings, and restart those nodes. The cluster then takes its zones by itself."
                : "Correct the settings, restart those nodes, and run 'actors zones'."
        );
    }

    private ClusterMembers Members =>
        new(
            _layout.Nodes.ToDictionary(node => node, _ => ""),
            new Dictionary<string, int>
            {
                [StoreIds.Registers] = _layout.Quorums.Acceptors,
                [StoreIds.Clustering] = survey.Membership.Layout.Quorums.Acceptors,
            }
        );

    private static Finding? Waiting(IReadOnlyCollection<string> silos) =>
        silos.Count == 0
            ? null
            : new(
                ProblemNames.ZonesWaiting,
                "the move to zones",
                $"The move waits for {string.Join(", ", silos.Order(StringComparer.Ordinal))}. Meanwhile a lost zone may stop the cluster.",
                "Each step needs all nodes to vote, and to run this release. Start or replace those that do not; the move then goes on."
            );
}
