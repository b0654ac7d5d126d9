using System.Numerics;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Tests.Identity;

/// <summary>A layout is written as one letter for the zone of each node, and '-' for a node without one. A set of nodes is a number with
/// a bit for each.</summary>
public sealed class SurvivalTests
{
    private static readonly RegisterKey[] Keys = [.. Enumerable.Range(0, 400).Select(number => new RegisterKey($"orders/{number}"))];

    [Theory]
    [InlineData("-", 1, 1, "", 0, "", false)]
    [InlineData("---", 3, 3, "", 1, "", false)]
    [InlineData("---", 3, 3, "1", 0, "", false)]
    [InlineData("------", 3, 5, "", 1, "", false)]
    [InlineData("-----", 5, 5, "", 2, "", false)]
    [InlineData("-----", 5, 3, "", 1, "", false)]
    [InlineData("aabbcc", 3, 5, "", 1, "abc", true)]
    [InlineData("aabbcc", 5, 5, "", 2, "abc", true)]
    [InlineData("aabbcc", 3, 5, "5", 0, "c", false)]
    [InlineData("aabbcc", 3, 5, "56", 0, "", false)]
    [InlineData("aabc", 3, 3, "", 1, "bc", false)]
    [InlineData("abc---", 3, 3, "", 1, "", false)]
    [InlineData("abcde", 5, 5, "1", 1, "bcde", true)]
    public void Examples(string zones, int acceptors, int ofMembership, string down, int nodes, string spared, bool anyZone)
    {
        var layout = Layout(zones, acceptors);
        var survival = Survival.Of([new(layout), new(Layout(zones, ofMembership))], [.. down.Select(node => $"n{node}")], ZonesOf(layout));
        Assert.Equal((nodes, spared, anyZone), (survival.Nodes, string.Concat(survival.Zones), survival.AnyZone));
    }

    [Fact]
    public void It_tells_exactly_what_is_survived_by_every_layout_of_up_to_seven_nodes_with_any_of_them_down()
    {
        var cases =
            from count in Enumerable.Range(3, 5)
            from zones in Groupings(count, count, 'a').Append(new string('-', count))
            from acceptors in (int[])[3, 5]
            from ofMembership in (int[])[3, 5]
            where Fits(zones, acceptors) && Fits(zones, ofMembership)
            select (Registers: Layout(zones, acceptors), Membership: Layout(zones, ofMembership));
        foreach (var (registers, membership) in cases)
        {
            var all = Enumerable.Range(0, 1 << registers.Nodes.Count).ToArray();
            var works = Array.ConvertAll(all, down =>
                Names(registers, ~down) is var up && registers.Covers(up) && membership.Covers(up) && 2 * up.Length > registers.Nodes.Count
            );
            var zones = ZonesOf(registers).ToDictionary(zone => zone.Key, zone => zone.Sum(node => 1 << registers.IndexOf(node)));
            foreach (var down in all)
            {
                var survival = Survival.Of([new(registers), new(membership)], Names(registers, down), ZonesOf(registers));
                var fewestFatal = all.Where(more => !works[down | more]).Min(more => BitOperations.PopCount((uint)more));
                Assert.Equal(Math.Max(0, fewestFatal - 1), survival.Nodes);
                var running = zones.Where(zone => (zone.Value & ~down) != 0).ToList();
                Assert.Equal(running.Where(zone => works[down | zone.Value]).Select(zone => zone.Key), survival.Zones);
                Assert.Equal(running.Count > 0 && running.Count == survival.Zones.Count, survival.AnyZone);
            }
        }
    }

