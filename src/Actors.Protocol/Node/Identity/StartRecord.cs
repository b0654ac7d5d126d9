using System.Buffers.Binary;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Identity;

/// <summary>One attempt of a node to start. It counts as a start once it is registered and opened: see <see cref="StartEngine"/>.</summary>
/// <param name="Number">One more than the last number in the node's store, plus one for each voided attempt.</param>
/// <param name="Boot">A random id of the process. A process on a copy of the same store has a different id.</param>
internal sealed record StartRecord(long Number, Guid Boot)
{
    /// <summary>The greatest number that is valid: as many starts as a store can count.</summary>
    public const long NumberMax = ProposerId.IncarnationMax;

    private const int Bytes = 24;
    private const string ContentType = "application/vnd.actors.start";

    /// <summary>What the process proposes for <see cref="NodeKeys.Start"/> and <see cref="NodeKeys.Open"/> of this number.</summary>
    public Proposal Proposal => new(new ProposalId(Boot), new RegisterValue(Boot.ToByteArray(), ContentType));

    /// <summary>What a later process proposes for <see cref="NodeKeys.Open"/>. If it wins, the process of this number has never
    /// voted and never will.</summary>
    public static Proposal VoidOf(RegisterKey open) => IdentityProposal.Of(open, new RegisterValue("void"u8.ToArray(), ContentType));

    /// <summary>Whether a build before 0.3 registered the start. Such a build voted without opening its start.</summary>
    public static bool VotesUnopened(Proposal start) => start.Value.ContentType.Length == 0;

    /// <summary>The attempt in the form in which the node's store keeps it.</summary>
    public RegisterValue Encode()
    {
        var bytes = new byte[Bytes];
        BinaryPrimitives.WriteInt64BigEndian(bytes, Number);
        Boot.TryWriteBytes(bytes.AsSpan(8), bigEndian: true, out _);
        return new RegisterValue(bytes, "");
    }

    /// <exception cref="ArgumentException">The value is not a start record.</exception>
    public static StartRecord Decode(RegisterValue value) =>
        value.Bytes.Span is { Length: Bytes } bytes
            ? new StartRecord(BinaryPrimitives.ReadInt64BigEndian(bytes), new Guid(bytes[8..], bigEndian: true))
            : throw new ArgumentException($"{value} is not a valid start record of a node.", nameof(value));
}
