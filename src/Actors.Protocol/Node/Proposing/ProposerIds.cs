using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Proposing;

/// <summary>Makes the ids of all proposers of one node in one start, or of one client, and never makes one twice. Thread-safe.</summary>
internal sealed class ProposerIds
{
    private const long FirstSequenceMax = 1L << 48;

    private readonly string _node;
    private readonly long _incarnation;
    private long _sequence;

    /// <param name="node">The name of the node, or a name that no node and no other client has or ever had.</param>
    /// <param name="incarnation">1 or more, raised durably before. No earlier start under this name may have used it.</param>
    /// <param name="random">For the first sequence number.</param>
    public ProposerIds(string node, long incarnation, Random random)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(incarnation, 1);
        // An owner's value could replace one that such a proposer has got chosen.
        if (string.CompareOrdinal(node, Ballot.Owner.Proposer.Node) <= 0)
            throw new ArgumentException($"A proposer's name must sort after '{Ballot.Owner.Proposer.Node}'.", nameof(node));
        (_node, _incarnation) = (node, incarnation);
        // The incarnation is lost together with the disk. A node whose disk was lost or put back does not vote, but it still proposes.
        _sequence = random.NextInt64(FirstSequenceMax);
    }

    /// <summary>The name of the node or client.</summary>
    public string Node => _node;

    /// <summary>A new id.</summary>
    public ProposerId Next() => new(_node, _incarnation, Interlocked.Increment(ref _sequence));
}
