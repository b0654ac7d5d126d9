using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Proposing;

/// <summary>
/// Finds the last decided slot of a log without gaps in the replies of nodes to one <see cref="ReadLast"/>. A reply says what replies to
/// <see cref="Read"/> would say of its slot and of all later ones, and is judged by the same quorums. So a slot is the last one if it is
/// seen to be chosen, and a classic quorum of the acceptors of the next one has accepted nothing there.
/// </summary>
/// <remarks>Linearizable: the next slot was undecided at some moment of the search, and no writer proposes for it before this one is
/// decided. The search finishes no open decision: without a proof, the caller reads slots one by one.</remarks>
/// <param name="layout">The nodes, in the epoch of all replies.</param>
/// <param name="log">The name of the log.</param>
internal sealed class LastSlotSearch(ClusterLayout layout, string log)
{
    private readonly LastSlot?[] _replies = new LastSlot?[layout.Nodes.Count];

    // Those of all slots; null if each slot has its own.
    private readonly int[]? _acceptors = layout.AcceptorsOfAll
        ?? (new SlotKey(log, 0).Key is var first && layout.IsColocated(first) ? layout.AcceptorsOf(first) : null);

    /// <summary>Whether so many nodes have replied that they include a classic quorum of every slot.</summary>
    public bool HasQuorums =>
        _acceptors?.Count(node => _replies[node] is not null) >= layout.Quorums.Classic
        || layout.Covers(layout.Nodes.Where((_, node) => _replies[node] is not null));

    /// <summary>The outcome without a proof: the latest slot that any node has shown and not forgotten.</summary>
    public Outcome Guess =>
        new(OutcomeKind.Unknown, null, Answered, 0)
        {
            Slot = _replies.Max(reply => reply?.State == TrimmedSlot.State ? reply.Slot + 1 : reply?.Slot) ?? -1,
        };

    private int Answered => _replies.Count(reply => reply is not null);

    /// <summary>Takes the reply of a node. Only the first one counts.</summary>
    /// <returns>The last slot with its winner, or undecided if the log is empty; null if there is no proof so far.</returns>
    public Outcome? Handle(int node, LastSlot reply)
    {
        _replies[node] ??= reply;
        foreach (var last in _replies)
        {
            if (last is null || !IsEnd(last.Slot))
                continue;
            if (last.Slot < 0)
                return new Outcome(OutcomeKind.Undecided, null, Answered, 0);
            if (last.State.Held is { } held && held != TrimmedSlot.Proposal && !ValueDigest.Is(held) && IsChosen(last, held))
                return new Outcome(OutcomeKind.Decided, held, Answered, 0) { Slot = last.Slot };
        }
        return null;
    }

    /// <summary>Whether a node has said that a proposal is chosen for a slot.</summary>
    public bool IsLearned(long slot, Proposal proposal) =>
        _replies.Any(reply => reply?.Slot == slot && ValueDigest.Shows(reply.State.Chosen, proposal));

    /// <summary>Whether a node has shown a vote for the owner of a slot.</summary>
    public bool IsOwned(long slot) => _replies.Any(reply => reply?.Slot == slot && reply.State.Accepted?.Ballot == Ballot.Owner);

    /// <summary>Whether a node has shown that it has accepted a proposal for a slot. An inherited pair is no vote.</summary>
    public bool HasVoted(int node, long slot, Proposal proposal) =>
        _replies[node] is { State.Accepted: { Inherited: false } pair } reply
        && reply.Slot == slot
        && ValueDigest.Shows(pair.Proposal, proposal);

    /// <summary>A node that is no acceptor of the next slot would never have heard of it, so its reply does not count.</summary>
    private bool IsEnd(long slot) =>
        slot < SlotKey.SlotMax && AcceptorsOf(slot + 1).Count(node => _replies[node]?.Slot <= slot) >= layout.Quorums.Classic;

    /// <summary>Votes must be a whole quorum at one ballot. Two fast votes of three prove nothing: the third acceptor may hold another
    /// value, and a classic round that hears of only one of the two may pick it.</summary>
    private bool IsChosen(LastSlot last, Proposal held) =>
        IsLearned(last.Slot, held)
        || (
            last.State.Accepted?.Ballot is { } ballot
            && AcceptorsOf(last.Slot).Count(node => HasVoted(node, last.Slot, held) && _replies[node]!.State.Accepted!.Ballot == ballot)
                >= layout.Quorums.SizeAt(ballot)
        );

    private int[] AcceptorsOf(long slot) => _acceptors ?? layout.AcceptorsOf(new SlotKey(log, slot).Key);
}
