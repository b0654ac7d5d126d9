using Actors.Infrastructure;
using Actors.Protocol.Node.Identity;
using Actors.Server.Operator;
using Actors.Server.Transport;

namespace Actors.Server.Tests;

/// <summary>The problems that a status shows by itself.</summary>
public sealed class NodeProblemsTests
{
    private static readonly DateTimeOffset Monday = new(2027, 1, 4, 0, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(3, 3, 3, null)]
    [InlineData(4, 3, 3, "add a fifth node")]
    [InlineData(5, 3, 5, "To tolerate two nodes down, run: actors acceptors 5")]
    [InlineData(5, 5, 3, "To tolerate two nodes down, run: actors acceptors 5")]
    [InlineData(7, 5, 5, null)]
    public void A_layout_that_tolerates_less_than_it_seems_is_a_notice(int nodes, int acceptors, int ofMembership, string? remedy)
    {
        var names = Enumerable.Range(1, nodes).Select(i => $"n{i}").ToList();
        var statuses = names.Select(
            (name, i) =>
                Answer(name, null, new(null, null, null, null, null, EpochSince: Monday.AddDays(i), MembershipAcceptors: ofMembership))
        );
        var status = StatusView.Of("c", new ClusterLayout(names, acceptors), [.. names.Select(Voting)], [.. statuses], []);
        Assert.False(status.ProblemList.NeedsAttention);
        Assert.Equal(remedy is null ? [] : [(ProblemNames.LayoutFragile, Monday)], status.Problems.Select(one => (one.Name, one.Since)));
        Assert.All(status.Problems, problem => Assert.Contains(remedy!, problem.Remedy, StringComparison.Ordinal));
    }

    [Fact]
    public void A_node_does_not_vote_since_it_refuses_or_was_last_alive()
    {
        MembershipNodeStatus[] statuses =
        [
            Answer("n1", null, null),
            Answer("n2", "Its store is damaged.", new(null, null, null, null, null, RefusesSince: Monday)),
            new("n3", Answers: false, "The node does not answer.", null, null, null, LastAlive: Monday.AddDays(1)),
        ];
        NodeView[] views = [Voting("n1"), Voting("n2") with { Answers = false }, Voting("n3") with { Answers = false }];
        Assert.Equal(
            [("n2", "Its store is damaged.", Monday), ("n3", "The node does not answer.", Monday.AddDays(1))],
            StatusView
                .Of("c", new ClusterLayout(["n1", "n2", "n3"], 3), views, statuses, [])
                .Problems.Where(problem => problem.Name == ProblemNames.NodeNotVoting)
                .Select(problem => (problem.Subject, problem.Detail, problem.Since))
        );
    }

    private static NodeView Voting(string node) => new(node, Answers: true, null, 1, Guid.Empty);

    private static MembershipNodeStatus Answer(string node, string? problem, NodeDetails? details) =>
        new(node, Answers: true, problem, 1, Guid.Empty, 1, Details: details, LastAlive: Monday.AddYears(1));
}
