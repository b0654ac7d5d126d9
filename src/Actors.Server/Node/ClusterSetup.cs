using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Runtime;

namespace Actors.Server.Node;

/// <summary>Distinguishes a cluster from one that is set up anew under the same names: the first node that is asked binds
/// <see cref="NodeKeys.Setup"/>, and the id of the winning proposal is unique to this cluster.</summary>
internal static class ClusterSetup
{
    /// <param name="node">The node that was asked.</param>
    /// <param name="propose">Gets the register decided.</param>
    /// <returns>Null if no quorum answers.</returns>
    public static async Task<Proposal?> FindAsync(PaxosNode node, Func<RegisterKey, Proposal, Task<Outcome>> propose)
    {
        // A node that votes has its own store, so it need not ask the acceptors of this register again: they may be down.
        var votes = node.NotVotingReason is null;
        if (votes && FindStored(node) is { } known)
            return known;
        var own = new Proposal(ProposalId.New(), new RegisterValue(default, "text/plain"));
        var setup = (await propose(NodeKeys.Setup, own).ConfigureAwait(false)).Proposal;
        // A quorum has the decision. If this node's disk fails or hangs, the node only has to ask again after its next start.
        if (votes && setup is not null)
            node.LearnAsync(NodeKeys.Setup, setup).Ignore();
        return setup;
    }

    /// <summary>The decision in the node's own store; null if the store lacks it or cannot be read.</summary>
    private static Proposal? FindStored(PaxosNode node)
    {
        try
        {
            return node.Inspect(NodeKeys.Setup).Chosen;
        }
        catch (StoreException)
        {
            return null;
        }
    }
}