    [Theory]
    [InlineData("aabbc-", 3, "aabbcc", 3, null)]
    [InlineData("aabbcc-", 5, "aabbccc", 5, null)]
    [InlineData("------", 3, "-----", 3, null)]
    [InlineData("------", 5, "-----", 5, null)]
    [InlineData("aabbcc", 3, "aabbcc", 5, null)]
    [InlineData("aabbcc", 5, "aabbcc", 5, 3)]
    public void It_promises_no_acceptor_that_still_inherits(string from, int acceptorsBefore, string to, int acceptors, int? remaining)
    {
        var present = Layout(to, acceptors, remaining);
        var succession = new Succession(Layout(from, acceptorsBefore), present, []);
        var awaited = present.Nodes.Select(node => succession.AwaitedBy(node, null)).ToList();
        var registers = Keys.Select(key =>
                (
                    Acceptors: present.AcceptorsOf(key).Sum(node => 1 << node),
                    Heirs: present.AcceptorsOf(key).Where(node => awaited[node]?.Invoke(key) == true).Sum(node => 1 << node)
                )
            )
            .Distinct()
            .ToList();
        var all = (1 << present.Nodes.Count) - 1;
        for (var unfinished = 0; unfinished <= all; unfinished++)
        for (var down = 0; down <= all; down++)
        {
            var fewest = registers.Min(key => BitOperations.PopCount((uint)(key.Acceptors & ~down & ~(key.Heirs & unfinished))));
            var spare = ServingLayout.Of(succession, Names(present, unfinished)).SpareWithout(Names(present, down));
            Assert.True(spare <= fewest - present.Quorums.Classic);
            if (unfinished == 0 || (unfinished == all && down == 0))
                Assert.Equal(fewest - present.Quorums.Classic, spare);
        }
    }

    [Theory]
    [InlineData("------", 3, 50, 50)]
    [InlineData("aabbcc", 3, 50, 50)]
    [InlineData("aabbc", 3, 50, 100)]
    [InlineData("aabbc", 5, 100, 100)]
    [InlineData("aaabbcc", 3, 33, 50)]
    [InlineData("aabbccd", 3, 41, 54)]
    public void The_nodes_of_a_small_zone_hold_more(string zones, int acceptors, int first, int last)
    {
        var shares = Shares.ByNode(Layout(zones, acceptors));
        Assert.Equal(first, 100 * shares["n1"], tolerance: 2.0);
        Assert.Equal(last, 100 * shares[$"n{zones.Length}"], tolerance: 2.0);
        Assert.Equal(shares["n1"], shares["n2"]);
        Assert.Equal(acceptors, shares.Values.Sum(), tolerance: 1e-9);
    }

    [Theory]
    [InlineData("------", 0.2)]
    [InlineData("aabbcc", 0)]
    public void Two_zones_hold_no_register_alone(string zones, double share) =>
        Assert.Equal(share, Shares.OnlyOn(Layout(zones, 3), ["n1", "n2", "n3", "n4"]), tolerance: 1e-9);

    /// <summary>Each way to put nodes into zones, with the larger zones first.</summary>
    private static IEnumerable<string> Groupings(int nodes, int sizeMax, char zone) =>
        nodes == 0
            ? [""]
            : from size in Enumerable.Range(1, Math.Min(nodes, sizeMax))
            from rest in Groupings(nodes - size, size, (char)(zone + 1))
            select new string(zone, size) + rest;

    private static bool Fits(string zones, int acceptors) =>
        zones.CountBy(zone => zone).Sum(zone => zone.Key == '-' ? zone.Value : Math.Min(zone.Value, acceptors / 2)) >= acceptors;

    private static ClusterLayout Layout(string zones, int acceptors, int? remaining = null) =>
        new(
            zones.Select((_, node) => $"n{node + 1}"),
            acceptors,
            remaining: remaining,
            zones: zones.Index().Where(node => node.Item != '-').ToDictionary(node => $"n{node.Index + 1}", node => $"{node.Item}")
        );

    private static ILookup<string, string> ZonesOf(ClusterLayout layout) => layout.Zones.ToLookup(node => node.Value, node => node.Key);

    private static string[] Names(ClusterLayout layout, int set) => [.. layout.Nodes.Where((_, node) => (set >> node & 1) == 1)];
}
