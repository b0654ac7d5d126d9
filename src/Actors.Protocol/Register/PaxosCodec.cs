using System.Buffers;

namespace Actors.Protocol.Register;

/// <summary>
/// The one binary form of messages, replies and states, on the wire and on disk. Version 1, pinned by golden files: numbers are
/// LEB128, text and bytes are prefixed by their length, every record starts with a byte that says what it is.
/// </summary>
/// <remarks>
/// Every reading method throws <see cref="InvalidDataException"/>, and nothing else, for bytes that are no such record. Messages are
/// bounded besides: a ballot beyond <see cref="Ballot.RoundMax"/> that was stored could never be overtaken. Replies and states are not, for
/// they tell what stores hold already.
/// </remarks>
internal static class PaxosCodec
{
    /// <summary>The version that <see cref="WriteVersion"/> writes and <see cref="ReadVersion"/> demands.</summary>
    public const byte Version = 1;

    private const string UsualContentType = "application/json";
    private const byte None = 0,
        Some = 1,
        SomeInherited = 2;
    private const byte PrepareKind = 1,
        AcceptKind = 2,
        LearnKind = 3,
        ReadKind = 4,
        TrimKind = 5,
        ConfirmKind = 6,
        ReadLastKind = 7,
        ReadLastDigestKind = 8,
        ReadGenerationKind = 9,
        TrimmingAcceptKind = 10,
        ReadDigestKind = 11;
    private const byte PromiseKind = 1,
        AcceptedKind = 2,
        NackKind = 3,
        ReportKind = 4,
        ChosenKind = 5,
        LearnedKind = 6,
        NotReadyKind = 7,
        LastSlotKind = 8,
        OtherGenerationKind = 9;
    private const byte OpenState = 1,
        ChosenState = 2;

    /// <summary>Writes <see cref="Version"/>, the first byte of a request and of its answer.</summary>
    public static void WriteVersion(ArrayBufferWriter<byte> output) => output.WriteByte(Version);

    /// <exception cref="InvalidDataException">The other side speaks another version.</exception>
    public static void ReadVersion(ref WireReader input)
    {
        var version = input.ReadByte();
        if (version != Version)
            throw new InvalidDataException($"Expected version {Version} of the wire format, found {version}.");
    }

    /// <summary>Writes a key.</summary>
    public static void Write(ArrayBufferWriter<byte> output, RegisterKey key) => output.WriteText(key.Value);

    /// <summary>Reads a key.</summary>
    public static RegisterKey ReadKey(ref WireReader input)
    {
        var name = input.ReadText(RegisterKey.MaxBytes);
        try
        {
            return new RegisterKey(name);
        }
        catch (ArgumentException refused)
        {
            throw Malformed(refused);
        }
    }

    /// <summary>Writes a message to an acceptor.</summary>
    public static void Write(ArrayBufferWriter<byte> output, AcceptorMessage message)
    {
        switch (message)
        {
            case Prepare prepare:
                output.WriteByte(PrepareKind);
                Write(output, prepare.Ballot);
                break;
            case Accept accept:
                output.WriteByte(accept.Trims ? TrimmingAcceptKind : AcceptKind);
                Write(output, accept.Ballot);
                Write(output, accept.Proposal);
                break;
            case Learn learn:
                output.WriteByte(LearnKind);
                Write(output, learn.Proposal);
                break;
            case Read read:
                output.WriteByte(read.WithValue ? ReadKind : ReadDigestKind);
                break;
            case Trim:
                output.WriteByte(TrimKind);
                break;
            case Confirm confirm:
                output.WriteByte(ConfirmKind);
                Write(output, confirm.Id);
                break;
            case ReadLast last:
                output.WriteByte(last.WithValue ? ReadLastKind : ReadLastDigestKind);
                break;
            case ReadGeneration:
                output.WriteByte(ReadGenerationKind);
                break;
            default:
                throw new ArgumentException($"Unknown message {message.GetType().Name}.", nameof(message));
        }
    }

