using System.Text.Json;
using Actors.Operations;
using Microsoft.AspNetCore.Http;

namespace Actors.Tool.Tests;

public sealed class FormatTests : FakeNodeTests
{
    private static readonly NodeStatus Upgraded = new()
    {
        Name = "n2",
        State = NodeState.Voting,
        LatestFormat = 14,
    };

    private static readonly ClusterStatus Due = new()
    {
        Format = 10,
        Decides = true,
        Problems = [],
        Nodes = [Upgraded],
    };

    [Theory]
    [InlineData("false")]
    [InlineData("true", "--despite-clients")]
    public async Task Begin_waits_for_a_format_that_is_due(string despiteClients, params string[] options)
    {
        var (asked, looks) = ("", 0);
        Node.Answers["GET cluster"] = context => context.Response.WriteAsJsonAsync(++looks < 3 ? Due : Due with { Format = 14 });
        Node.Answers["POST cluster/format/begin"] = context =>
        {
            asked = context.Request.Query["despiteClients"].ToString();
            return Accept(context);
        };
        Assert.Equal(0, await Tool.RunAsync(["format", "begin", .. options]));
        Assert.Equal(despiteClients, asked);
        Assert.StartsWith("The cluster works in format 14.", Tool.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Begin_names_what_the_format_still_waits_for()
    {
        Node.Status = Due with { EarlierClients = ["10.0.0.7"] };
        Node.Answers["POST cluster/format/begin"] = Accept;
        Assert.Equal(0, await Tool.RunAsync("format", "begin", "--json"));
        Assert.Equal("client 10.0.0.7", JsonDocument.Parse(Tool.Output).RootElement.GetProperty("waitsFor")[0].GetString());
    }

    [Theory]
    [InlineData("format", "hold")]
    [InlineData("status")]
    public async Task In_the_middle_of_an_upgrade_an_upgraded_node_is_asked(params string[] command)
    {
        await using var upgraded = await FakeNode.StartAsync();
        NodeStatus[] nodes = [Upgraded with { Name = "n1", LatestFormat = 10 }, Upgraded with { Address = upgraded.Address }];
        Node.Answers["GET cluster"] = context => context.Response.WriteAsJsonAsync(new { Format = 10, Nodes = nodes });
        upgraded.Status = Due with { Nodes = nodes, FormatHeld = true };
        upgraded.Answers["POST cluster/format/hold"] = Accept;
        Assert.Equal(0, await Tool.RunAsync(command));
        Assert.Contains("format 14 is held back", Tool.Output, StringComparison.Ordinal);
    }

    private static Task Accept(HttpContext context)
    {
        context.Response.StatusCode = StatusCodes.Status202Accepted;
        return Task.CompletedTask;
    }
}
