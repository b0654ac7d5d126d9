using System.Text.Json.Serialization;
using Actors.Infrastructure;

namespace Actors.Operations;

/// <summary>What the application can do now.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<ClusterAvailability>))]
public enum ClusterAvailability
{
    /// <summary>Storage works, and any one node may fail.</summary>
    Redundant,

    /// <summary>Storage works, but the failure of one more node can stop it.</summary>
    WithoutRedundancy,

    /// <summary>Storage calls fail: registers have no quorum, full disks refuse writes, or an earlier format is being updated.</summary>
    Failing,
}

/// <summary>The first line of a status.</summary>
internal static class Headlines
{
    public static (ClusterAvailability Availability, string Text) Of(ClusterStatus status)
    {
        // A removed node has no share.
        var members = status.Nodes.Where(node => node.Share is not null || status.Nodes.All(other => other.Share is null)).ToList();
        string[] down = [.. from node in members where !node.Votes select node.Name];
        var cause =
            down is not [] ? $"{Amounts.OfNames(down)} {(down is [_] ? "does" : "do")} not vote"
            : members is [_] ? "the cluster has one node"
            : status.IsChanging ? "nodes still copy their data"
            : "nodes do not reach each other";
        if (!status.Decides || Has(ProblemNames.NoQuorum))
            return (ClusterAvailability.Failing, $"Storage calls fail: {cause}, so there is no quorum.");
        if (status.AwaitsFormat)
            return (ClusterAvailability.Failing, $"Storage calls fail: no silo starts until the cluster has left format {status.Format}.");
        if (Has(ProblemNames.WritesRefused))
            return (ClusterAvailability.Failing, "Storage calls fail: writes are refused, because disks are almost full.");
        string[] busy = [.. status.Problems.Where(problem => problem.Name == ProblemNames.Overloaded).Select(problem => problem.Subject)];
        var overload = busy is [] ? null : $"{Amounts.OfNames(busy)} {(busy is [_] ? "is" : "are")} overloaded";
        var andOverload = overload is null ? "" : $", and {overload}";
        if (status.Survives is { } survives ? survives.Nodes == 0 : down is not [] || members.Count < 3)
            return (
                ClusterAvailability.WithoutRedundancy,
                status.LacksApplication
                    ? $"No guest runs the application, and storage works without redundancy: {cause}{andOverload}."
                    : $"The application works without redundancy: {cause}{andOverload}."
            );
        return (
            ClusterAvailability.Redundant,
            status.LacksApplication ? $"Storage works, with redundancy, but no guest runs the application{andOverload}."
            : overload is not null ? $"Storage works, with redundancy, but calls wait or are shed: {overload}."
            : status.ProblemList.NeedsAttention ? "Storage works, with redundancy."
            : "All works."
        );

        bool Has(string name) => status.Problems.Any(problem => problem.Name == name);
    }
}
