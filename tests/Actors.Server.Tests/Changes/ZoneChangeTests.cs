using static Actors.Server.Tests.ChangeSteps;

namespace Actors.Server.Tests;

/// <summary>Nodes move to zones, and change while they have them.</summary>
public sealed class ZoneChangeTests
{
    private static readonly string[] LastZone = ["n5", "n6"];

    [Fact(Explicit = true)]
    public async Task A_running_cluster_moves_by_one_command_and_then_replaces_the_disks_of_a_whole_zone()
    {
        await using var nodes = await BareNodes.StartAsync(6);
        var n1 = nodes["n1"];
        await UntilAcceptedAsync(() => n1.Changes.SetAcceptorsAsync(3));
        await WaitAsync(() => n1.Registers.Layout.Quorums is { Acceptors: 3, Remaining: null });
        await SettledAsync(n1);
        await DecideAllAsync(n1, "shipped");

        await UntilAcceptedAsync(() => n1.Changes.SetZonesAsync(Zones("aabbcc")));

        await SettledAsync(n1);
        var epoch = n1.Configuration.Epoch;
        Assert.Null(await n1.Changes.SetZonesAsync(Zones("AABBCC")));
        Assert.Equal(epoch, n1.Configuration.Epoch);
        await LoseAsync(nodes, LastZone);
        await DecideAllAsync(n1, "cancelled");
        Assert.Contains("replace them first", await n1.Changes.RemoveAsync("n5", othersMayBeDown: true));
        await nodes.StopAsync("n2");
        await nodes.StartAsync("n2");
        await Task.WhenAll(LastZone.Select(name => nodes.StartAsync(name)));
        foreach (var name in LastZone)
        {
            await UntilAcceptedAsync(() => n1.Changes.ReplaceAsync(name));
            await WaitAsync(() => nodes[name].NotVotingReason is null);
        }
        await UntilAcceptedAsync(() => n1.Changes.SetZonesAsync(new Dictionary<string, string> { ["n5"] = "d", ["n6"] = "d" }));
        await SettledAsync(n1);
        // Two replacements, the plan, and the new name.
        Assert.Equal(epoch + 4, n1.Configuration.Epoch);
        await Task.WhenAll(nodes.StopAsync("n1"), nodes.StopAsync("n2"));
        await DecideAllAsync(nodes["n6"], "cancelled");
    }

    /// <summary>Each of the two would wait for the other to finish as an heir.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_zone_that_loses_its_disks_during_a_removal_is_replaced_in_one_epoch(bool elsewhere)
    {
        await using var nodes = await StartAsync("aabbccd");
        var n1 = nodes["n1"];
        await WaitAsync(() => n1.Configuration is { AwaitsZones: false, Members.Zones: not null });
        await SettledAsync(n1);
        await DecideAllAsync(n1, "shipped");
        await LoseAsync(nodes, LastZone);
        await UntilAcceptedAsync(() => n1.Changes.RemoveAsync("n7", othersMayBeDown: true));
        if (elsewhere)
            Array.ForEach(LastZone, nodes.Relocate);
        await Task.WhenAll(LastZone.Select(name => nodes.StartAsync(name)));

        await UntilAcceptedAsync(() => n1.Changes.ReplaceAtAsync("n5", $"{nodes.AddressOf("n5")}", othersMayBeDown: elsewhere));

        Assert.Equal(LastZone, n1.Configuration.Replaced);
        // It may have finished by now, and then nothing is left to replace.
        await UntilAcceptedAsync(async () =>
            await n1.Changes.ReplaceAtAsync("n6", $"{nodes.AddressOf("n6")}") is not "n6 votes: its stores are not lost." and var refusal
                ? refusal
                : null
        );
        await SettledAsync(n1);
        await Task.WhenAll(nodes.StopAsync("n1"), nodes.StopAsync("n2"), nodes.StopAsync("n7"));
        await DecideAllAsync(nodes["n5"], "cancelled");
    }

