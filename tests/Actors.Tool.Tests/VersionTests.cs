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
        const string Next = "0.5.0-dev+0123456789abcdef0123456789abcdef01234567";
        string?[] versions = [Next, "0.3.0-dev+776bd7d27ca2c1be6533020d8b70568f5fa979b8", Next, "0.5.0", null];
        await using var node = await FakeNode.StartAsync();
        var status = ClusterNodesTests.StatusOf([.. versions.Select(_ => node)]);
        node.Status = status with { Nodes = [.. status.Nodes.Zip(versions, (each, version) => each with { Version = version })] };
        var tool = new ToolLine();

        await tool.RunAsync("status", "--node", node.Address);

        Assert.Equal(
            ["version 0.5.0-dev+0123456: n1, n3", "version 0.4: n2", "version 0.5.0: n4"],
            tool.Output.Split('\n', StringSplitOptions.TrimEntries).Where(line => line.StartsWith("version", StringComparison.Ordinal))
        );
    }
}
