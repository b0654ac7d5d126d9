using System.Buffers.Binary;
using Actors.Protocol.Register;

namespace Actors.GrainState.Versions;

/// <summary>
/// Distinguishes a changed state from one that was cleared and created anew, after the tombstone is trimmed. A version takes over the last
/// four bytes of its predecessor's id, and the first one after a clear draws them. They are no part of the ETag.
/// </summary>
/// <remarks>Releases before 0.6 have drawn them for each version.</remarks>
internal static class StateLineage
{
    /// <summary>The lineage of each state that has come from another storage: "move" in ASCII. A state moves in only once, so one value
    /// serves all.</summary>
    public const uint Migrated = 0x6D6F7665;

    private const int IdBytes = 16;

    /// <summary>The id for a new version.</summary>
    /// <param name="before">The id of the version that it replaces; null if there is no state.</param>
    /// <param name="hasOpenTransaction">See <see cref="OpenTransactions"/>.</param>
    /// <param name="movesIn">Whether the version comes from another storage.</param>
    public static ProposalId NewId(ProposalId? before, bool hasOpenTransaction, bool movesIn = false)
    {
        Span<byte> id = stackalloc byte[IdBytes];
        Guid.NewGuid().TryWriteBytes(id);
        if (hasOpenTransaction)
            OpenTransactions.Mark.CopyTo(id[^OpenTransactions.Mark.Length..]);
        else if (before is { } last)
            BinaryPrimitives.WriteUInt32BigEndian(id[^sizeof(uint)..], EndOf(last));
        else if (movesIn)
            BinaryPrimitives.WriteUInt32BigEndian(id[^sizeof(uint)..], Migrated);
        return new(new Guid(id));
    }

    /// <summary>That of a version; null if the mark of a transaction has replaced it.</summary>
    public static uint? Of(ProposalId version) => EndOf(version) is var end && end != EndOf(OpenTransactions.Mark) ? end : null;

    private static uint EndOf(ProposalId version)
    {
        Span<byte> id = stackalloc byte[IdBytes];
        version.Value.TryWriteBytes(id);
        return EndOf(id);
    }

    private static uint EndOf(ReadOnlySpan<byte> bytes) => BinaryPrimitives.ReadUInt32BigEndian(bytes[^sizeof(uint)..]);
}
