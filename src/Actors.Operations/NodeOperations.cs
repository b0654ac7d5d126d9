using System.ComponentModel;
using System.Text.Json;

namespace Actors.Operations;

/// <summary>The status of the cluster, and the changes of its nodes.</summary>
internal static class NodeOperations
{
    private const string Force =
        "Proceed although another node does not vote. If its disk is lost too, what only the lost stores held is lost permanently.";

    public static readonly Operation<Nothing, ClusterStatus> Status = new("GET cluster")
    {
        Role = OperationRole.Reader,
        Api = new("Shows the problems and the nodes"),
    };

    /// <summary>A node shares this list between all its callers for some seconds.</summary>
    public static readonly Operation<Nothing, ProblemList> Problems = new("GET problems");

    public static readonly Operation<Nothing, JsonElement> Support = new("GET support");

    public static readonly Change<Replacement> Replace = new("POST cluster/replace/{name}")
    {
        Subject = node => $"replace node {node.Name}{(node.Address is null ? "" : $" at {node.Address}")}",
        IsRetrySafe = true,
        Failures = FailureStyle.Nodes,
        Title = "The node is not replaced",
        Api = new(
            "Replaces the stores of a node that has lost them",
            "The node runs with an empty data directory, inherits what the other nodes hold, and votes when GET cluster says Voting.",
            MayBeNotFound: true
        ),
    };

    public static readonly Change<Addition> Add = new("POST cluster/add/{name}")
    {
        Subject = node => $"add node {node.Name} at {node.Address}",
        IsRetrySafe = true,
        Failures = FailureStyle.Nodes,
        Title = "The node is not added",
        Api = new(
            "Adds a node",
            "The node runs with an empty data directory and the option Join, inherits its share, and votes when GET cluster says Voting."
        ),
    };

    public static readonly Change<Removal> Remove = new("POST cluster/remove/{name}")
    {
        Subject = node => $"remove node {node.Name}",
        IsRetrySafe = true,
        Failures = FailureStyle.Nodes,
        Title = "The node is not removed",
        Api = new("Removes a node", "The other nodes inherit its registers. Stop the node when GET cluster shows the change as settled."),
    };

    public static readonly Change<Acceptors> SetAcceptors = new("POST cluster/acceptors/{count:int}")
    {
        Subject = acceptors => $"set {acceptors.Count} acceptors",
        IsRetrySafe = true,
        Failures = FailureStyle.Nodes,
        Title = "The number of acceptors does not change",
        Api = new("Sets the number of acceptors", "3 or 5. Done when GET cluster shows that number, and the change as settled."),
    };

    public static readonly Change<Placement> SetZones = new("POST cluster/zones")
    {
        Subject = placement => $"set zones {(placement.Zones is { Count: > 0 } zones ? ZoneList.ToText(zones) : "from the settings")}",
        IsRetrySafe = true,
        Failures = FailureStyle.Nodes,
        Title = "The zones do not change",
        Api = new("Moves nodes to zones", "All nodes must vote. Done when GET cluster shows the change as settled."),
    };

    public static readonly Change<Nothing> HoldFormat = new("POST cluster/format/hold")
    {
        Subject = _ => "hold the format",
        IsRetrySafe = true,
        Failures = FailureStyle.Nodes,
        Title = "The format is not held",
    };

    public static readonly Change<NextFormat> BeginFormat = new("POST cluster/format/begin")
    {
        Subject = format => $"begin the next format{(format.DespiteClients ? " despite earlier clients" : "")}",
        IsRetrySafe = true,
        Failures = FailureStyle.Nodes,
        Title = "The format does not begin",
    };

    public static readonly Operation<Nothing, CompactionStatus> Compact = new("POST cluster/compact")
    {
        Subject = _ => "compact",
        Outcome = status => string.Join(", ", OutcomesOf(status)),
        IsRetrySafe = true,
        HasProgress = true,
    };

    public static readonly Operation<Comparison, SyncStatus> Sync = new("GET cluster/sync") { HasProgress = true };

    private static IEnumerable<string> OutcomesOf(CompactionStatus status) =>
        status
            .Nodes.Select(node => $"{node.Name} {node.State.ToString().ToLowerInvariant()}")
            .Concat(status.SweepProblem is null ? [] : ["sweep failed"])
            .Concat(status.Feeds?.Select(feed => $"feed {feed.Name} behind") ?? []);

    public sealed record Replacement(
        string Name,
        [Description("The node's host:port, if that has changed.")] string? Address = null,
        [Description(Force)] bool OthersMayBeDown = false
    );

    public sealed record Addition(
        string Name,
        [Description("The node's host:port.")] string Address,
        [Description(Force)] bool OthersMayBeDown = false
    );

    public sealed record Removal(string Name, [Description(Force)] bool OthersMayBeDown = false);

    public sealed record Acceptors(int Count, [Description(Force)] bool OthersMayBeDown = false);

    public sealed record Placement(
        [Description("As in n1=a,n2=b,n3=c. Default: the zones in the nodes' settings.")] IReadOnlyDictionary<string, string>? Zones = null
    );

    public sealed record Comparison(bool Full = false);

    public sealed record NextFormat(bool DespiteClients = false);
}
