using System.IO.Hashing;
using System.Runtime.InteropServices;
using System.Text;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Repairing;

/// <summary>Finds the registers for which the journals do not show a copy on every acceptor. In a healthy cluster, those are only the
/// writes in flight, so a catch-up reads next to no rows.</summary>
internal sealed class JournalMatch(QuorumSystem quorums)
{
    // By the hash of the key: a string for each entry would cost more than all the rest.
    private readonly Dictionary<ulong, Tally> _tallies = [];

    public IEnumerable<RegisterKey> Unmatched =>
        from tally in _tallies.Values
        where !IsMatched(tally)
        select new RegisterKey(Encoding.UTF8.GetString(tally.Entry.Key.Span));

    /// <summary>Takes a chunk. All chunks of one node come before those of the next.</summary>
    /// <exception cref="InvalidDataException">The chunk is malformed.</exception>
    public void Add(int node, ReadOnlyMemory<byte> chunk)
    {
        while (!chunk.IsEmpty)
        {
            var entry = JournalEntry.Read(ref chunk);
            ref var tally = ref CollectionsMarshal.GetValueRefOrAddDefault(_tallies, XxHash3.HashToUInt64(entry.Key.Span), out var isKnown);
            var isVote = entry.Ballot != JournalEntry.Decided;
            tally.Differs |= entry.Proposal == JournalEntry.Unknown;
            tally.Differs |= isKnown && (tally.Node == node || tally.Entry.Proposal != entry.Proposal);
            tally.Differs |= isVote && tally.Votes > 0 && tally.Entry.Ballot != entry.Ballot;
            if (isVote || !isKnown)
                tally.Entry = entry;
            (tally.Node, tally.Copies, tally.Votes) = (node, tally.Copies + 1, tally.Votes + (isVote ? 1 : 0));
        }
    }

    /// <summary>The rule of <see cref="Replicas.HasCopy"/>.</summary>
    private bool IsMatched(Tally tally) =>
        !tally.Differs
        && tally.Copies == quorums.Acceptors
        && tally.Votes >= (tally.Entry.Ballot == JournalEntry.Fast ? quorums.Fast : quorums.Classic);

    private record struct Tally(JournalEntry Entry, int Node, int Copies, int Votes, bool Differs);
}
