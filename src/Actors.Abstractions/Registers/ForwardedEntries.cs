using Actors.Protocol.Log;
using Actors.Protocol.Node;
using Actors.Protocol.Register;

namespace Actors.Infrastructure;

/// <summary>Entries for a node to append: see <see cref="ILogPeers.AppendAsync"/>.</summary>
/// <param name="Log">The log.</param>
/// <param name="Next">The first slot that the writer does not know. Only a hint.</param>
/// <param name="Entries">At most as many as a slot takes. Without any, the writer asks where the log ends.</param>
/// <param name="Writer">A random number, 0 or more, by which the node tells the writers of the log apart.</param>
/// <param name="Skips">Whether the writer does without the winners of the slots.</param>
/// <param name="LatestFormat">The latest format that a client reads; 0 from a node.</param>
/// <remarks>Nodes before 0.9 neither write nor read what follows the entries, or the winners in an answer.</remarks>
internal sealed record ForwardedEntries(string Log, long Next, SlotBatch Entries, long Writer = 0, bool Skips = false, int LatestFormat = 0)
{
    /// <summary>The binary form for a direct connection.</summary>
    public byte[] Encode()
    {
        var output = WireBuffer.Take();
        output.WriteText(Log);
        output.WriteNumber(Next);
        PaxosCodec.Write(output, new Proposal(ProposalId.New(), Entries.Encode()));
        output.WriteNumber(Writer);
        output.WriteNumber(Skips ? 1 : 0);
        output.WriteNumber(LatestFormat);
        return WireBuffer.Finish(output);
    }

    /// <exception cref="InvalidDataException">The bytes are something else.</exception>
    public static ForwardedEntries Decode(ReadOnlySpan<byte> bytes)
    {
        var input = new WireReader(bytes);
        var (log, next, value) = (input.ReadText(RegisterKey.MaxBytes), input.ReadNumber(), PaxosCodec.ReadProposal(ref input).Value);
        var entries = SlotBatch.Decode(value);
        return input.AtEnd
            ? new(log, next, entries)
            : new(log, next, entries, input.ReadNumber(), input.ReadNumber() != 0, (int)Math.Min(input.ReadNumber(), int.MaxValue));
    }

    /// <summary>The binary form of the answer; nothing if the node declines.</summary>
    public static byte[] Encode(DecidedSlots? decided)
    {
        if (decided is null)
            return [];
        var output = WireBuffer.Take();
        output.WriteNumber(decided.First);
        output.WriteNumber(decided.Winners.Length);
        foreach (var winner in decided.Winners)
            PaxosCodec.Write(output, winner);
        output.WriteNumber(decided.IsAlone ? 1 : 0);
        return WireBuffer.Finish(output);
    }

    /// <exception cref="InvalidDataException">The bytes are something else.</exception>
    public static DecidedSlots? DecodeAnswer(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length == 0)
            return null;
        var input = new WireReader(bytes);
        var first = input.ReadNumber();
        var winners = new Proposal[
            input.ReadNumber() is var count && count <= input.Left ? (int)count : throw new InvalidDataException("Too few slots follow.")
        ];
        for (var i = 0; i < winners.Length; i++)
            winners[i] = PaxosCodec.ReadProposal(ref input);
        return new DecidedSlots(first, winners, !input.AtEnd && input.ReadNumber() != 0);
    }
}

/// <summary>The latest slots of a log. They and all slots below them are decided.</summary>
/// <param name="First">The first one.</param>
/// <param name="Winners">What each holds, in order.</param>
/// <param name="IsAlone">Whether the node has lately seen no writer of the log but the one that asks.</param>
[GenerateSerializer, Immutable, Alias("actors.decided-slots")]
internal sealed record DecidedSlots(
    [property: Id(0)] long First,
    [property: Id(1)] Proposal[] Winners,
    [property: Id(2)] bool IsAlone = false
)
{
    /// <summary>The slot after them.</summary>
    public long End => First + Winners.Length;
}
