using Actors.Operations;

namespace Actors.Tool.Tests;

/// <summary>The commands of the chart's jobs, which run again with each upgrade.</summary>
public sealed class RepeatedJobTests : FakeNodeTests
{
    /// <summary>No name server is asked for a name with an empty label.</summary>
    private const string Gone = "db-3..invalid";

    [Theory]
    [InlineData("n2", Gone, true)]
    [InlineData("n2", "localhost", false)]
    [InlineData("n2", "", false)]
    [InlineData("n1", Gone, false)]
    public async Task A_removal_is_skipped_only_for_an_unlisted_node_without_a_host(string node, string host, bool skips)
    {
        Node.Status = ClusterNodesTests.StatusOf(Node);
        Tool.Environment["ACTORS_UNLESS_GONE"] = host;

        Assert.Equal(skips, await Tool.RunAsync("remove", node) == 0);
        Assert.Equal(skips, Tool.Output.StartsWith("skipped: ", StringComparison.Ordinal));
        Assert.Equal(!skips, Node.Asked.Any(call => call.StartsWith("POST cluster/remove", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData(Gone, 0)]
    [InlineData("localhost", 3)]
    public async Task A_removal_needs_no_cluster_if_the_host_is_gone(string host, int exitCode)
    {
        await Node.DisposeAsync();

        Assert.Equal(exitCode, await Tool.RunAsync("remove", "n2", "--unless-gone", host));
    }

    [Theory]
    [InlineData("true", 1, NodeState.Voting, true)]
    [InlineData("false", 1, NodeState.Voting, false)]
    [InlineData("true", 1, NodeState.Refusing, false)]
    [InlineData("true", 0, NodeState.Voting, false)]
    [InlineData("true", null, NodeState.Voting, false)]
    public async Task A_restore_is_skipped_only_after_a_finished_restore(string once, int? restores, NodeState state, bool skips)
    {
        var timeline = restores is { } count ? new Timeline("cluster", [.. Enumerable.Repeat(7L, count)]) : null;
        Node.Status = new()
        {
            Identity = timeline?.Cluster,
            Timeline = timeline?.Id,
            Nodes = [new() { Name = "n1", State = state }],
        };
        Tool.Environment["ACTORS_ONCE"] = once;

        Assert.Equal(skips, await Tool.RunAsync("restore", "no-such-backup") == 0);
        Assert.Contains(skips ? "skipped: " : "no-such-backup", Tool.Output + Tool.Error, StringComparison.Ordinal);
    }
}
