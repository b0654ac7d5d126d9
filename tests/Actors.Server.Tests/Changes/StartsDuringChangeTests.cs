using Actors.Protocol.Node.Identity;
using static Actors.Server.Tests.ChangeSteps;

namespace Actors.Server.Tests;

/// <summary>Nodes start while n1 has yet to inherit the registers of their starts, and n2 has lost its disk.</summary>
public sealed class StartsDuringChangeTests
{
    [Theory]
    [InlineData("n1")]
    [InlineData("n1 n3 n4")]
    public async Task The_heir_inherits_during_its_start_and_the_lost_node_is_replaced(string restarted)
    {
        var starting = restarted.Split(' ');
        await using var nodes = await BareNodes.StartAsync();
        await AddAsync(nodes, "n1");
        await DecideAllAsync(nodes["n1"], "shipped");
        foreach (var name in starting)
            while (!NeedsHeirToStart(nodes, name))
            {
                await nodes.StopAsync(name);
                await nodes.StartAsync(name);
            }
        await nodes.StopAsync("n1");
        await UntilAcceptedAsync(() => nodes["n2"].Changes.RemoveAsync("n4", othersMayBeDown: true));
        var epoch = nodes["n2"].Configuration.Epoch;
        await WaitAsync(() => InheritanceRecord.Of(nodes["n3"].Registers.Inspect) is { IsWhole: true } record && record.Epoch == epoch);
        await Task.WhenAll(starting.Append("n2").Select(nodes.StopAsync));
        Directory.Delete(nodes.DirectoryOf("n2"), recursive: true);

        await Task.WhenAll(starting.Append("n2").Select(name => nodes.StartAsync(name)));

        Assert.Null(nodes["n1"].NotVotingReason);
        await UntilAcceptedAsync(() => nodes["n3"].Changes.ReplaceAsync("n2"));
        await SettledAsync(nodes["n3"]);
        await Task.WhenAll(nodes.StopAsync("n3"), nodes.StopAsync("n4"));
        await DecideAllAsync(nodes["n2"], "cancelled");
    }

    /// <summary>Whether n1 is no acceptor of a register of the node's next start, as long as there are four nodes.</summary>
    private static bool NeedsHeirToStart(BareNodes nodes, string name)
    {
        var (bound, number, layout) = (nodes[name].Cluster.BoundName, nodes[name].Store.Records.LastStart + 1, nodes[name].Cluster.Layout);
        return new[] { NodeKeys.Start(bound, number), NodeKeys.Open(bound, number) }.Any(key =>
            !layout.AcceptorsOf(key).Contains(layout.IndexOf("n1"))
        );
    }
}
