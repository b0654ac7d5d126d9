using System.Text.Json.Serialization;
using Actors.Protocol.Register;
using Actors.Protocol.Upgrades;

namespace Actors.Protocol.Node.Identity;

/// <summary>
/// The node whose votes a store holds, and the layout and epoch in which it votes. Another layout has other acceptors or other quorums:
/// three of five could decide differently from two of three, and no node would notice. So a store moves to later epochs only.
/// </summary>
/// <param name="Nodes">The names of all nodes in ordinal order.</param>
/// <param name="Acceptors">The number of acceptors of each register.</param>
/// <param name="Epoch">See <see cref="ClusterLayout.Epoch"/>.</param>
/// <param name="Format">The format of that epoch.</param>
/// <param name="Zones">See <see cref="ClusterLayout.Zones"/>. Null if there are none.</param>
/// <param name="Remaining">See <see cref="QuorumSystem.Remaining"/>.</param>
/// <param name="Colocates">See <see cref="ClusterLayout.Colocates"/>.</param>
internal sealed record StoreOwner(
    string Node,
    IReadOnlyList<string> Nodes,
    int Acceptors,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] long Epoch = 0,
    int Format = EarlierFormats.Unnamed,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyDictionary<string, string>? Zones = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? Remaining = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool Colocates = false
)
{
    /// <summary>Appended to the error message for a store that has never voted on a register of the application.</summary>
    public const string NeverVoted =
        "This node has never voted on a register of the application. If every node that you have started says so, you lose nothing "
        + "by deleting their stores.";

    private const string ContentType = "application/vnd.actors.store-owner+json";

    /// <summary>Binds a store to a node and a layout, durably, before its first vote. A store of an earlier epoch moves to the layout's
    /// epoch. That seals the earlier epoch: the store casts no more votes in it, not even after a crash.</summary>
    /// <returns>Why the node must not start with the store; null if it may.</returns>
    /// <exception cref="StoreException">The store cannot be read or written.</exception>
    public static string? Claim(IRegisterStore store, string node, ClusterLayout layout)
    {
        var owner = new StoreOwner(
            node,
            layout.Nodes,
            layout.Quorums.Acceptors,
            layout.Epoch,
            layout.Format,
            layout.Zones.Count > 0 ? layout.Zones : null,
            layout.Quorums.Remaining,
            layout.Colocates
        );
        var bound = Of(store.Read);
        // A cluster that begins to colocate later has had an epoch in which this node was an heir.
        if (bound is { Epoch: <= 1, Colocates: false } && bound.Nodes.Count > bound.Acceptors && layout.Colocates && store.Sequence > 0)
            return "The store of registers has votes of an earlier cluster, and a majority of the nodes has set up a new cluster on empty "
                + "stores, so the store is not used. To keep the earlier data, see 'A majority is lost' in docs/recovery.md. To keep the "
                + "new cluster, see 'A disk is lost' there.";
        if (bound is null || (bound.Epoch < owner.Epoch && bound.Node == node))
            store.Note(NodeKeys.Owner, AcceptorState.Initial with { Chosen = owner.ToProposal() });
        else if (owner.Conflict(bound) is { } conflict)
            return conflict;
        store.UseRows();
        return null;
    }

    /// <summary>The owner of a store; null if it never had one.</summary>
    /// <param name="read">Reads the store: see <see cref="IRegisterStore.Read"/>.</param>
    public static StoreOwner? Of(Func<RegisterKey, AcceptorState> read) => OwnRecord.In(read(NodeKeys.Owner), NodeJson.Default.StoreOwner);

    /// <summary>The layout in which the store votes.</summary>
    public ClusterLayout ToLayout() => new(Nodes, Acceptors, Epoch, Format, Remaining, Zones, Colocates);

    private Proposal ToProposal() => OwnRecord.ToProposal(NodeKeys.Owner, this, NodeJson.Default.StoreOwner, ContentType);

    private string? Conflict(StoreOwner bound)
    {
        if (Node == bound.Node && Epoch < bound.Epoch)
            return $"The store of registers has moved to epoch {bound.Epoch} of the cluster, and "
                + $"the node begins with epoch {Epoch}. Votes of an epoch that is over "
                + "could decide differently, so it is not used. Start the node with the latest configuration.";
        var node = Node == bound.Node ? null : $"the node is '{Node}' here, '{bound.Node}' there";
        var placement = Colocates == bound.Colocates ? null : "grain states are placed by another rule";
        if ((node ?? Layout.DifferenceTo(bound.Layout) ?? placement) is not { } difference)
            return null;
        return "The store of registers was used by another node or under another layout: "
            + $"{difference}. Two layouts could decide differently, so it is not used. Give "
            + "the node the name, nodes and acceptors that it began with, or its own store.";
    }

    private ClusterIdentity Layout => new("", Nodes, Acceptors);
}
