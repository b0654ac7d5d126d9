using System.Buffers.Binary;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Identity;

/// <summary>Reads and writes the identity records in a node's own store.</summary>
/// <param name="node">The node's name.</param>
/// <param name="read">Reads the store: see <see cref="IRegisterStore.Read"/>.</param>
internal sealed class NodeRecords(string node, Func<RegisterKey, AcceptorState> read)
{
    // How many consecutive start attempts may have crashed between two messages, all unknown to a node that knows the start after them.
    private const int NumbersLookedAt = 16;

    /// <summary>Whether this store has never been verified: it is new, or a copy from before its first verification.</summary>
    public bool IsFresh => !IsBound && read(NodeKeys.Founder(node)).Chosen is null;

    /// <summary>Whether this node knows that its stores are bound, which means that the cluster exists.</summary>
    public bool IsBound => read(NodeKeys.Stores(node)).Chosen is not null;

    /// <summary>The number of the last start that was registered with this store; 0 if there is none.</summary>
    public long LastStart => read(NodeKeys.OwnStart(node)).Chosen is { } last ? StartRecord.Decode(last.Value).Number : 0;

    /// <summary>All stores that the node has voted with, if a store was added after its first start; otherwise empty.</summary>
    public StoreIds OwnStores => read(NodeKeys.OwnStores(node)).Chosen is { } stores ? StoreIds.Decode(stores.Value) : StoreIds.None;

    /// <summary>
    /// Whether this node knows that another process than the starting one has proposed to open that start number or a later one. Later
    /// numbers count because this node may have missed failed attempts in between. The proposal need not be decided: a process proposes
    /// only after its store has recorded the number, so a store without the record is a stale copy.
    /// </summary>
    /// <param name="other">The name of the starting node.</param>
    /// <param name="start">The start that the node is about to attempt.</param>
    public bool KnowsOpen(string other, StartRecord start)
    {
        for (var i = 0; i < NumbersLookedAt && start.Number <= StartRecord.NumberMax - i; i++)
        {
            var number = start.Number + i;
            var key = NodeKeys.Open(other, number);
            if (Known(key) is { } opened && opened != start.Proposal && opened != StartRecord.VoidOf(key))
                return true;
            if (Known(NodeKeys.Start(other, number)) is { } shown && StartRecord.VotesUnopened(shown))
                return true;
        }
        return false;
    }

    /// <summary>The stop record that follows a start of another node; null if this node does not know it.</summary>
    public StopRecord? StopOf(string other, long number) =>
        Known(NodeKeys.Stop(other, number)) is { } stop ? StopRecord.Decode(stop.Value) : null;

    /// <summary>The stores that are bound to another node; null if this node does not know them.</summary>
    public StoreIds? BindingOf(string other) => read(NodeKeys.Stores(other)).Chosen is { } binding ? StoreIds.Decode(binding.Value) : null;

    /// <summary>The cluster that a store was first used in; null if it was never used.</summary>
    /// <exception cref="StoreException">The store cannot be read.</exception>
    public static ClusterIdentity? ClusterOf(IRegisterStore store, string node) =>
        store.Read(NodeKeys.OwnCluster(node)).Chosen is { } bound ? ClusterIdentity.Decode(bound.Value) : null;

    /// <summary>The epoch in which a node's clustering store began to vote; null if the store has never been used.</summary>
    /// <exception cref="StoreException">The store cannot be read.</exception>
    public static long? GenerationOf(IRegisterStore store, string node) =>
        InheritanceRecord.Of(store.Read)?.Generation ?? (new NodeRecords(node, store.Read).IsFresh ? null : 0);

    /// <summary>The latest configuration that the node of a store has learned.</summary>
    /// <exception cref="StoreException">The store cannot be read.</exception>
    public static ClusterConfiguration ConfigurationOf(IRegisterStore store) =>
        store.Read(NodeKeys.OwnConfiguration).Chosen is { } noted ? ClusterConfiguration.Decode(noted.Value) : ClusterConfiguration.First;

    /// <summary>Binds a store to one cluster, durably, before its first vote.</summary>
    /// <returns>Why the node must not start with the store; null if it may.</returns>
    /// <exception cref="StoreException">The store cannot be read or written.</exception>
    public static string? Claim(IRegisterStore store, string node, ClusterIdentity identity)
    {
        var key = NodeKeys.OwnCluster(node);
        if (store.Read(key).Chosen is { } bound)
            return identity.Conflict(bound.Value, "the one its store belongs to");
        store.Note(key, AcceptorState.Initial with { Chosen = IdentityProposal.Of(key, identity.Encode()) });
        return null;
    }

    /// <summary>
    /// Stores and returns the generation of the starting silo. It is greater than that of every earlier silo on this store, whatever the
    /// clock says. Of two silos at one address, Orleans treats the one with the greater generation as alive.
    /// </summary>
    /// <param name="store">The node's store.</param>
    /// <param name="node">The node's name.</param>
    /// <param name="clock">The generation that the clock gives: a lower bound.</param>
    /// <exception cref="StoreException">The store cannot be read or written.</exception>
    public static int RaiseGeneration(IRegisterStore store, string node, int clock)
    {
        var key = NodeKeys.OwnGeneration(node);
        var last = store.Read(key).Chosen is { } record ? BinaryPrimitives.ReadInt32BigEndian(record.Value.Bytes.Span) : 0;
        var next = Math.Max(clock, checked(last + 1));
        var bytes = new byte[sizeof(int)];
        BinaryPrimitives.WriteInt32BigEndian(bytes, next);
        store.Note(key, AcceptorState.Initial with { Chosen = IdentityProposal.Of(key, new RegisterValue(bytes, "")) });
        return next;
    }

    // An accepted value counts too: decided or not, it was proposed.
    private Proposal? Known(RegisterKey key) => read(key) is var state && state.Chosen is { } chosen ? chosen : state.Accepted?.Proposal;
}
