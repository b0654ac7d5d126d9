using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Server.Hosting;
using Actors.Storage.RocksDb;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Node;

/// <summary>The store of a silo's registers, opened on first use: by the membership, which needs the store's id before the silo starts,
/// or by the Paxos node that votes with it. The Paxos node closes the store; if none has taken the store, this class closes it.</summary>
internal sealed class NodeStore(RegisterStoreFactory open, IOptions<SiloOptions> silo, IOptions<WriteOnceOptions> options)
    : IBoundStore,
        IDisposable
{
    private readonly Lock _lock = new();
    private IRegisterStore? _store;
    private bool _taken;

    public string Name => StoreIds.Registers;

    public string? Directory => Files?.Location;

    /// <summary>The store if it is open, and one of RocksDB.</summary>
    public RocksDbRegisterStore? Files => _store as RocksDbRegisterStore;

    public Guid Open() => Opened().StoreId;

    public bool HasVoted => Opened().Sequence > 0;

    /// <summary>The epoch in which the store has last voted; 0 for a new store.</summary>
    public long Epoch => StoreOwner.Of(Opened().Read)?.Epoch ?? 0;

    public InheritanceRecord? Inherited => InheritanceRecord.Of(Opened().Read);

    public bool TakesBackup => RestoreRecord.IsMissing(Opened());

    public bool? CanPurge => _store?.CanPurge;

    /// <summary>Returns the open store, which the caller owns from now on.</summary>
    /// <exception cref="StoreException">The store cannot be opened.</exception>
    public IRegisterStore Take()
    {
        lock (_lock)
        {
            var store = Opened();
            _taken = true;
            return store;
        }
    }

    public void Dispose()
    {
        lock (_lock)
            if (!_taken)
                _store?.Dispose();
    }

    private IRegisterStore Opened()
    {
        // Invalid options throw here, before a store is created.
        _ = options.Value;
        lock (_lock)
            return _store ??= open(silo.Value.SiloName);
    }
}
