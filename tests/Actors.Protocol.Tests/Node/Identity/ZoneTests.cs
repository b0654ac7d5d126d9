using System.Text;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Tests.Identity;

/// <summary>A layout is written as one letter for the zone of each node, and '-' for a node without one.</summary>
public sealed class ZoneTests
{
    private static readonly RegisterKey[] Keys = [.. Enumerable.Range(0, 1500).Select(number => new RegisterKey($"orders/{number}"))];

    public static TheoryData<string, int> Layouts =>
        new()
        {
            { "abc", 3 },
            { "aabbcc", 3 },
            { "aabbcc", 5 },
            { "aabbc", 5 },
            { "aaabc", 3 },
            { "aaabbcc", 5 },
            { "aabbccd", 3 },
            { "aa-b--", 3 },
            { "------", 5 },
        };

    [Theory, MemberData(nameof(Layouts))]
    public void No_zone_holds_a_majority_of_any_register(string zones, int acceptors)
    {
        var layout = Layout(zones, acceptors);
        foreach (var chosen in Keys.Select(key => AcceptorsOf(layout, key)))
        {
            Assert.Equal(acceptors, chosen.Distinct().Count());
            Assert.All(chosen.CountBy(node => layout.ZoneOf(node) ?? node), zone => Assert.True(zone.Value <= acceptors / 2));
        }
    }

    [Theory, MemberData(nameof(Layouts))]
    public void Nodes_cover_a_layout_exactly_if_every_register_has_a_quorum_among_them(string zones, int acceptors)
    {
        var layout = Layout(zones, acceptors);
        var sets = Keys.Select(key => layout.AcceptorsOf(key).Sum(node => 1 << node)).Distinct().ToList();
        for (var up = 0; up < 1 << zones.Length; up++)
            Assert.Equal(
                sets.TrueForAll(set => int.PopCount(set & up) >= layout.Quorums.Classic),
                layout.Covers(layout.Nodes.Where((_, node) => (up >> node & 1) == 1).Append("a-stranger"))
            );
    }

    [Fact]
    public void Nodes_that_are_each_alone_in_a_zone_place_as_without_zones_but_accept_no_batch_of_that_layout()
    {
        var (without, alone) = (Layout("-------", 3), Layout("abcdefg", 3));
        Assert.All(Keys, key => Assert.Equal(without.AcceptorsOf(key), alone.AcceptorsOf(key)));
        Assert.NotEqual(without.Fingerprint, alone.Fingerprint);
    }

    [Fact]
    public void A_zone_that_is_named_like_a_node_does_not_contain_it()
    {
        var layout = new ClusterLayout(["n1", "n2", "n3"], 3, zones: new Dictionary<string, string> { ["n1"] = "n2" });
        Assert.Equal(2, layout.MostAcceptorsAmong(["n1", "n2"]));
    }

    [Fact]
    public void The_three_acceptors_of_a_register_are_among_its_five() =>
        Assert.All(Keys, key =>
            Assert.Subset(AcceptorsOf(Layout("aaabbbccd", 5), key).ToHashSet(), AcceptorsOf(Layout("aaabbbccd", 3), key).ToHashSet())
        );

