using Actors.Operations;

namespace Actors.Tool.Tests;

/// <summary>What a cluster survives, and its zones, at the command line.</summary>
public sealed class StatusTests : IAsyncLifetime
{
    private readonly ToolLine _tool = new();
    private FakeNode _node = null!;

    public async ValueTask InitializeAsync() => _tool.Environment["ACTORS_NODE"] = (_node = await FakeNode.StartAsync()).Address;

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Fact]
    public async Task The_status_says_what_is_survived_and_shows_the_nodes_by_zone()
    {
        _node.Status = ClusterNodesTests.StatusOf(_node) with
        {
            Survives = new() { Nodes = 2, AnyZone = true },
            Nodes = [Node("n1", "b", 0.5), Node("n2", "a", 1), Node("n3", "b", 0.5) with { State = NodeState.Silent }],
        };
        Assert.Equal(0, await _tool.RunAsync("status"));
        const string Summary = "Fault tolerance: 1 zone, or 2 nodes.";
        Assert.Contains($"\n{Summary}\n", _tool.Output, StringComparison.Ordinal);
        Assert.Contains(
            "\nzone a: n2, with 100 % of the data\nzone b: n1, n3 (silent), each with 50 % of the data\n",
            _tool.Output,
            StringComparison.Ordinal
        );
        var json = (await _tool.RunJsonAsync("status")).Json;
        Assert.Equal(Summary, json.GetProperty("survives").GetProperty("summary").GetString());
        Assert.Equal(0.5, json.GetProperty("nodes")[0].GetProperty("share").GetDouble());
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Only_a_change_is_called_unsettled_and_a_node_is_explained_once(bool inherits)
    {
        var down = new NodeStatus
        {
            Name = "n2",
            State = NodeState.Refusing,
            Problem = "Its cause. Its remedy.",
            Inherits = inherits ? new() : null,
        };
        var problem = new ClusterProblem
        {
            Name = "node-not-voting",
            Subject = "n2",
            Since = default,
            Silos = [],
            Detail = "Its cause.",
            Remedy = "Its remedy.",
        };
        _node.Status = ClusterNodesTests.StatusOf(_node) with
        {
            Settled = false,
            Nodes = [new() { Name = "n1" }, down],
            Problems = [problem],
        };
        Assert.Equal(0, await _tool.RunAsync("status"));
        Assert.Equal(inherits, _tool.Output.Contains("not settled yet", StringComparison.Ordinal));
        Assert.Equal(2, _tool.Output.Split("Its cause.").Length);
    }

    [Theory, InlineData(0, null), InlineData(2, "guests: 2 (g1, g2 on web)")]
    [InlineData(11, "guests: 11 (g1, g2 on web, g3, g4, g5, g6, g7, g8, g9, g10, …)")]
    public async Task The_status_counts_the_guests_and_names_the_first_ten(int guests, string? expected)
    {
        _node.Status = ClusterNodesTests.StatusOf(_node) with
        {
            Guests = [.. Enumerable.Range(1, guests).Select(guest => $"g{guest}")],
            GuestHosts = new Dictionary<string, string> { ["g2"] = "web" },
        };
        Assert.Equal(0, await _tool.RunAsync("status"));
        Assert.Equal(expected, _tool.Output.Split('\n').SingleOrDefault(line => line.StartsWith("guests", StringComparison.Ordinal)));
    }

    private static NodeStatus Node(string name, string zone, double share) =>
        new()
        {
            Name = name,
            Zone = zone,
            Share = share,
        };
}
