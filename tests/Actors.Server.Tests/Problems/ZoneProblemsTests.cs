using Actors.Operations;
using Actors.Protocol.Node.Identity;
using Actors.Server.Node.Start;
using Actors.Server.Operator;
using Actors.Server.Transport;

namespace Actors.Server.Tests;

/// <summary>The status of clusters with zones. Zones are written as one letter for each node, and '-' for a node without one.</summary>
public sealed class ZoneProblemsTests
{
    [Theory]
    [InlineData("aabbcc", "", true, "1 zone, or 1 node.")]
    [InlineData("aabbcc", "5", true, "zone c, but no node elsewhere.")]
    [InlineData("aabbcc", "56", true, "0 nodes.")]
    [InlineData("aabbcc", "45", false, "0 nodes.")]
    [InlineData("aabc", "", true, "zone b or c, or 1 node.")]
    [InlineData("------", "", true, "1 node.")]
    [InlineData("------", "56", false, "0 nodes.")]
    public void The_status_says_what_is_survived_now(string zones, string down, bool decides, string summary)
    {
        var status = StatusOf(Decided(zones), zones, down);
        Assert.Equal((decides, $"Fault tolerance: {summary}"), (status.Decides, status.Survives!.Summary));
    }

    [Fact]
    public void A_zone_is_not_survived_if_a_setting_puts_a_further_node_there() =>
        Assert.Equal(["b", "c"], StatusOf(Decided("aabbcc"), "aaabcc").Survives!.Zones);

    [Fact]
    public void A_move_is_shown_and_promises_no_zone_that_it_has_not_finished()
    {
        var moving = Decided("aab---").Planning(Decided("aab---").Members!, Zones("aabbcc"));
        var status = StatusOf(moving, "------");
        Assert.Equal("A move to zones is under way: 3 of 6 nodes have moved.", ZoneText.MoveOf(status));
        Assert.Equal("Fault tolerance: zone a, or 1 node.", status.Survives!.Summary);
        Assert.Empty(status.Problems);

        var waiting = StatusOf(moving, "------", down: "6").Problems.Single(problem => problem.Name == "zones-waiting");
        Assert.StartsWith("The move waits for n6.", waiting.Detail, StringComparison.Ordinal);

        var inheriting = StatusOf(moving.NextZone(), "------", hasInherited: false);
        Assert.Equal((true, 0), (inheriting.Decides, inheriting.Survives!.Nodes));
        Assert.False(StatusOf(moving.NextZone(), "------", down: "1", hasInherited: false).Decides);
    }

    [Theory]
    [InlineData("aabbcc", "aabbcc", "", "")]
    [InlineData("aabbcc", "------", "", "")]
    [InlineData("abc", "abc", "", "")]
    [InlineData("aabbc", "aabbc", "zones-uneven", "n5 in zone c holds 100 % of the data")]
    [InlineData("aabc", "aabc", "zone-too-large zones-uneven", "Add 1 node in other zones")]
    [InlineData("aabbcc", "aabbcd", "zone-differs", "name zone d, but the cluster counts it in zone c")]
    [InlineData("------", "------", "layout-fragile", "run 'actors zones'")]
    [InlineData("---", "abc", "zones-unused", "Run 'actors zones'")]
    [InlineData("---", "a--", "zones-unused", "none for n2, n3. Correct the settings, restart those nodes, and run 'actors zones'")]
    public void Problems_of_a_running_cluster(string zones, string settings, string names, string text) =>
        Has(StatusOf(Decided(zones), settings), names, text);

    [Theory]
    [InlineData("abc", "", "", "")]
    [InlineData("---", "", "", "")]
    [InlineData("abc", "3", "node-not-voting zones-waiting", "The move waits for n3")]
    [InlineData("aab", "", "zones-unused", "room for only 2")]
    [InlineData("ab-", "", "zones-unused", "none for n3. Correct the settings, and restart those nodes")]
    [InlineData("aaabc", "", "zones-unused layout-fragile", "The membership has 5 acceptors")]
    public void Problems_of_a_new_cluster(string settings, string down, string names, string text) =>
        Has(StatusOf(ClusterConfiguration.Serving with { AwaitsZones = true }, settings, down), names, text);

    [Fact]
    public void A_node_logs_once_for_each_zone_that_is_not_its_setting()
    {
        var log = new LogLines();
        var warning = new ZoneWarning("n1", "a", log.CreateLogger("zones"));
        warning.OnConfiguration(ClusterConfiguration.Serving with { AwaitsZones = true });
        warning.OnConfiguration(Decided("---").Planning(Decided("---").Members!, Zones("abc")));
        foreach (var zones in (string[])["abc", "---", "---", "dbc", "dbc", "abc"])
            warning.OnConfiguration(Decided(zones));
        Assert.Collection(
            log.All.Select(line => line.Text),
            line => Assert.Contains("name zone a, but the cluster has no zones. Run 'actors zones'", line, StringComparison.Ordinal),
            line => Assert.Contains("counts it in zone d", line, StringComparison.Ordinal)
        );
    }

    private static void Has(ClusterStatus status, string names, string text)
    {
        Assert.Equal(names, string.Join(' ', status.Problems.Select(problem => problem.Name)));
        Assert.Contains(text, string.Concat(status.Problems.Select(one => $"{one.Detail} {one.Remedy}")), StringComparison.Ordinal);
        Assert.All(status.Problems, problem => Assert.Equal(problem.Name is "zones-uneven" or "layout-fragile", problem.IsNotice));
    }

    private static ClusterStatus StatusOf(ClusterConfiguration configuration, string settings, string down = "", bool hasInherited = true)
    {
        var (names, named) = (Names(settings), Zones(settings));
        var details = new NodeDetails(null, null, null, null, null, MembershipAcceptors: OfMembership(settings));
        return StatusView.Of(
            "c",
            configuration.LayoutOf(StoreIds.Registers, new ClusterLayout(names, 3)),
            [.. names.Select(node => new NodeView(node, Answers: !down.Contains(node[1]), null, 1, Guid.Empty))],
            [.. names.Select(node => down.Contains(node[1]) ? new(node, Answers: false, "No answer.", null, null, null) : Answer(node))],
            []
        );

        MembershipNodeStatus Answer(string node) =>
            new(node, Answers: true, null, 1, Guid.Empty, 1, configuration.Epoch, HasInherited: hasInherited, Details: details)
            {
                Zone = named.GetValueOrDefault(node),
                Configuration = configuration,
            };
    }

    private static ClusterConfiguration Decided(string zones) =>
        ClusterConfiguration.Serving with
        {
            Members = new(
                Names(zones).ToDictionary(node => node, _ => ""),
                new Dictionary<string, int> { [StoreIds.Registers] = 3, [StoreIds.Clustering] = OfMembership(zones) },
                Zones: Zones(zones) is { Count: > 0 } some ? some : null
            ),
        };

    private static int OfMembership(string zones) => zones.Length < 5 ? 3 : 5;

    private static string[] Names(string zones) => [.. zones.Select((_, node) => $"n{node + 1}")];

    private static Dictionary<string, string> Zones(string zones) =>
        zones.Index().Where(node => node.Item != '-').ToDictionary(node => $"n{node.Index + 1}", node => $"{node.Item}");
}
