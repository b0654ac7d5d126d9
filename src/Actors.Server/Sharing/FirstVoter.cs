using Actors.Server.Node;
using Actors.Server.Transport;

namespace Actors.Server.Sharing;

/// <summary>Gives the turn for work in the background to the first node that votes. Two nodes may both have it for a while, so the work
/// must be safe to do twice.</summary>
internal sealed class FirstVoter(RegisterHost host, LiveNodes nodes)
{
    public async Task<bool> HasTurnAsync()
    {
        var node = host.Node;
        if (node.NotVotingReason is not null)
            return false;
        foreach (var earlier in node.Layout.Nodes.TakeWhile(name => name != node.Name))
            if (nodes.Find(earlier) is not null && await node.VotesAsync(earlier))
                return false;
        return true;
    }
}
