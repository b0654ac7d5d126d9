using Actors.Server.Node;
using Actors.Server.Transport;

namespace Actors.Server.Health;

/// <summary>A silo that is a node serves while it votes. To see whether the other nodes vote, it asks them the way decisions do.</summary>
internal sealed class NodeServing(RegisterHost node, LiveNodes nodes, MembershipHost? membership = null) : IServing
{
    public string Who => $"Node {node.Name}";

    /// <summary>Asks no other node.</summary>
    public Task<string?> FindProblemAsync() => Task.FromResult(Problem());

    public async Task<string?> FindStartProblemAsync()
    {
        var silent = await FindSilentAsync();
        return node.Node.Layout.Nodes.Count - silent.Count is var voting && voting > silent.Count
            ? null
            : $"{voting} of {node.Node.Layout.Nodes.Count} nodes vote, and these do not: {string.Join(", ", silent)}.";
    }

    public async Task<string?> FindQuorumProblemAsync()
    {
        if (!node.IsRunning)
            return NotRunning;
        var missing = await FindSilentAsync();
        var layout = node.Node.Layout;
        var quorums = layout.Quorums;
        return layout.Covers(layout.Nodes.Except(missing))
            ? null
            : $"Too few nodes vote: {quorums.Classic} of the {quorums.Acceptors} acceptors of a "
                + $"register decide, and {string.Join(", ", missing.Select(node.Node.WithReason))} did not answer node {node.Name}.";
    }

    private string NotRunning => $"{Who} {node.WaitsBecause ?? "has not started yet, or is stopping."}";

    private string? Problem() =>
        !node.IsRunning ? NotRunning
        : (node.Node.NotVotingReason ?? membership?.Paxos.Running?.StoreProblem) is { } refusal ? $"{Who} does not vote: {refusal}"
        : nodes.Find(node.Name) is null ? $"{Who} is not an active member of the cluster."
        : null;

    /// <summary>The nodes that do not answer as acceptors, as far as this node sees.</summary>
    private async Task<IReadOnlyList<string>> FindSilentAsync()
    {
        var here = node.Node;
        var nodes = here.Layout.Nodes;
        var votes = await Task.WhenAll(nodes.Select(here.VotesAsync));
        return [.. nodes.Where((_, i) => !votes[i])];
    }
}
