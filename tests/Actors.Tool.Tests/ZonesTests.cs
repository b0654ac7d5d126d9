using Microsoft.AspNetCore.Http;

namespace Actors.Tool.Tests;

public sealed class ZonesTests : FakeNodeTests
{
    [Theory]
    [InlineData("")]
    [InlineData("n1=a,n2=b", "n1=a", "n2=b")]
    [InlineData("n1=eu-1a,n2=b", "n1=EU-1a,", "n2=b")]
    [InlineData("n1=a,n2=b", "n1=a, n2=b", "n1=a")]
    public async Task The_zones_reach_the_node_however_they_are_typed(string expected, params string[] typed)
    {
        string? asked = null;
        Node.Status = new()
        {
            Settled = true,
            Epoch = 8,
            Nodes = [],
        };
        Node.Answers["POST cluster/zones"] = context =>
        {
            (asked, context.Response.StatusCode) = (context.Request.Query["zones"].ToString(), StatusCodes.Status202Accepted);
            return Task.CompletedTask;
        };
        Assert.Equal(0, await Tool.RunAsync(["zones", .. typed]));
        Assert.Equal(expected, asked);
        Assert.StartsWith("All nodes are in their zones.", Tool.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("n1", "is not of the form node=zone")]
    [InlineData("n1=", "is not of the form node=zone")]
    [InlineData("n1=a/b", "'a/b' is not a valid zone name")]
    [InlineData("n1=a,n1=b", "n1 is given two zones")]
    public async Task A_wrong_list_is_a_bad_argument(string typed, string error)
    {
        Assert.Equal(2, await Tool.RunAsync("zones", typed));
        Assert.Contains(error, Tool.Error, StringComparison.Ordinal);
    }
}
