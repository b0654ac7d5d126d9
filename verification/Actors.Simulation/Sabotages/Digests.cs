using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Sabotages;

/// <summary>Mistakes that can only show where one acceptor sends a slot, and the others its digest.</summary>
internal abstract class DigestWorlds : Boundary
{
    public override void Prepare(WorldPlan plan) => plan.HaveDigests();
}

/// <summary>A read takes the vote of its source for the decision.</summary>
internal sealed class TrustTheSource : DigestWorlds
{
    public override AcceptorReply OnReceive(string node, string acceptor, RegisterMessage message, AcceptorReply reply) =>
        message.Message is Read { WithValue: true } && reply is Report { Accepted: { } pair } ? new Chosen(pair.Proposal) : reply;
}

/// <summary>A read counts every digest as a vote for the value that its source has sent.</summary>
internal sealed class AnyDigestFits : DigestWorlds
{
    private readonly Dictionary<(string Node, RegisterKey Key), Proposal> _sent = [];

    public override AcceptorReply OnReceive(string node, string acceptor, RegisterMessage message, AcceptorReply reply)
    {
        if (reply is not Report { Accepted: { } pair } report)
            return reply;
        if (!ValueDigest.Is(pair.Proposal))
            _sent[(node, message.Key)] = pair.Proposal;
        return _sent.TryGetValue((node, message.Key), out var value) ? report with { Accepted = pair with { Proposal = value } } : reply;
    }
}

/// <summary>A read takes an acceptor that shows only a digest for one that holds nothing.</summary>
internal sealed class DigestIsNothing : DigestWorlds
{
    public override AcceptorReply OnReceive(string node, string acceptor, RegisterMessage message, AcceptorReply reply) =>
        reply is Report { Accepted: { } pair } report && ValueDigest.Is(pair.Proposal) ? report with { Accepted = null } : reply;
}