    [Fact]
    public async Task A_new_cluster_takes_its_zones_when_the_last_node_comes_and_then_wants_one_of_each_added_node()
    {
        await using var nodes = new BareNodes();
        await Task.WhenAll(nodes.StartAsync("n1", options => options.Zone = "a"), nodes.StartAsync("n2", options => options.Zone = " B "));
        await nodes.StartAsync("n3", options => options.Zone = "c");
        var n1 = nodes["n1"];
        await WaitAsync(() => n1.Configuration.Members?.Zones is not null);
        Assert.Equal(Zones("abc"), n1.Registers.Layout.Zones);

        var name = nodes.Extend();
        var unnamed = nodes.StartAsync(name, options => options.Join = true);
        await Eventually.IsAsync("the node is refused", async () =>
            await n1.Changes.AddAsync(name, $"{nodes.AddressOf(name)}")
            == "n4 names no zone, and this cluster has zones: a, b, c. Start it with Zone or --zone, and retry."
        );
        await nodes.StopAsync(name);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => unnamed);
        var added = await AddAsync(nodes, "n1", "a");

        Assert.Equal("a", n1.Registers.Layout.ZoneOf(added));
        await SettledAsync(n1);
        Assert.Contains("have room for only 2", await n1.Changes.RemoveAsync("n2"));
    }

    [Fact]
    public async Task Zones_wait_for_the_command_and_wrong_ones_are_refused()
    {
        await using var nodes = new BareNodes();
        await nodes.StartAllAsync();
        await DecideAllAsync(nodes["n1"], "shipped");
        await RefusesAsync(null, "No node has a zone in its settings.");
        foreach (var (name, zone) in Zones("abc"))
        {
            await nodes.StopAsync(name);
            await nodes.StartAsync(name, options => options.Zone = zone);
        }
        var n1 = nodes["n1"];
        Assert.False(n1.Configuration.AwaitsZones);

        await RefusesAsync(Zones("aab"), "No zone may hold more than 1 of 3 acceptors, so a (n1, n2), b (n3) have room for only 2.");
        await RefusesAsync(Zones("ab"), "Every node needs a zone, and there is none for n3.");
        await RefusesAsync(Zones("abcd"), "There is no node 'n4'.");
        await RefusesAsync(Zones("ab/"), "'/' is not a valid zone name");
        await RefusesAsync(Zones("ab "), "'' is not a valid zone name");
        Assert.Empty(n1.Registers.Layout.Zones);
        await UntilAcceptedAsync(() => n1.Changes.SetZonesAsync());

        await SettledAsync(n1);
        Assert.Equal(Zones("abc"), n1.Registers.Layout.Zones);
        await DecideAllAsync(n1, "cancelled");
        await nodes.StopAsync("n3");
        await RefusesAsync(Zones("abd"), "n3 does not vote. A move to zones needs all nodes.");

        Task RefusesAsync(Dictionary<string, string>? zones, string why) =>
            Eventually.IsAsync(why, async () =>
                Assert.IsType<string>(await nodes["n1"].Changes.SetZonesAsync(zones)).StartsWith(why, StringComparison.Ordinal)
            );
    }

    private static Dictionary<string, string> Zones(string letters) =>
        letters.Index().ToDictionary(zone => $"n{zone.Index + 1}", zone => $"{zone.Item}");

    private static async Task<BareNodes> StartAsync(string letters)
    {
        var nodes = new BareNodes(letters.Length);
        await Task.WhenAll(Zones(letters).Select(zone => nodes.StartAsync(zone.Key, options => options.Zone = zone.Value)));
        return nodes;
    }

    private static async Task LoseAsync(BareNodes nodes, string[] names)
    {
        await Task.WhenAll(names.Select(nodes.StopAsync));
        foreach (var name in names)
            Directory.Delete(nodes.DirectoryOf(name), recursive: true);
    }
}
