using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Proposing;

/// <summary>The latest generation that a proposer has heard of: see <see cref="PurgeList"/>. It passes each list that it learns on to all
/// nodes, so no purge depends on the process that began it.</summary>
internal sealed class KnownGeneration(Peers peers)
{
    private long _latest;

    /// <summary>The generation in which to ask about a register, unless the caller names one.</summary>
    public long Of(RegisterKey key) => _latest > 0 && PurgeList.Covers(key) ? _latest : 0;

    /// <summary>An acceptor has replied with its generation.</summary>
    /// <returns>The register of the list that it lacks; null if it lacks none.</returns>
    public RegisterKey? OnReply(RegisterMessage asked, OtherGeneration reply)
    {
        _latest = Math.Max(_latest, reply.Generation);
        return reply.Generation < asked.Generation ? PurgeList.KeyOf(reply.Generation + 1) : null;
    }

    /// <summary>An operation has found the winner of a register. A list is trimmed only when all nodes have applied it.</summary>
    public void OnDecided(RegisterKey key, Proposal winner, TimeSpan now)
    {
        if (PurgeList.GenerationOf(key) is not { } generation || !(winner == TrimmedSlot.Proposal || PurgeList.Is(winner.Value)))
            return;
        _latest = Math.Max(_latest, generation);
        if (winner == TrimmedSlot.Proposal)
            return;
        for (var node = 0; node < peers.All.Count; node++)
            peers.Post(node, new Envelope(null, 0, new RegisterMessage(key, new Learn(winner)), now), suspectsToo: true, now);
        peers.Hurry();
    }
}

/// <summary>The engine's own read of a list that a node lacks.</summary>
internal sealed class ListRead : Caller
{
    public static ListRead Instance { get; } = new();

    public override void Complete(Outcome outcome) => throw new InvalidOperationException("No caller waits for this read.");
}
