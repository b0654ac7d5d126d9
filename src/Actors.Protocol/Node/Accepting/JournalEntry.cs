using System.Buffers;
using System.IO.Hashing;
using System.Runtime.InteropServices;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Accepting;

/// <summary>A vote or a learned decision in a <see cref="VoteJournal"/>.</summary>
/// <param name="Key">The register's key in UTF-8.</param>
/// <param name="Proposal">A hash of id and value, or <see cref="Unknown"/>.</param>
/// <param name="Ballot">A hash of the vote's ballot, <see cref="Fast"/> or <see cref="Decided"/>.</param>
internal readonly record struct JournalEntry(ReadOnlyMemory<byte> Key, long Proposal, long Ballot)
{
    public const long Unknown = 0,
        Decided = 0,
        Fast = 1;

    private const long Owner = 2;

    /// <summary>Adds the new state of a register. Without a state, the next catch-up reads the register from the stores.</summary>
    public static void Write(ArrayBufferWriter<byte> output, RegisterKey key, AcceptorState? state)
    {
        // Nodes also learn identity registers that they do not accept, so a count of those entries would prove nothing.
        output.WriteNumber(state?.Held is { } held && KeySpace.KindOfAny(key) != KeyKind.Identity ? HashOf(held) : Unknown);
        output.WriteNumber(state?.Accepted is { } vote ? HashOf(vote.Ballot) : Decided);
        output.WriteText(key.Value);
    }

    /// <summary>Takes the first entry off a chunk.</summary>
    /// <exception cref="InvalidDataException">The chunk is malformed.</exception>
    public static JournalEntry Read(ref ReadOnlyMemory<byte> chunk)
    {
        var input = new WireReader(chunk.Span);
        var (proposal, ballot, length) = (input.ReadNumber(), input.ReadNumber(), input.ReadBytes(RegisterKey.MaxBytes).Length);
        var entry = new JournalEntry(chunk[..^input.Left][^length..], proposal, ballot);
        chunk = chunk[^input.Left..];
        return entry;
    }

    private static long HashOf(Proposal proposal) =>
        Hash(MemoryMarshal.AsBytes<Guid>([proposal.Id.Value]), Hash(proposal.Value.Bytes.Span, 0));

    private static long HashOf(Ballot ballot) =>
        ballot.IsFast ? Fast
        : !ballot.IsPrepared ? Owner
        : Hash(
            MemoryMarshal.AsBytes<long>([ballot.Round, ballot.Proposer.Incarnation, ballot.Proposer.Sequence]),
            Hash(MemoryMarshal.AsBytes(ballot.Proposer.Node.AsSpan()), 0)
        );

    private static long Hash(ReadOnlySpan<byte> bytes, long seed) => (long)(XxHash3.HashToUInt64(bytes, seed) >> 1);
}
