namespace Actors.Tool.Tests;

public sealed class VersionTests
{
    [Fact]
    public async Task The_tool_says_its_version()
    {
        var tool = new ToolLine();
        Assert.Equal(0, await tool.RunAsync("--version"));
        Assert.Matches(@"^\d+\.\d+\.\d+", tool.Output);
    }

    [Fact]
    public async Task The_status_names_the_release_or_commit_of_each_node()
    {
        const string Next = "0.10.0-dev+0123456789abcdef0123456789abcdef01234567";
        string?[] versions = [Next, Next, "0.10.0", null];
        await using var node = await FakeNode.StartAsync();
        var status = ClusterNodesTests.StatusOf([.. versions.Select(_ => node)]);
        node.Status = status with { Nodes = [.. status.Nodes.Zip(versions, (each, version) => each with { Version = version })] };
        var tool = new ToolLine();

        await tool.RunAsync("status", "--node", node.Address);

        Assert.Equal(
            ["version 0.10.0-dev+0123456: n1, n2", "version 0.10.0: n3"],
            tool.Output.Split('\n', StringSplitOptions.TrimEntries).Where(line => line.StartsWith("version", StringComparison.Ordinal))
        );
    }
}
