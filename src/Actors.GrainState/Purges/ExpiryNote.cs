using System.Buffers.Binary;
using System.Text;
using Actors.GrainState.Versions;
using Actors.Protocol.Register;

namespace Actors.GrainState.Purges;

/// <summary>
/// Says when a version of a state was first seen. It follows that version in the state's own log, as a part that no version lists. So
/// readers and writers of every release skip it, backups have it, and it goes with the version.
/// </summary>
/// <param name="ETag">The version.</param>
/// <param name="SeenAt">The version was written before this time.</param>
internal sealed record ExpiryNote(string ETag, DateTimeOffset SeenAt)
{
    private static readonly byte[] Mark = [0xff, .. "first seen"u8];

    /// <summary>Null if the record is no note.</summary>
    public static ExpiryNote? Of(Proposal? record)
    {
        if (record is null || StateRecord.BytesOf(record) is not { Span: var bytes } || !bytes.StartsWith(Mark))
            return null;
        var rest = bytes[Mark.Length..];
        return BinaryPrimitives.TryReadInt64BigEndian(rest, out var ticks) && ticks >= 0 && ticks <= DateTimeOffset.MaxValue.UtcTicks
            ? new(Encoding.UTF8.GetString(rest[sizeof(long)..]), new(ticks, TimeSpan.Zero))
            : null;
    }

    /// <summary>A note that the next pass makes anew, because its time is in the future; null if the record is no note.</summary>
    public static Proposal? Voided(Proposal? record) =>
        Of(record) is { } note && StateRecord.IsPart(record!, out var version)
            ? record! with
            {
                Value = (note with { SeenAt = DateTimeOffset.MaxValue }).ToRecord(version),
            }
            : null;

    /// <param name="version">The slot of the version.</param>
    public RegisterValue ToRecord(long version)
    {
        var ticks = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(ticks, SeenAt.UtcTicks);
        return StateRecord.Part(version, (byte[])[.. Mark, .. ticks, .. Encoding.UTF8.GetBytes(ETag)]);
    }
}
