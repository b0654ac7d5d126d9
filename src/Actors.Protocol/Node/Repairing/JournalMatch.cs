using System.IO.Hashing;
using System.Runtime.InteropServices;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Repairing;

/// <summary>Finds the registers for which the journals do not show a copy on every acceptor. In a healthy cluster, those are only the
/// writes in flight, so a catch-up reads next to no rows.</summary>
/// <remarks>One catch-up after the other reuses the table: a new large array every few seconds causes full garbage collections.</remarks>
internal sealed class JournalMatch
{
    private const int KeptMax = 128 * 1024;

    // By the hash of the key: a string for each entry would cost more than all the rest.
    private readonly Dictionary<ulong, Tally> _tallies = [];

    /// <summary>Ends the match.</summary>
    public RegisterKey[] TakeUnmatched(QuorumSystem quorums)
    {
        RegisterKey[] keys =
        [
            .. from tally in _tallies.Values where !IsMatched(tally, quorums) select RegisterKey.FromUtf8(tally.Entry.Key.Span),
        ];
        Clear();
        return keys;
    }

    public void Clear()
    {
        _tallies.Clear();
        _tallies.TrimExcess(KeptMax);
    }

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
    private static bool IsMatched(Tally tally, QuorumSystem quorums) =>
        !tally.Differs
        && tally.Copies == quorums.Acceptors
        && tally.Votes >= (tally.Entry.Ballot == JournalEntry.Fast ? quorums.Fast : quorums.Classic);

    private record struct Tally(JournalEntry Entry, int Node, int Copies, int Votes, bool Differs);
}