    /// <summary>Reads a message to an acceptor.</summary>
    public static AcceptorMessage ReadMessage(ref WireReader input) =>
        input.ReadByte() switch
        {
            PrepareKind => new Prepare(ReadProposedBallot(ref input)),
            AcceptKind => new Accept(ReadProposedBallot(ref input), ReadProposal(ref input)),
            TrimmingAcceptKind => new Accept(ReadProposedBallot(ref input), ReadProposal(ref input)) { Trims = true },
            LearnKind => new Learn(ReadProposal(ref input)),
            ReadKind => new Read(),
            ReadDigestKind => new Read(WithValue: false),
            TrimKind => new Trim(),
            ConfirmKind => new Confirm(ReadId(ref input)),
            ReadLastKind => new ReadLast(WithValue: true),
            ReadLastDigestKind => new ReadLast(WithValue: false),
            ReadGenerationKind => new ReadGeneration(),
            var kind => throw new InvalidDataException($"Unknown kind of message: {kind}."),
        };

    /// <summary>Writes a reply.</summary>
    public static void Write(ArrayBufferWriter<byte> output, AcceptorReply reply)
    {
        switch (reply)
        {
            case Promise promise:
                output.WriteByte(PromiseKind);
                Write(output, promise.Ballot);
                Write(output, promise.Accepted);
                break;
            case Accepted accepted:
                output.WriteByte(AcceptedKind);
                Write(output, accepted.Ballot);
                break;
            case Nack nack:
                output.WriteByte(NackKind);
                Write(output, nack.Ballot);
                Write(output, nack.Promised);
                Write(output, nack.Pair);
                break;
            case Report report:
                output.WriteByte(ReportKind);
                Write(output, report.Promised);
                Write(output, report.Accepted);
                break;
            case Chosen chosen:
                output.WriteByte(ChosenKind);
                Write(output, chosen.Proposal);
                break;
            case Learned:
                output.WriteByte(LearnedKind);
                break;
            case NotReady:
                output.WriteByte(NotReadyKind);
                break;
            case LastSlot last:
                output.WriteByte(LastSlotKind);
                output.WriteNumber(last.Slot + 1);
                Write(output, last.State);
                break;
            case OtherGeneration other:
                output.WriteByte(OtherGenerationKind);
                output.WriteNumber(other.Generation);
                break;
            default:
                throw new ArgumentException($"Unknown reply {reply.GetType().Name}.", nameof(reply));
        }
    }

    /// <summary>Reads a reply.</summary>
    public static AcceptorReply ReadReply(ref WireReader input) =>
        input.ReadByte() switch
        {
            PromiseKind => new Promise(ReadBallot(ref input), ReadPair(ref input)),
            AcceptedKind => Accepted.At(ReadBallot(ref input)),
            NackKind => new Nack(ReadBallot(ref input), ReadBallot(ref input), ReadPair(ref input)),
            ReportKind => new Report(ReadBallot(ref input), ReadPair(ref input)),
            ChosenKind => new Chosen(ReadProposal(ref input)),
            LearnedKind => Learned.Instance,
            NotReadyKind => new NotReady(),
            LastSlotKind => new LastSlot(ReadSlot(ref input), ReadState(ref input)),
            OtherGenerationKind => new OtherGeneration(ReadSlot(ref input) + 1),
            var kind => throw new InvalidDataException($"Unknown kind of reply: {kind}."),
        };

    /// <summary>Writes a state. Once chosen, the value is all that matters: ballots are not kept.</summary>
    public static void Write(ArrayBufferWriter<byte> output, AcceptorState state)
    {
        if (state.Chosen is { } chosen)
        {
            output.WriteByte(ChosenState);
            Write(output, chosen);
            return;
        }
        output.WriteByte(OpenState);
        Write(output, state.Promised);
        Write(output, state.Accepted);
    }

    /// <summary>Reads the state of an acceptor.</summary>
    public static AcceptorState ReadState(ref WireReader input) =>
        input.ReadByte() switch
        {
            OpenState => new AcceptorState(ReadBallot(ref input), ReadPair(ref input), null),
            ChosenState => AcceptorState.Initial with { Chosen = ReadProposal(ref input) },
            var kind => throw new InvalidDataException($"Unknown kind of state: {kind}."),
        };

    /// <summary>The encoded <see cref="AcceptorState.Held"/> of an encoded state; empty if the state has no proposal.</summary>
    public static ReadOnlySpan<byte> HeldIn(ReadOnlySpan<byte> state)
    {
        var input = new WireReader(state);
        if (input.ReadByte() is OpenState)
        {
            ReadBallot(ref input);
            if (input.ReadByte() is not None)
                ReadBallot(ref input);
        }
        return state[^input.Left..];
    }

