using Actors.Protocol.Register;

namespace Actors.Protocol.Log;

/// <summary>What a restore records about itself.</summary>
/// <param name="Backup">The id of the restored backup.</param>
/// <param name="IsDrill">Whether background work waits for <see cref="PromotionOf"/>.</param>
internal sealed record RestoreOrigin(Guid Backup, bool IsDrill)
{
    private const string ContentType = "application/vnd.actors.origin";

    /// <summary>The register of a restore, by its number in the <see cref="RestoreHistory"/>.</summary>
    public static RegisterKey KeyOf(long restore) => new(FormattableString.Invariant($"{RestoreHistory.Key}@{restore}"));

    /// <summary>The slot whose decision ends a drill.</summary>
    public static SlotKey PromotionOf(long restore) => new(FormattableString.Invariant($"system/promoted/of-{restore}"), 0);

    public static RestoreOrigin? Decode(Proposal? winner) =>
        winner?.Value is { ContentType: ContentType, Bytes.Span: [.. { Length: 16 } id, var drill] } ? new(new Guid(id), drill != 0) : null;

    public RegisterValue Encode() => new((byte[])[.. Backup.ToByteArray(), IsDrill ? (byte)1 : (byte)0], ContentType);
}
