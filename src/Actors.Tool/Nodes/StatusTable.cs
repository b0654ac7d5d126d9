using Actors.Infrastructure;
using Actors.Operations;
using Spectre.Console;
using Spectre.Console.Rendering;

namespace Actors.Tool;

/// <summary>Shows a cluster to a person.</summary>
internal static class StatusTable
{
    /// <param name="decisions">The decisions in a second, by the names of the nodes; null if they are not known.</param>
    /// <param name="now">For the age of the last backup.</param>
    /// <param name="isRedrawn">Whether it is drawn anew in its place.</param>
    public static IRenderable Of(
        ClusterStatus status,
        IReadOnlyDictionary<string, double>? decisions,
        DateTimeOffset now,
        bool isRedrawn = false
    )
    {
        var lines = new List<IRenderable>
        {
            new Text(VisibleText.Of(status.Headline), new Style(ColorOf(status.Availability), decoration: Decoration.Bold)),
            ProblemLines.Of(status.ProblemList, isRedrawn),
            Line(
                $"epoch {status.Epoch}, {(status.IsChanging ? "not settled yet, " : "")}"
                    + $"{status.Acceptors} {(status.Acceptors == 1 ? "acceptor" : "acceptors")}, format {status.Format}"
            ),
        };
        if (status is { Decides: true, Survives: { } survives })
            lines.Add(Line(survives.Summary));
        if (ZoneText.MoveOf(status) is { } move)
            lines.Add(Line(move));
        lines.Add(Table(status.Nodes, decisions));
        lines.AddRange(
            SyncCommand.LinesOf(from node in status.Nodes where node.Sync is not null select (node.Name, node.Sync!)).Select(Line)
        );
        lines.AddRange(ZoneLines(status).Select(Line));
        lines.AddRange(
            from node in status.Nodes
            where node.Version is not null
            group node.Name by node.VersionName into version
            select Line($"version {version.Key}: {string.Join(", ", version)}")
        );
        if (status.Nodes.Any(node => node.VerifiedAt is not null))
            lines.Add(Line($"last verified: {string.Join(", ", status.Nodes.Select(node => VerifiedText(node, now)))}"));
        // Below the table: a problem takes several lines, and would leave the other columns no room.
        lines.AddRange(
            from node in status.Nodes
            let waits = node.Inherits?.ToString() ?? node.Cause
            where waits is not null && !status.Problems.Any(problem => problem.Subject == node.Name && IsOfNode(problem))
            select Line($"{node.Name}: {waits}")
        );
        lines.AddRange(
            from node in status.Nodes
            from job in node.BackgroundJobs ?? []
            select Line($"job on {node.Name}: {job.Name}: {job.Progress}{(job.LastError is { } error ? $"; last error: {error}" : "")}")
        );
        var named = status.Guests.Select(guest => status.GuestHosts.TryGetValue(guest, out var host) ? $"{guest} on {host}" : guest);
        if (status.Guests.Count is > 0 and var guests)
            lines.Add(Line($"guests: {guests} ({string.Join(", ", named.Take(10))}{(guests > 10 ? ", …" : "")})"));
        if (status.Identity is { } identity)
            lines.Add(Line($"identity: {identity}, timeline {status.Timeline}{(status.IsDrill ? ", a restore drill" : "")}"));
        if (status.LastBackup is { } backup)
            lines.Add(Line($"last backup: {backup.Describe(now)}"));
        if (status.WayBack.Length > 0)
            lines.Add(Line(status.WayBack));
        if (status.Next is { } next)
            lines.Add(Line(next));
        return new Rows(lines);
    }

    private static bool IsOfNode(ClusterProblem problem) => problem.Name is ProblemNames.NodeNotVoting or ProblemNames.NodeUnreachable;

    private static Color ColorOf(ClusterAvailability availability) =>
        availability switch
        {
            ClusterAvailability.Redundant => Color.Default,
            ClusterAvailability.WithoutRedundancy => Color.Yellow,
            _ => Color.Red,
        };

    private static string VerifiedText(NodeStatus node, DateTimeOffset now) =>
        node.VerifiedAt is { } at ? $"{node.Name} {Amounts.OfTime(now > at ? now - at : TimeSpan.Zero)} ago" : $"{node.Name} unknown";

    private static IEnumerable<string> ZoneLines(ClusterStatus status)
    {
        if (!status.HasZones())
            return ZoneText.WithoutZones(status) is { } line ? [line] : [];
        return from zone in status.ByZone()
            let nodes = zone.Select(node => ZoneText.RemarkOn(node) is { } remark ? $"{node.Name} ({remark})" : node.Name)
            select $"{ZoneText.NameOf(zone.Key)}: {string.Join(", ", nodes)}, "
                + $"{(zone.Count() > 1 ? "each " : "")}with {ZoneText.Percent(zone.First().Share)} of the data";
    }

    private static Table Table(IReadOnlyList<NodeStatus> nodes, IReadOnlyDictionary<string, double>? decisions)
    {
        var table = Tables.Create(["node", "address", "state", "votes since (UTC)", .. IfWatching("decisions/s"), "store", "disk free"]);
        foreach (var node in nodes)
            Tables.Row(
                table,
                [
                    node.Name,
                    node.Address ?? "",
                    $"{node.State}",
                    $"{node.VotesSince?.UtcDateTime:yyyy-MM-dd HH:mm:ss}",
                    .. IfWatching(decisions?.TryGetValue(node.Name, out var rate) == true ? $"{rate:N0}" : ""),
                    SizeOf(node.StoreBytes),
                    SizeOf(node.FreeBytes),
                ]
            );
        return table;

        string[] IfWatching(string cell) => decisions is null ? [] : [cell];
    }

    private static string SizeOf(long? bytes) => bytes is { } known ? Amounts.OfBytes(known) : "";

    private static Text Line(string text) => new(VisibleText.Of(text));
}
