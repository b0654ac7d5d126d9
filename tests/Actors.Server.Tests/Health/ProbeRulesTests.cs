using Actors.Protocol.Node.Identity;
using Actors.Server.Health;
using Actors.Server.Operator;
using Actors.Server.Transport;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests;

public sealed class ProbeRulesTests
{
    /// <param name="nodes">Each of five nodes is up (+), down (-), restarted (r), of 0.7 (o), or answers only by its silo (?).</param>
    /// <param name="failing">Pairs of a prober and a probed node.</param>
    /// <param name="blamed">The nodes that are listed as unreachable.</param>
    /// <param name="tolerance">How many more nodes may fail.</param>
    [Theory]
    [InlineData("+++++", "", "", 2)]
    [InlineData("+++++", "12", "n2", 1)]
    [InlineData("+++++", "12 13", "n1", 1)]
    [InlineData("+++++", "12 34", "n2 n4", 0)]
    [InlineData("+++++", "11 12", "n1", 1)]
    [InlineData("++?++", "13 23", "n3", 1)]
    [InlineData("++?++", "", "", 2)]
    [InlineData("+????", "12 13 14 15", "n1", 0)]
    [InlineData("++-++", "13 23", "", 1)]
    [InlineData("++r++", "13 23", "", 2)]
    [InlineData("++o++", "13 23", "", 2)]
    public void The_nodes_that_count_reach_each_other(string nodes, string failing, string blamed, int tolerance)
    {
        var all = nodes.Select((how, i) => (Name: $"n{i + 1}", How: how)).ToList();
        var status = StatusView.Of(
            "c",
            new ClusterLayout(all.Select(node => node.Name), 5),
            [.. all.Select(node => new NodeView(node.Name, node.How != '-', null, 1, Guid.Empty))],
            [.. all.Select(node => StatusOf(node.Name, node.How))],
            []
        );

        var listed = status.Problems.Where(problem => problem is { Name: "node-unreachable", IsNotice: false });
        Assert.Equal((blamed, tolerance), (string.Join(' ', listed.Select(problem => problem.Subject)), status.Survives!.Nodes));

        MembershipNodeStatus StatusOf(string node, char how)
        {
            var faults = failing.Split(' ').Where(pair => pair.StartsWith(node[1])).Select(pair => FaultOf($"n{pair[1]}"));
            var probes = how == 'o' ? null : new ProbeReport(how == 'r' ? 2 : 1, null, null, [.. faults]);
            var details = how is '-' or '?' ? null : new NodeDetails(null, null, null, null, null) { Probes = probes };
            return new(node, details is not null, null, 1, Guid.Empty, 1, Details: details);
        }
    }

    /// <param name="rounds">A probe succeeds (+), or fails at the silo of that generation.</param>
    /// <param name="seconds">The time between rounds.</param>
    /// <param name="lasts">Whether the last round reports a fault.</param>
    [Theory]
    [InlineData("111", 10, true)]
    [InlineData("11111", 2, false)]
    [InlineData("11", 600, false)]
    [InlineData("111+", 10, false)]
    [InlineData("11+11", 10, false)]
    [InlineData("1112", 10, false)]
    public void Only_repeated_and_lasting_failures_count(string rounds, int seconds, bool lasts)
    {
        var time = new FakeTimeProvider();
        var history = new ProbeHistory(TimeSpan.FromSeconds(20), time);
        IReadOnlyList<ProbeFault> lasting = [];
        foreach (var round in rounds)
        {
            time.Advance(TimeSpan.FromSeconds(seconds));
            lasting = history.Add(round == '+' ? [] : [FaultOf("n1") with { Generation = round }]);
        }
        Assert.Equal(lasts, lasting.Count > 0);
    }

    private static ProbeFault FaultOf(string node) => new(node, 1, ProbeFault.Transport, "Refused.", "Open the port.");
}
