using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Repairing;

/// <summary>The digests that the acceptors of one register have shown. The row of any other node is ignored: it waits for its cleanup, and
/// could complete a quorum that never was.</summary>
internal sealed class Replicas
{
    private readonly QuorumSystem _quorums;
    private readonly List<(int Node, AcceptorState State)> _shown = [];

    /// <param name="nodes">The nodes that were asked, as indices into the layout.</param>
    /// <param name="states">Their rows; null where a node has none.</param>
    public Replicas(ClusterLayout layout, RegisterKey key, int[] nodes, AcceptorState?[] states)
    {
        _quorums = layout.Quorums;
        foreach (var acceptor in layout.AcceptorsOf(key))
            if (Array.IndexOf(nodes, acceptor) is >= 0 and var i)
                _shown.Add((acceptor, states[i] ?? AcceptorState.Initial));
    }

    /// <summary>Whether all acceptors have a copy of one decision, or none has a value.</summary>
    public bool AreEqual =>
        _shown.TrueForAll(each => each.State.Held == _shown[0].State.Held && (each.State.Held is null || HasCopy(each.State)));

    /// <summary>The decisions that a stored decision or a quorum of votes proves. Two are a conflict.</summary>
    public Proposal[] Proven => [.. _shown.Where(each => HasCopy(each.State)).Select(each => each.State.Held!).Distinct()];

    /// <summary>The voters of a decision keep its value, but perhaps at different ballots. Then only a read tells.</summary>
    public bool MayBeDecided => _shown.Exists(each => each.State.Held is { } held && Holding(held).Count() >= _quorums.Classic);

    public IEnumerable<int> Lacking => from each in _shown where !HasCopy(each.State) select each.Node;

    public IEnumerable<int> Holding(Proposal digest) => from each in _shown where each.State.Held == digest select each.Node;

    /// <summary>A vote outside the deciding quorum is no copy: a late proposal of a lower round may still replace it. An inherited pair is
    /// no vote.</summary>
    private bool HasCopy(AcceptorState state) =>
        state.Chosen is not null
        || (
            state.Accepted is { Inherited: false } vote && _shown.Count(each => each.State.Accepted == vote) >= _quorums.SizeAt(vote.Ballot)
        );
}
