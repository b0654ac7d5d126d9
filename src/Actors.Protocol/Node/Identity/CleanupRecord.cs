using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Identity;

/// <summary>The progress of a store's cleanup. The store writes it together with the deletions, so the cleanup resumes after a crash, and
/// runs once in each epoch.</summary>
/// <param name="Epoch">The epoch whose layout tells what the store keeps.</param>
/// <param name="After">The key up to which the store has only what it keeps; null at the beginning and at the end.</param>
/// <param name="IsWhole">Whether it has reached the end.</param>
/// <param name="Deleted">How many registers it has deleted in that epoch.</param>
/// <param name="AwaitsCompaction">Whether deleted registers, also those of an earlier cleanup, may still take space.</param>
internal sealed record CleanupRecord(long Epoch, string? After, bool IsWhole, long Deleted, bool AwaitsCompaction)
{
    private const string ContentType = "application/vnd.actors.cleanup+json";

    /// <summary>Reads the record of a store; null if it has never begun a cleanup.</summary>
    /// <param name="read">Reads the store: see <see cref="IRegisterStore.Read"/>.</param>
    public static CleanupRecord? Of(Func<RegisterKey, AcceptorState> read) =>
        OwnRecord.In(read(NodeKeys.OwnCleanup), NodeJson.Default.CleanupRecord);

    /// <summary>The record in the form in which the store keeps it.</summary>
    public Proposal ToProposal() => OwnRecord.ToProposal(NodeKeys.OwnCleanup, this, NodeJson.Default.CleanupRecord, ContentType);
}
