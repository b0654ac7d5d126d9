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

    /// <inheritdoc cref="IRegisterStore.Read"/>
    internal AcceptorState Read(RegisterKey key) =>
        throw new StoreException($"{GetType().Name} cannot give increments of a backup. Use RocksDbRegisterStore.");
}
