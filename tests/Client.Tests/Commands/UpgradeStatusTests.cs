using Actors.Operations;

namespace Actors.Client.Tests;

/// <summary>What an operator reads of an upgrade.</summary>
public sealed class UpgradeStatusTests
{
    [Theory]
    [InlineData("Voting", 3, "Voting", 3, null)]
    [InlineData("Voting", 4, "Voting", 3, "format 4 begins when all nodes vote and read it. It waits for n2.")]
    [InlineData("Voting", 4, "Refusing", 4, "format 4 begins when all nodes vote and read it. It waits for n2.")]
    [InlineData("Voting", 4, "Silent", null, "format 4 begins when all nodes vote and read it. It waits for n2.")]
    [InlineData("Voting", 4, "Voting", 4, "format 4 begins within seconds.")]
    public void A_format_that_some_nodes_read_is_shown_with_the_nodes_that_it_waits_for(
        string state1,
        int? latest1,
        string state2,
        int? latest2,
        string? next
    )
    {
        var nodes = new[] { Node("n1", state1, latest1), Node("n2", state2, latest2) };
        Assert.Equal(next, new ClusterStatus { Format = 3, Nodes = nodes }.Next);

        static NodeStatus Node(string name, string state, int? latest) =>
            new()
            {
                Name = name,
                State = Enum.Parse<NodeState>(state),
                LatestFormat = latest,
            };
    }

    [Fact]
    public void The_way_back_is_open_while_a_guest_holds_the_format()
    {
        var status = new ClusterStatus
        {
            Format = 16,
            Nodes = [new() { Name = "n1", LatestFormat = 17 }],
            EarlierGuests = ["web"],
        };
        Assert.Equal("Rollback to 0.9 is still possible.", status.WayBack);
        Assert.EndsWith("It waits for guest web.", status.Next, StringComparison.Ordinal);
        Assert.Equal("Rollback to 0.9 is no longer possible: that release cannot read format 17.", (status with { Format = 17 }).WayBack);
        Assert.Empty((status with { BeganWithThisRelease = true }).WayBack);
        Assert.Empty((status with { Nodes = [new() { Name = "n1", LatestFormat = 16 }] }).WayBack);
    }

    [Theory]
    [InlineData(10, false, false, "It waits for client a, client b. Upgrade or stop those clients")]
    [InlineData(10, true, false, "format 11 is held back until 'actors format begin'. It also waits for client a, client b.")]
    [InlineData(10, false, true, "format 11 begins within seconds. It does not wait for client a, client b.")]
    [InlineData(11, true, false, "The next format is held back")]
    public void Clients_and_a_hold_are_shown(int format, bool isHeld, bool despiteClients, string next)
    {
        var status = new ClusterStatus
        {
            Format = format,
            Nodes =
            [
                new()
                {
                    Name = "n1",
                    State = NodeState.Voting,
                    LatestFormat = 11,
                },
            ],
            EarlierClients = ["a", "b"],
            FormatHeld = isHeld,
            DespiteClients = despiteClients,
        };
        Assert.Contains(next, status.Next, StringComparison.Ordinal);
    }
}
