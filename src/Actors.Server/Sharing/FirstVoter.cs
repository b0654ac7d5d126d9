using Actors.Server.Node;
using Actors.Server.Transport;

namespace Actors.Server.Sweeps;

/// <summary>The first node that votes runs the passes in the background. If two nodes do, they only waste work.</summary>
internal sealed class SweepTurn(RegisterHost host, LiveNodes nodes, SweepHealth health)
{
    /// <summary>Whether this node runs the passes of a subject. If another one does, this one forgets its failures.</summary>
    /// <exception cref="Exception">It is unknown, which is reported as a failed pass.</exception>
    public async Task<bool> IsOursAsync(string subject, CancellationToken cancellationToken)
    {
        try
        {
            if (await IsFirstAsync().WaitAsync(cancellationToken))
                return true;
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            health.OnFailed(subject, exception.Message);
            throw;
        }
        health.Forget(subject);
        return false;
    }

    private async Task<bool> IsFirstAsync()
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