    /// <summary>Writes the state in which an encoded proposal is chosen.</summary>
    public static void WriteChosen(ArrayBufferWriter<byte> output, ReadOnlySpan<byte> proposal)
    {
        output.WriteByte(ChosenState);
        output.Write(proposal);
    }

    /// <summary>Writes a proposal: its id, the type of its content, its bytes.</summary>
    public static void Write(ArrayBufferWriter<byte> output, Proposal proposal)
    {
        Write(output, proposal.Id);
        output.WriteText(proposal.Value.ContentType);
        output.WriteBytes(proposal.Value.Bytes.Span);
    }

    /// <summary>Reads a proposal.</summary>
    public static Proposal ReadProposal(ref WireReader input)
    {
        var id = new Guid(input.ReadExactly(16), bigEndian: true);
        var usual = input.LastContentType ?? input.Expected?.Value.ContentType ?? UsualContentType;
        var contentType = input.LastContentType = input.ReadText(RegisterValue.MaxContentTypeLength, usual);
        var bytes = input.ReadBytes(RegisterValue.MaxBytes);
        if (
            input.Expected is { } expected
            && expected.Id.Value == id
            && expected.Value.ContentType == contentType
            && expected.Value.Bytes.Span.SequenceEqual(bytes)
        )
            return expected;
        try
        {
            return new Proposal(new ProposalId(id), new RegisterValue(bytes.ToArray(), contentType));
        }
        catch (ArgumentException refused)
        {
            throw Malformed(refused);
        }
    }

    private static long ReadSlot(ref WireReader input) =>
        input.ReadNumber() - 1 is <= SlotKey.SlotMax and var slot ? slot : throw new InvalidDataException("No log has such a slot.");

    private static void Write(ArrayBufferWriter<byte> output, ProposalId id)
    {
        id.Value.TryWriteBytes(output.GetSpan(16), bigEndian: true, out _);
        output.Advance(16);
    }

    private static ProposalId ReadId(ref WireReader input)
    {
        try
        {
            return new ProposalId(new Guid(input.ReadExactly(16), bigEndian: true));
        }
        catch (ArgumentException refused)
        {
            throw Malformed(refused);
        }
    }

    private static void Write(ArrayBufferWriter<byte> output, Ballot ballot)
    {
        output.WriteNumber(ballot.Round);
        if (ballot.IsFast)
            return;
        output.WriteText(ballot.Proposer.Node);
        output.WriteNumber(ballot.Proposer.Incarnation);
        output.WriteNumber(ballot.Proposer.Sequence);
    }

    private static Ballot ReadBallot(ref WireReader input)
    {
        var round = input.ReadNumber();
        if (round == 0)
            return Ballot.Fast;
        var node = input.ReadText(ProposerId.MaxNodeBytes, usual: Ballot.Owner.Proposer.Node);
        var (incarnation, sequence) = (input.ReadNumber(), input.ReadNumber());
        try
        {
            return new Ballot(round, new ProposerId(node, incarnation, sequence));
        }
        catch (ArgumentException refused)
        {
            throw Malformed(refused);
        }
    }

    private static Ballot ReadProposedBallot(ref WireReader input)
    {
        var ballot = ReadBallot(ref input);
        return
            ballot
                is {
                    Round: <= Ballot.RoundMax,
                    Proposer: { Incarnation: <= ProposerId.IncarnationMax, Sequence: <= ProposerId.SequenceMax }
                }
            ? ballot
            : throw new InvalidDataException(
                $"Ballot {ballot} is beyond what is proposed: round {Ballot.RoundMax}, "
                    + $"incarnation {ProposerId.IncarnationMax}, sequence {ProposerId.SequenceMax}."
            );
    }

    private static void Write(ArrayBufferWriter<byte> output, AcceptedPair? pair)
    {
        output.WriteByte(
            pair is null ? None
            : pair.Inherited ? SomeInherited
            : Some
        );
        if (pair is null)
            return;
        Write(output, pair.Ballot);
        Write(output, pair.Proposal);
    }

    private static AcceptedPair? ReadPair(ref WireReader input) =>
        input.ReadByte() switch
        {
            None => null,
            Some => new AcceptedPair(ReadBallot(ref input), ReadProposal(ref input)),
            SomeInherited => new AcceptedPair(ReadBallot(ref input), ReadProposal(ref input), Inherited: true),
            var mark => throw new InvalidDataException($"Unknown mark of an accepted pair: {mark}."),
        };

    private static InvalidDataException Malformed(ArgumentException refused) => new(refused.Message, refused);
}
