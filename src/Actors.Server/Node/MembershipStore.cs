using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Server.Clustering;
using Actors.Storage.RocksDb;

namespace Actors.Server.Node;

/// <summary>The store of a node's membership and identity. It opens on first use: at the node's start, or before, when Orleans asks for
/// the silo's address.</summary>
/// <param name="settings">Opens the store.</param>
/// <param name="cluster">Knows the name under which the store is bound.</param>
/// <param name="others">The other stores that the node votes with.</param>
internal sealed class MembershipStore(MembershipSettings settings, KnownCluster cluster, IReadOnlyList<IBoundStore> others)
{
    private readonly Lock _lock = new();
    private volatile IRegisterStore? _store;

    /// <summary>The open store.</summary>
    /// <exception cref="InvalidOperationException">The store is not open.</exception>
    public IRegisterStore Opened => _store ?? throw settings.NotRunning();

    /// <inheritdoc cref="NodeStore.Files"/>
    public RocksDbRegisterStore? Files => _store as RocksDbRegisterStore;

    /// <summary>The node's other stores. The first start with a store binds it; with a different store, the node does not vote.</summary>
    public IReadOnlyList<IBoundStore> Others => others;

    /// <summary>The names of all stores of the node, beginning with this one.</summary>
    public IReadOnlyList<string> Names { get; } = [StoreIds.Clustering, .. others.Select(other => other.Name)];

    /// <summary>What the store has recorded about this node and the other nodes.</summary>
    public NodeRecords Records => new(cluster.BoundName, Opened.Read);

    /// <summary>The generation of Orleans' silo address for this start. It is later than that of each earlier start with this store, and
    /// is set by <see cref="Open"/>.</summary>
    public int SiloGeneration { get; private set; }

    /// <summary>The epoch since which this store votes for the node; null if the store has never been used.</summary>
    public long? StoreGeneration => NodeRecords.GenerationOf(Opened, settings.Node);

    /// <summary>Whether the node must begin with a backup that is not restored yet.</summary>
    public bool AwaitsBackup => settings.Options.Restore && others.Any(store => store.TakesBackup);

    /// <summary>Whether the silo has started the Paxos nodes of the other stores. Only then does the node know their acceptors.</summary>
    public bool AreOthersRunning => others.All(other => cluster.Reconfiguration.Stores.Find(other.Name) is not null);

    /// <summary>Opens all stores, unless they are open.</summary>
    /// <exception cref="StoreException">A store cannot be opened.</exception>
    public void Open()
    {
        lock (_lock)
        {
            if (_store is not null)
                return;
            settings.BeforeOpening();
            // The other stores first. A node that is killed here must not look as if it had lost the store of its registers.
            foreach (var other in others)
                other.Open();
            var store = settings.OpenStore();
            try
            {
                var clock = Membership.SiloGeneration.Of(settings.Time.GetUtcNow());
                SiloGeneration = NodeRecords.RaiseGeneration(store, settings.Node, clock);
            }
            catch
            {
                store.Dispose();
                throw;
            }
            _store = store;
        }
    }

    /// <summary>Closes this store, but not the other stores.</summary>
    public void Close()
    {
        lock (_lock)
            Interlocked.Exchange(ref _store, null)?.Dispose();
    }

    /// <summary>Notes in the closed store that the table has a later silo at the node's address, so that the next start gets a later
    /// generation still.</summary>
    /// <param name="silo">The silo that cannot start.</param>
    /// <param name="latest">The generation of the later silo.</param>
    /// <returns>The error that ends this start.</returns>
    public ClusteringException NoteLaterSilo(SiloAddress silo, int latest)
    {
        using (var store = settings.OpenStore())
            NodeRecords.RaiseGeneration(store, settings.Node, latest);
        return new ClusteringException(
            $"The table has a later silo at {silo.Endpoint} than {silo} of node '{settings.Node}', whose "
                + "store does not know of it: the store was lost, and that silo started seconds ago or its clock was ahead. "
                + "The store knows of it now. Start the process again."
        );
    }
}
