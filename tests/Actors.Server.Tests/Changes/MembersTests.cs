using static Actors.Server.Tests.ChangeSteps;

namespace Actors.Server.Tests;

/// <summary>Nodes are added to a cluster and removed from it, while it decides.</summary>
public sealed class MembersTests
{
    /// <summary>Each time the registers find other acceptors, and those have forgotten nothing that was decided.</summary>
    [Fact]
    public async Task A_cluster_replaces_all_its_first_nodes_by_others_and_forgets_nothing()
    {
        await using var nodes = await BareNodes.StartAsync();
        await DecideAllAsync(nodes["n1"], "shipped");
        foreach (var old in new[] { "n1", "n2", "n3" })
        {
            var added = await AddAsync(nodes, old);
            await RemoveAsync(nodes, added, old);
            await nodes.StopAsync(old);
            await DecideAllAsync(nodes[added], "cancelled");
        }
        string[] present = ["n4", "n5", "n6"];
        Assert.All(present, name => Assert.Equal(7, nodes[name].Configuration.Epoch));

        await Task.WhenAll(present.Select(nodes.StopAsync));
        await Task.WhenAll(present.Select(name => nodes.StartAsync(name)));

        Assert.All(present, name => Assert.Null(nodes[name].NotVotingReason));
        await DecideAllAsync(nodes["n5"], "cancelled");
    }

    [Fact]
    public async Task A_node_that_was_down_during_the_change_finds_the_others_whatever_list_it_has()
    {
        await using var nodes = await BareNodes.StartAsync();
        await AddAsync(nodes, "n1");
        await nodes.StopAsync("n3");
        Assert.Contains("n3 does not vote", await nodes["n1"].Changes.RemoveAsync("n2"));
        Assert.Null(await nodes["n1"].Changes.RemoveAsync("n2", othersMayBeDown: true));
        await WaitAsync(() => nodes["n4"].Configuration.Epoch == 3);
        var refusal = await nodes["n1"].Changes.RemoveAsync("n4", othersMayBeDown: true);
        Assert.Contains("Another change is under way", refusal);
        Assert.Equal(["status", "--node", $"{nodes.AddressOf("n1")}"], await Pasted.ArgumentsAsync(refusal!, "actors status"));

        await WaitAsync(() => nodes["n2"].Configuration.Epoch == 3);
        Assert.Contains("Keep its data directory", nodes["n2"].NotVotingReason);

        await nodes.StartAsync("n3");

        await SettledAsync(nodes["n1"]);
        await nodes.Log.WaitAsync("Node n2: The cluster has removed this node, and the other nodes have copied its data.");
        await nodes.StopAsync("n2");
        await DecideAllAsync(nodes["n3"], "shipped");
    }

    /// <summary>Its new stores inherit what the lost ones had, and what they had yet to inherit.</summary>
    [Fact]
    public async Task A_node_that_loses_its_disk_while_another_one_is_removed_is_replaced()
    {
        await using var nodes = await BareNodes.StartAsync();
        await AddAsync(nodes, "n1");
        await DecideAllAsync(nodes["n1"], "shipped");
        await nodes.StopAsync("n3");
        Directory.Delete(nodes.DirectoryOf("n3"), recursive: true);
        Assert.Null(await nodes["n1"].Changes.RemoveAsync("n2", othersMayBeDown: true));
        await WaitAsync(() => nodes["n1"].Configuration.Epoch == 3);
        await nodes.StartAsync("n3");
        await UntilAcceptedAsync(() => nodes["n1"].Changes.ReplaceAsync("n3"));
        await SettledAsync(nodes["n1"]);
        await nodes.StopAsync("n2");
        await nodes.StopAsync("n1");
        await DecideAllAsync(nodes["n3"], "cancelled");
    }

