using Actors.Operations;

namespace Actors.Tool.Tests;

/// <summary>The list of problems at the command line.</summary>
public sealed class ProblemsTests : IAsyncLifetime
{
    private static readonly ClusterProblem Delayed = new()
    {
        Name = "stream-delayed",
        Subject = "[red]orders\u202e",
        Since = new DateTimeOffset(2027, 3, 4, 5, 6, 7, TimeSpan.Zero),
        Silos = ["n1", "web"],
        Detail = "It waits.",
        Remedy = "Look.",
    };

    private static readonly ClusterProblem Fragile = Delayed with { Name = "layout-fragile", Subject = "4 nodes", IsNotice = true };

    private readonly ToolLine _tool = new();
    private FakeNode _node = null!;

    public async ValueTask InitializeAsync() => _tool.Environment["ACTORS_NODE"] = (_node = await FakeNode.StartAsync()).Address;

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Fact]
    public async Task The_problems_follow_the_first_line()
    {
        _node.Status = With(Delayed, Fragile) with { MoreProblems = new Dictionary<string, int> { [Delayed.Name] = 7 } };
        Assert.Equal(0, await _tool.RunAsync("status"));
        Assert.Equal(
            [
                "The application works without redundancy: the cluster has one node.",
                "8 problems, 1 notice:",
                "  stream-delayed: [red]orders\\u202e, since 2027-03-04 05:06:07 UTC, on n1, web",
                "    It waits.",
                "    Look.",
                "  stream-delayed: 7 more",
            ],
            _tool.Output.Split('\n')[..6]
        );
        var first = (await _tool.RunJsonAsync("status")).Json.EnumerateObject().First();
        Assert.Equal(("problems", "stream-delayed"), (first.Name, first.Value[0].GetProperty("name").GetString()));
    }

    [Theory]
    [InlineData(true, null, 0)]
    [InlineData(true, true, 0)]
    [InlineData(true, false, 1)]
    [InlineData(false, false, 3)]
    public async Task A_check_fails_for_a_problem_that_is_no_notice(bool decides, bool? isNotice, int exitCode)
    {
        _node.Status = With(isNotice is { } notice ? [Delayed with { IsNotice = notice }] : []) with { Decides = decides };
        Assert.Equal(exitCode, await _tool.RunAsync("status", "--check"));
        Assert.Equal(2, await _tool.RunAsync("status", "--check", "--watch"));
    }

    [Fact]
    public async Task To_add_a_node_tells_of_a_fragile_layout()
    {
        (_node.Status, _node.Answers["POST cluster/add/n1"]) = (With(Fragile), ClusterNodesTests.Accepted);
        Assert.Equal(0, await _tool.RunAsync("add", "n1=127.0.0.1:7130"));
        Assert.Equal("layout-fragile: 4 nodes. It waits. Look.\n", _tool.Error);
    }

    [Fact]
    public async Task The_status_has_the_last_backup()
    {
        _node.Status = With() with
        {
            LastBackup = new() { TakenAt = Delayed.Since.AddYears(-5), Every = TimeSpan.FromSeconds(90) },
        };
        Assert.Equal(0, await _tool.RunAsync("status", "--check"));
        Assert.Matches(@"last backup: \d+ d.* ago, as of 2022-03-04 05:06:07 UTC, expected every 1 min 30 s", _tool.Output);
    }

    [Theory]
    [InlineData("7d", 0, "?every=7.00:00:00")]
    [InlineData("none", 0, "")]
    [InlineData("weekly", 2, null)]
    public async Task The_cluster_learns_how_often_to_expect_a_backup(string interval, int exitCode, string? query)
    {
        string? asked = null;
        _node.Status = With();
        _node.Answers["POST cluster/backups/expect"] = context =>
        {
            asked = Uri.UnescapeDataString($"{context.Request.QueryString}");
            return ClusterNodesTests.Accepted(context);
        };
        Assert.Equal((exitCode, query), (await _tool.RunAsync("backup", "expect", interval), asked));
    }

    private ClusterStatus With(params ClusterProblem[] problems) => ClusterNodesTests.StatusOf(_node) with { Problems = problems };
}
