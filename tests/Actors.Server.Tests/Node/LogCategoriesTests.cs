using Actors.Server.Node;

namespace Actors.Server.Tests;

/// <summary>The filters of users name the log categories of 0.4.</summary>
public sealed class LogCategoriesTests
{
    [Fact]
    public async Task A_start_logs_under_the_categories_of_the_last_release()
    {
        await using var nodes = await BareNodes.StartAsync();
        Assert.Equal("Actors.Server.Node.ClusterNode", CategoryOf("Node n1 votes: start 1"));
        Assert.Equal("Actors.Runtime.RegisterNode", CategoryOf("Node n1, incarnation 1"));
        Assert.Equal("Actors.Server.Node.SiloNode", LogCategories.Registers);
        Assert.Equal("Actors.Server.Operator.BackupWait", LogCategories.BackupWait);

        string CategoryOf(string text) => nodes.Log.All.First(line => line.Text.StartsWith(text, StringComparison.Ordinal)).Category;
    }
}