    [Fact]
    public async Task A_removed_node_tells_what_it_holds_and_says_that_it_does_not_vote()
    {
        await using var nodes = await BareNodes.StartAsync();
        await AddAsync(nodes, "n1");
        await RemoveAsync(nodes, "n1", "n2");
        await WaitAsync(() => nodes["n2"].NotVotingReason?.Contains("removed this node", StringComparison.Ordinal) == true);
        Assert.Null(await nodes["n1"].Changes.RemoveAsync("n2"));
        await SettledAsync(nodes["n1"]);
        await nodes.StopAsync("n2");

        await nodes.StartAsync("n2");

        Assert.Contains("removed this node", nodes["n2"].NotVotingReason);
        await WaitAsync(() => nodes["n2"].NotVotingReason!.EndsWith("its data directory may be deleted.", StringComparison.Ordinal));
        Assert.Contains(await nodes["n1"].Reporter.StatusAsync(default), node => node.Node == "n2" && node.Problem is not null);
        await nodes.StopAsync("n2");
        Assert.DoesNotContain(await nodes["n1"].Reporter.StatusAsync(default), node => node.Node == "n2");
        // With its old disk it cannot come back.
        Assert.Contains("does not answer", await nodes["n1"].Changes.AddAsync("n2", $"{nodes.AddressOf("n2")}"));
        await nodes.StartAsync("n2");
        Assert.Contains("were used before", await nodes["n1"].Changes.AddAsync("n2", $"{nodes.AddressOf("n2")}"));
    }

    [Fact]
    public async Task A_change_that_makes_no_sense_is_refused_with_what_to_do()
    {
        await using var nodes = await BareNodes.StartAsync();
        Assert.Contains("3 nodes keep each register, and 2 would be left", await nodes["n1"].Changes.RemoveAsync("n2"));
        Assert.Contains("There is no node 'n9'", await nodes["n1"].Changes.RemoveAsync("n9"));
        Assert.Contains("Start it with an empty data directory and --join first", await nodes["n1"].Changes.AddAsync("n4", "127.0.0.1:1"));
        Assert.Contains("is not host:port", await nodes["n1"].Changes.AddAsync("n4", "n4"));
        Assert.Contains("not a valid node name", await nodes["n1"].Changes.AddAsync("n/4", "127.0.0.1:1"));
        Assert.Null(await nodes["n1"].Changes.AddAsync("n3", $"{nodes.AddressOf("n3")}"));
        Assert.Equal(1, nodes["n1"].Configuration.Epoch);
    }

    /// <summary>The cluster was set up with three nodes, so with three acceptors.</summary>
    [Fact]
    public async Task With_five_acceptors_two_nodes_may_be_down_and_with_three_again_two_may_be_removed()
    {
        await using var nodes = await BareNodes.StartAsync();
        await DecideAllAsync(nodes["n1"], "shipped");
        Assert.Contains("5 acceptors need 5 nodes", await nodes["n1"].Changes.SetAcceptorsAsync(5));
        Assert.Contains("3 or 5", await nodes["n1"].Changes.SetAcceptorsAsync(4));
        Assert.Null(await nodes["n1"].Changes.SetAcceptorsAsync(3));
        await AddAsync(nodes, "n1");
        await AddAsync(nodes, "n2");

        await UntilAcceptedAsync(() => nodes["n1"].Changes.SetAcceptorsAsync(5));

        await SettledAsync(nodes["n1"]);
        Assert.Contains("4 would be left", await nodes["n1"].Changes.RemoveAsync("n1"));
        await Task.WhenAll(nodes.StopAsync("n1"), nodes.StopAsync("n2"));
        await DecideAllAsync(nodes["n5"], "cancelled");
        Assert.Contains("n1, n2 do not vote", await nodes["n5"].Changes.SetAcceptorsAsync(3));
        await Task.WhenAll(nodes.StartAsync("n1"), nodes.StartAsync("n2"));

        await UntilAcceptedAsync(() => nodes["n5"].Changes.SetAcceptorsAsync(3));

        await WaitAsync(() => nodes["n5"].Registers.Layout.Quorums is { Acceptors: 3, Remaining: null });
        foreach (var old in new[] { "n1", "n2" })
        {
            await RemoveAsync(nodes, "n5", old);
            await nodes.StopAsync(old);
        }
        await DecideAllAsync(nodes["n4"], "cancelled");
    }
}
