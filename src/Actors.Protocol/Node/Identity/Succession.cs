using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Identity;

/// <summary>
/// How registers pass from the acceptors of one epoch to those of the next. A new acceptor of a register, its heir, inherits the state of
/// the old acceptors before it answers for that register; the other acceptors keep their state. Before the number of acceptors is reduced,
/// all acceptors inherit, and continue to vote meanwhile.
/// </summary>
/// <param name="before">The layout of the previous epoch.</param>
/// <param name="present">The layout of the current epoch.</param>
/// <param name="renewed">The nodes whose stores are new in the current epoch, including added nodes.</param>
internal sealed class Succession(ClusterLayout before, ClusterLayout present, IReadOnlyCollection<string> renewed)
{
    /// <summary>The layout of the previous epoch.</summary>
    public ClusterLayout Before => before;

    /// <summary>The layout of the current epoch.</summary>
    public ClusterLayout Present => present;

    /// <summary>The nodes that still have their stores of the previous epoch.</summary>
    public IReadOnlyList<string> Sources { get; } = [.. before.Nodes.Except(renewed)];

    /// <summary>Whether some sources include a classic quorum of the old acceptors of every register.</summary>
    public bool AreEnough(IEnumerable<string> sources) => before.FewestAcceptorsAmong(sources) >= Quorums.Classic;

    /// <summary>The quorums by which an heir judges what the sources hold.</summary>
    public QuorumSystem Quorums => IsNarrowing ? present.Quorums : before.Quorums;

    /// <summary>Whether this is the epoch in which acceptors inherit because some of them are about to leave.</summary>
    public bool IsNarrowing => present.Quorums.Remaining is not null && before.Quorums.Remaining is null;

    /// <summary>Whether the stores of a node are new in the current epoch.</summary>
    public bool IsNew(string node) => renewed.Contains(node);

    /// <summary>Whether a node has anything to inherit. If a node leaves, the others share the registers that it had. If a node changes
    /// its zone, it may displace any node, and any node may take its place.</summary>
    public bool Inherits(string node) =>
        present.IndexOf(node) >= 0
        && (
            IsNew(node)
            || IsNarrowing
            || present.Quorums.Acceptors > before.Quorums.Acceptors
            || before.Nodes.Any(old => present.IndexOf(old) < 0)
            || (present.AcceptorsOfAll is null && present.Regroups(before))
        );

    /// <summary>Whether a node has to inherit a register or a floor. Any heir takes the floors that all nodes keep.</summary>
    public bool Inherits(string node, RegisterKey key) =>
        (SlotKey.IsFloor(key) && !present.IsColocated(key))
        || (IsAcceptor(present, node, key) && (IsNew(node) || IsNarrowing || !IsAcceptor(before, node, key)));

    /// <summary>A page of a source without the registers that an heir would ignore. In a step to other zones all nodes read all
    /// stores, and each inherits little.</summary>
    public StorePage PageFor(string heir, StorePage page) =>
        page with
        {
            Registers = [.. page.Registers.Where(row => Inherits(heir, row.Key))],
        };

    /// <summary>Estimates how many registers a node inherits, relative to the number of registers in a source's store.</summary>
    public double ShareOf(string node) => Shares.Samples.Count(key => Inherits(node, key)) / (Shares.Samples.Count * Share(before));

    /// <summary>Matches the registers for which a node that keeps its store must not answer yet; null if there are none. A node with new
    /// stores answers for no register at all.</summary>
    /// <param name="noted">The inheritance record of the node's store.</param>
    public Predicate<RegisterKey>? AwaitedBy(string node, InheritanceRecord? noted) =>
        Inherits(node) && !IsNew(node) && !IsNarrowing && !(noted is { IsWhole: true } && noted.Epoch == present.Epoch)
            ? key => Inherits(node, key)
            : null;

    private static double Share(ClusterLayout layout) => (double)layout.Quorums.Acceptors / layout.Nodes.Count;

    private static bool IsAcceptor(ClusterLayout layout, string node, RegisterKey key) =>
        layout.IndexOf(node) is >= 0 and var index && layout.AcceptorsOf(key).Contains(index);
}
