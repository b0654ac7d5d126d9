using System.Buffers.Binary;
using System.Text;
using Actors.Log.GrainStorage;
using Actors.Protocol.Register;

namespace Actors.Server.Sweeps;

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

    /// <param name="version">The slot of the version.</param>
    public RegisterValue ToRecord(long version)
    {
        var ticks = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(ticks, SeenAt.UtcTicks);
        return StateRecord.Part(version, (byte[])[.. Mark, .. ticks, .. Encoding.UTF8.GetBytes(ETag)]);
    }
}
