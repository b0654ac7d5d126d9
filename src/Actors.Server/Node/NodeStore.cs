using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Server.Hosting;
using Actors.Storage.RocksDb;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Node;

/// <summary>The store of a silo's registers, opened on first use: by the clustering, which needs its id before the silo starts, or by the
/// node that votes with it. The node closes it. If no node has taken it, this class does.</summary>
internal sealed class NodeStore(RegisterStoreFactory open, IOptions<SiloOptions> silo, IOptions<WriteOnceOptions> options)
    : IBoundStore,
        IDisposable
{
    private readonly Lock _lock = new();
    private IRegisterStore? _store;
    private bool _taken;

    public string Name => StoreIds.Registers;

    public string? Directory => (_store as RocksDbRegisterStore)?.Location;

    public Guid Open() => Opened().StoreId;

    public bool HasVoted => Opened().Sequence > 0;

    public bool TakesBackup => RestoreRecord.IsMissing(Opened());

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
        // Wrong ones throw, and no store is made with them.
        _ = options.Value;
        lock (_lock)
            return _store ??= open(silo.Value.SiloName);
    }
}
