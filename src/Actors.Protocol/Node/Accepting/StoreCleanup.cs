using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Accepting;

/// <summary>Has the store of a node delete what a <see cref="CleanupPass"/> finds, between two batches of its acceptors.</summary>
internal sealed class StoreCleanup(AcceptorEngine acceptors, AcceptorMemory memory)
{
    /// <summary>Deletes a part, and notes how far the store has come. That is not synced: a power loss undoes both together, and the move
    /// to the next epoch syncs all before it.</summary>
    /// <exception cref="OtherConfigurationException">The store has left the epoch of the part, and nothing was deleted.</exception>
    /// <exception cref="StoreException">It is unknown whether it was deleted; or the store is behind, and nothing was.</exception>
    public void Take(CleanupStep step)
    {
        acceptors.Process([], default);
        // In the next epoch, the node may have inherited these very registers, and voted on them.
        if (step.Record.Epoch != acceptors.Epoch)
            throw new OtherConfigurationException($"The cleanup of epoch {step.Record.Epoch} has ended with epoch {acceptors.Epoch}.");
        // A failed write has undone the part before. With this record, the pass would skip its registers.
        if (CleanupRecord.Of(memory.Store.Read) != step.Last)
            return;
        var record = AcceptorState.Initial with { Chosen = step.Record.ToProposal() };
        memory.Keep(store => store.Delete(step.Keys, new(NodeKeys.OwnCleanup, record)));
        // A trim would store a remembered decision again.
        memory.Forget(step.Keys);
    }

    /// <summary>Whether a store has deleted registers that it accepted before an epoch. Then no heir of that epoch may read it. One that
    /// still asks has lost what it had inherited.</summary>
    /// <param name="read">Reads the store, after the page: see <see cref="IRegisterStore.Read"/>.</param>
    /// <param name="epoch">The epoch of the heir.</param>
    public static bool HasDeleted(Func<RegisterKey, AcceptorState> read, long epoch) =>
        CleanupRecord.Of(read) is { Deleted: > 0 } record && record.Epoch == epoch;
}
