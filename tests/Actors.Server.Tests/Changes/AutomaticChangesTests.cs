using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Server.Changes;
using Actors.Server.Clustering;
using Actors.Server.Node;
using Actors.Server.Transport;

namespace Actors.Server.Tests;

/// <summary>Nodes of a build that reads one more format than this one, beside nodes of this one.</summary>
public sealed class AutomaticChangesTests
{
    private const int Later = FormatRange.First + 1;

    private static readonly FormatRange Old = new(FormatRange.First, FormatRange.First),
        New = new(FormatRange.First, Later);

    [Fact]
    public async Task Nodes_are_upgraded_one_by_one_and_back_until_all_read_the_next_format()
    {
        await using var nodes = await BareNodes.StartAsync();
        await RestartAsync(nodes, New, "n1", "n2");
        await RestartAsync(nodes, Old, "n2", "n1");
        Assert.All(nodes.Names, name => Assert.Equal(FormatRange.First, nodes[name].Configuration.Format));

        await RestartAsync(nodes, New, nodes.Names);

        await WorkInAsync(nodes, Later);
        Assert.All(nodes.Names, name => Assert.Null(nodes[name].NotVotingReason));
        await nodes.StopAsync("n3");
        nodes.Formats = Old;
        var refused = await Assert.ThrowsAsync<ClusteringException>(() => nodes.StartAsync("n3"));
        Assert.Equal(
            "The cluster works in format 4, and this version reads formats 3 to 3. Install a later version here.",
            refused.Message
        );
        await nodes.StopAsync("n3");
        await RestartAsync(nodes, New, "n3");
        Assert.Null(nodes["n3"].NotVotingReason);
    }

    [Fact]
    public async Task Nodes_that_all_propose_the_step_at_once_agree()
    {
        await using var nodes = new BareNodes { Formats = New };
        await nodes.StartAllAsync();
        await WorkInAsync(nodes, Later);
        Assert.All(nodes.Names, name => Assert.Equal(2, nodes[name].Configuration.Epoch));
    }

    /// <summary>The node that proposed the step was killed, and another one was down.</summary>
    [Fact]
    public async Task A_step_that_was_decided_goes_on_without_the_node_that_proposed_it()
    {
        await using var nodes = new BareNodes(5) { Formats = New };
        await Task.WhenAll(nodes.Names.SkipLast(1).Select(name => nodes.StartAsync(name)));
        await ProposeAsync(nodes["n1"]);
        await nodes.StopAsync("n1");

        await nodes.StartAsync("n5");

        await WaitAsync("n5 follows", () => nodes["n5"].Configuration.Format == Later);
        await nodes.StartAsync("n1");
        await WorkInAsync(nodes, Later);
    }

    /// <summary>What the rule prevents, and what happens to a node that goes back at the moment of the step.</summary>
    [Fact]
    public async Task A_node_that_does_not_read_the_new_format_stops_voting_and_says_what_to_install()
    {
        await using var nodes = new BareNodes();
        var old = nodes.StartAsync("n3");
        nodes.Formats = New;
        await Task.WhenAll(old, nodes.StartAsync("n1"), nodes.StartAsync("n2"));

        await ProposeAsync(nodes["n1"]);

        await WaitAsync("n3 refuses", () => nodes["n3"].NotVotingReason?.Contains("Install a later version") == true);
        Assert.NotNull(nodes["n3"].Gate.NotVotingReason);
        await Eventually.IsAsync("the others go on", async () =>
            (await nodes["n2"].Registers.ReadAsync(new RegisterKey("orders/1"), CancellationToken.None)).Kind == OutcomeKind.Undecided
        );
    }

    [Fact]
    public void The_step_waits_until_every_node_votes_in_the_present_configuration_and_reads_the_format()
    {
        var ready = Node("n1", New);
        Assert.Equal(Later, Next(ready, ready, ready)?.Format);
        Assert.Null(Next(ready, ready, Node("n3", Old)));
        Assert.Null(Next(ready, ready, Node("n3", null)));
        Assert.Null(Next(ready, ready));
        Assert.Null(Next(ready, ready, ready with { NotVotingReason = "It inherits." }));
        Assert.Null(Next(ready, ready, ready with { HasInherited = false }));
        Assert.Null(Next(ready, ready, ready with { Configuration = ClusterConfiguration.First.Replacing("n2") }));

        static ClusterConfiguration? Next(params NodeDescription[] nodes) =>
            AutomaticChanges.Next(ClusterConfiguration.First, nodes, all: 3);

        static NodeDescription Node(string name, FormatRange? formats) =>
            new(name, ClusterIdentity.New("c", ["n1", "n2", "n3"]), default, 1, null, true, false, false, false, 1, null, null, null)
            {
                Formats = formats,
            };
    }

    private static async Task RestartAsync(BareNodes nodes, FormatRange formats, params IEnumerable<string> names)
    {
        nodes.Formats = formats;
        foreach (var name in names)
        {
            await nodes.StopAsync(name);
            await nodes.StartAsync(name);
        }
    }

    private static Task WorkInAsync(BareNodes nodes, int format) =>
        WaitAsync($"all work in format {format}", () => nodes.Names.All(name => nodes[name].Configuration.Format == format));

    private static Task WaitAsync(string what, Func<bool> condition) => Eventually.IsAsync(what, () => Task.FromResult(condition()));

    private static Task ProposeAsync(ClusterNode node) => node.DecideAsync(ClusterConfiguration.Serving.In(Later));
}
