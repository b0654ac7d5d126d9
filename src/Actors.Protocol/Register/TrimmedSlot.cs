using System.Buffers.Binary;

namespace Actors.Protocol.Register;

/// <summary>
/// Stands in for a slot that an acceptor has forgotten. The acceptor answers every message with it and never votes on the slot
/// again. So a forgotten slot can never be decided anew: a reader learns the old value from acceptors that still have it, or learns
/// that the slot was trimmed.
/// </summary>
internal static class TrimmedSlot
{
    private const string ContentType = "application/vnd.actors.trimmed";

    /// <summary>Takes the place of the winner.</summary>
    public static readonly Proposal Proposal = new(
        new ProposalId(new Guid("7b1f6d0a-58a9-4d0e-9c55-0f6b7b1f9a01")),
        new RegisterValue(ReadOnlyMemory<byte>.Empty, ContentType)
    );

    /// <summary>The state of an acceptor for a slot that it has forgotten.</summary>
    public static readonly AcceptorState State = AcceptorState.Initial with { Chosen = Proposal };

    /// <summary>The local record of a node that has forgotten all slots below a given one.</summary>
    public static AcceptorState FloorState(SlotKey below) => FloorState(below.Slot);

    /// <inheritdoc cref="FloorState(SlotKey)"/>
    public static AcceptorState FloorState(long below)
    {
        var bytes = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(bytes, below);
        return AcceptorState.Initial with { Chosen = new Proposal(Proposal.Id, new RegisterValue(bytes, ContentType)) };
    }

    /// <summary>The slot in a <see cref="FloorState(long)"/>; 0 if nothing was ever forgotten.</summary>
    public static long FloorOf(AcceptorState state) =>
        state.Chosen is { } chosen ? BinaryPrimitives.ReadInt64BigEndian(chosen.Value.Bytes.Span) : 0;
}
