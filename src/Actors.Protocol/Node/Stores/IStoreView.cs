using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Backups;

/// <summary>The state of a store at one moment, unaffected by later writes: see <see cref="IRegisterStore.Freeze"/>. Dispose it soon,
/// because data that is deleted meanwhile stays on the disk until then. Thread-safe.</summary>
public interface IStoreView : IDisposable
{
    /// <inheritdoc cref="IRegisterStore.ReadPage"/>
    /// <exception cref="StoreException">The store is unreadable or damaged, or was closed since.</exception>
    StorePage ReadPage(RegisterKey? after, int bytesMax);

    /// <inheritdoc cref="IRegisterStore.ReadPageBefore"/>
    internal StorePage ReadPageBefore(byte[] end, RegisterKey? after, int bytesMax) => ReadPage(after, bytesMax);

    /// <summary>Passes the rows of <see cref="ReadPage"/> after a key to a visitor, without decoding them.</summary>
    /// <returns><see cref="StorePage.Total"/>; null if the store has no encoded rows.</returns>
    /// <inheritdoc cref="ReadPage" path="/exception"/>
    internal long? Scan(RegisterKey? after, RowVisitor visit) => null;

    /// <inheritdoc cref="IRegisterStore.Read"/>
    internal AcceptorState Read(RegisterKey key) =>
        throw new StoreException($"{GetType().Name} cannot give increments of a backup. Use RocksDbRegisterStore.");
}

/// <summary>Takes a key in UTF-8 and its state in the form of <see cref="PaxosCodec"/>, and returns whether to continue.</summary>
internal delegate bool RowVisitor(ReadOnlySpan<byte> key, ReadOnlySpan<byte> state);