    [Theory]
    [InlineData("aaabbb", 3, 3, "No zone may hold more than 1 of 3 acceptors, so a (n1, n2, n3), b (n4, n5, n6) have room for only 2.")]
    [InlineData("aaa", 3, 3, "No zone may hold more than 1 of 3 acceptors, so a (n1, n2, n3) has room for only 1.")]
    [InlineData("aaabc", 5, 3, "The membership has 5 acceptors. No zone may hold more than 2 of 5 acceptors")]
    [InlineData("aaabc", 3, 5, "The registers have 5 acceptors.")]
    [InlineData("abc", 1, 1, "Zones need 3 or 5 acceptors.")]
    [InlineData("aabb-", 3, 3, "Every node needs a zone, and there is none for n5.")]
    public void Zones_without_room_for_the_acceptors_are_refused(string zones, int membership, int registers, string refusal) =>
        Assert.StartsWith(
            refusal,
            Members(new string('-', zones.Length), membership, registers).ProblemOf(Zones(zones)),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("------", "aabbcc", 5, 3, 6)]
    [InlineData("---------", "abcabcabc", 5, 5, 9)]
    [InlineData("---", "abc", 3, 3, 1)]
    [InlineData("aabbcc", "aabbdd", 5, 3, 1)]
    [InlineData("aabc", "abbc", 3, 3, 1)]
    [InlineData("aabbc", "ababc", 5, 3, 4)]
    [InlineData("aabbcc", "abcabc", 5, 3, 4)]
    public void Each_step_of_a_move_gives_a_register_at_most_one_heir_which_inherits(
        string from,
        string to,
        int membership,
        int registers,
        int stepsMax
    )
    {
        var first = Layout(from, registers);
        var (present, steps) = (ClusterConfiguration.Serving.Planning(Members(from, membership, registers), Zones(to)), 0);
        Assert.Empty(present.HeirsOf(first));
        for (; present.Members!.PlannedZones is not null; steps++)
        {
            Assert.True(steps < stepsMax);
            present = ClusterConfiguration.Decode(present.NextZone().Proposal.Value);
            foreach (
                var succession in new[] { StoreIds.Clustering, StoreIds.Registers }.Select(store => present.SuccessionOf(store, first)!)
            )
            foreach (var key in Keys[..200])
            {
                var heirs = AcceptorsOf(succession.Present, key).Except(AcceptorsOf(succession.Before, key)).ToList();
                Assert.True(heirs.Count <= 1);
                Assert.All(heirs, heir => Assert.True(succession.AwaitedBy(heir, null)?.Invoke(key)));
            }
        }
        Assert.Equal(Zones(to), present.Members.Zones);
    }

    [Fact]
    public void A_new_name_of_a_zone_has_no_heirs() =>
        Assert.Empty(
            ClusterConfiguration.Serving.Planning(Members("aabbcc", 5, 3), Zones("aabbdd")).NextZone().HeirsOf(Layout("------", 3))
        );

    [Fact]
    public void An_heir_needs_no_node_of_its_own_zone_and_all_others()
    {
        var present = (ClusterConfiguration.Serving with { Members = Members("aabbcc", 5, 3) }).Replacing("n5");
        var succession = present.SuccessionOf(StoreIds.Registers, Layout("------", 3))!;
        Assert.True(succession.AreEnough(["n1", "n2", "n3", "n4"]));
        Assert.False(succession.AreEnough(["n1", "n2", "n3", "n6"]));
    }

    [Fact]
    public void A_configuration_with_zones_has_a_lasting_form() =>
        Assert.Equal(
            """
            {"epoch":2,"generations":{},"format":10,"members":{"nodes":{"n1":"h:1","n2":"h:1","n3":"h:1"},
            "acceptors":{"clustering":3,"registers":3},"zones":{"n1":"a"},"plannedZones":{"n1":"a","n2":"b","n3":"c"}},"awaitsZones":true}
            """.ReplaceLineEndings(""),
            Encoding.UTF8.GetString(
                (ClusterConfiguration.First.In(10) with { AwaitsZones = true })
                    .Planning(Members("a--", 3, 3), Zones("abc"))
                    .Proposal.Value.Bytes.Span
            )
        );

    private static Dictionary<string, string> Zones(string letters) =>
        letters.Index().Where(zone => zone.Item != '-').ToDictionary(zone => $"n{zone.Index + 1}", zone => $"{zone.Item}");

    private static IEnumerable<string> Names(string letters) => letters.Select((_, node) => $"n{node + 1}");

    private static ClusterLayout Layout(string zones, int acceptors) => new(Names(zones), acceptors, zones: Zones(zones));

    private static ClusterMembers Members(string zones, int membership, int registers) =>
        new(
            Names(zones).ToDictionary(node => node, _ => "h:1"),
            new Dictionary<string, int> { [StoreIds.Clustering] = membership, [StoreIds.Registers] = registers },
            Zones: Zones(zones) is { Count: > 0 } some ? some : null
        );

    private static string[] AcceptorsOf(ClusterLayout layout, RegisterKey key) =>
        Array.ConvertAll(layout.AcceptorsOf(key), node => layout.Nodes[node]);
}
