using System.Buffers.Binary;
using Actors.Protocol.Register;

namespace Actors.GrainState.Versions;

/// <summary>Marks the tombstone of a revert with its hour. Only that tombstone proves to an undo that the state was not erased since, so
/// the background sweep keeps it for a week. The hour is in the third quarter of the id, between the ETag and the lineage. No random id
/// has such a small number there, because of its variant bits.</summary>
internal static class UndoMark
{
    private const int Offset = 8,
        HoursKept = 7 * 24;

    public static ProposalId Add(ProposalId tombstone, DateTimeOffset now)
    {
        var id = tombstone.Value.ToByteArray();
        BinaryPrimitives.WriteInt32BigEndian(id.AsSpan(Offset), HourAt(now));
        return new(new Guid(id));
    }

    public static bool IsOn(Proposal? tombstone) => tombstone is not null && HourOf(tombstone) is not null;

    /// <summary>A mark from a clock that was far ahead keeps nothing.</summary>
    public static bool Keeps(Proposal tombstone, DateTimeOffset now) => HourAt(now) - HourOf(tombstone) is >= -HoursKept and <= HoursKept;

    private static int HourAt(DateTimeOffset time) => (int)(time - DateTimeOffset.UnixEpoch).TotalHours;

    private static int? HourOf(Proposal tombstone) =>
        BinaryPrimitives.ReadInt32BigEndian(tombstone.Id.Value.ToByteArray().AsSpan(Offset)) is > 0 and < 1 << 24 and var hour
            ? hour
            : null;
}
