using System.Buffers.Binary;
using Actors.Protocol.Register;

namespace Actors.GrainState.Versions;

/// <summary>
/// A record that changes nothing, and only takes the open slot of a log, where a failed write may have left a vote. Behind a state, a seal
/// is an empty part. Otherwise it is a tombstone, so that the log can be purged. The second half of that tombstone's id has a mark and the
/// <i>origin</i>: a hash of the version that the seal repeats. So a writer that has read that version continues, also after a trim.
/// </summary>
internal static class StateSeal
{
    /// <summary>The origin of a log that is empty, or as good as purged.</summary>
    public const int NoOrigin = 0;

    private const int MarkOffset = 8,
        OriginOffset = 12;

    /// <summary>Differs in its first byte from random ids, and from the other marks.</summary>
    private static ReadOnlySpan<byte> Mark => "seal"u8;

    public static Proposal Behind(StateVersion latest)
    {
        if (StateRecord.IsState(latest.Record))
            return new(ProposalId.New(), StateRecord.Part(latest.Slot, default));
        var id = Guid.NewGuid().ToByteArray();
        Mark.CopyTo(id.AsSpan(MarkOffset));
        BinaryPrimitives.WriteInt32BigEndian(id.AsSpan(OriginOffset), OriginOf(latest.Record));
        return new(new(new Guid(id)), StateRecord.Kept.Equals(latest.Record?.Value) ? StateRecord.Kept : StateRecord.Cleared);
    }

    /// <summary>Whether a version is the seal of an absent state.</summary>
    public static bool Is(ProposalId? version) => version is { } id && id.Value.ToByteArray().AsSpan(MarkOffset).StartsWith(Mark);

    /// <summary>The same for a version and for all seals that follow it.</summary>
    public static int OriginOf(Proposal? version) =>
        version is null || StateRecord.GenerationOf(version) is not null ? NoOrigin
        : Is(version.Id) ? BinaryPrimitives.ReadInt32BigEndian(version.Id.Value.ToByteArray().AsSpan(OriginOffset))
        : BinaryPrimitives.ReadInt32BigEndian(version.Id.Value.ToByteArray()) | 1;
}
