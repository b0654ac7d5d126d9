using System.Buffers.Binary;
using Actors.Protocol.Register;

namespace Actors.GrainState.Versions;

/// <summary>Records the form of a version's serializer in the third quarter of the version's id, between the ETag and the lineage. Every
/// release stores and backs up ids unchanged, and the bytes of the state stay the serializer's alone. The mark begins with two set bits,
/// unlike a random id, an <see cref="UndoMark"/> and the mark of <see cref="OpenTransactions"/>. The ETag's 60 random bits
/// still tell the proposals for one slot apart.</summary>
internal static class FormMark
{
    private const int Offset = 8,
        IdBytes = 16,
        Tag = 0b11 << 30;

    /// <param name="version">An id. The mark of an open transaction leaves no room in it.</param>
    /// <param name="form">30 bits; null to record nothing.</param>
    public static ProposalId Add(ProposalId version, int? form)
    {
        Span<byte> id = stackalloc byte[IdBytes];
        version.Value.TryWriteBytes(id);
        if (form is { } bits && !id.EndsWith(OpenTransactions.Mark))
            BinaryPrimitives.WriteInt32BigEndian(id[Offset..], Tag | bits);
        return new(new Guid(id));
    }

    /// <summary>Null if the version records no form, as before release 0.8 and after an operator's change.</summary>
    public static int? Of(Proposal? version)
    {
        Span<byte> id = stackalloc byte[IdBytes];
        (version?.Id.Value ?? Guid.Empty).TryWriteBytes(id);
        return BinaryPrimitives.ReadInt32BigEndian(id[Offset..]) is var mark && (mark & Tag) == Tag ? mark & ~Tag : null;
    }
}
