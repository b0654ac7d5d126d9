using Actors.Server.Operator;
using Actors.Server.Transport;

namespace Actors.Server.Tests;

/// <summary>What operators hear of a node, from what its acceptors and its part in the clustering say.</summary>
public sealed class StatusViewTests
{
    [Theory]
    [InlineData(true, null, true, null, "Voting", null)]
    [InlineData(true, null, true, "The disk is full.", "Refusing", "The node's membership store: The disk is full.")]
    [InlineData(true, "Not its own.", true, "The disk is full.", "Refusing", "Not its own.")]
    [InlineData(true, "Not its own.", false, "The node does not answer.", "Refusing", "Not its own.")]
    [InlineData(true, null, false, "The node does not answer.", "Voting", null)]
    [InlineData(false, "No answer.", true, null, "Refusing", "The node is up, but its silo does not answer: No answer.")]
    [InlineData(false, "No answer.", true, "The disk is full.", "Refusing", "The disk is full.")]
    [InlineData(false, "No answer.", false, "The node does not answer.", "Silent", "The node does not answer.")]
    public void A_node_votes_only_if_both_of_its_stores_do(
        bool answers,
        string? problem,
        bool clusteringAnswers,
        string? clusteringProblem,
        string state,
        string? shown
    )
    {
        var view = new NodeView("n1", answers, problem, 1, Guid.NewGuid());
        var status = new MembershipNodeStatus("n1", clusteringAnswers, clusteringProblem, 1, Guid.NewGuid(), 1);
        var model = StatusView.Of(view, status, "127.0.0.1:7100");
        Assert.Equal((state, shown, answers || clusteringAnswers), (model.State.ToString(), model.Problem, model.Answers));
    }
}
