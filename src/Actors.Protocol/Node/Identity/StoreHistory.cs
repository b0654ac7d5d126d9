using System.Globalization;
using System.Text;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Identity;

/// <summary>
/// What the identity registers tell about the store of the application's registers, which a node may lack or add later: since when the
/// cluster has used that kind of store, and whether a node has been an heir without it.
/// </summary>
/// <remarks>
/// Without I/O: ask a question, read <see cref="TakeUnread"/> from a quorum, pass the winners to <see cref="OnRead"/>, and ask again. Only
/// an answer that leaves nothing unread counts. A binding that is read as undecided is decided in the present epoch at the earliest, so its
/// store has no vote in an earlier one. docs/contributing/model/kinds.pml checks these rules.
/// </remarks>
/// <param name="present">The configuration that the node is in.</param>
/// <param name="founders">The initial nodes.</param>
internal sealed class StoreHistory(ClusterConfiguration present, IReadOnlyList<string> founders)
{
    private const string Store = StoreIds.Registers;

    private readonly Dictionary<RegisterKey, Proposal?> _read = [];
    private readonly HashSet<RegisterKey> _unread = [];

    /// <summary>The value of <see cref="NodeKeys.Since"/>.</summary>
    /// <param name="epoch">The store has no vote in an earlier epoch; null if that is unknown, because 0.5 or an earlier release has bound
    /// it.</param>
    public static RegisterValue Since(long? epoch) =>
        new(Encoding.ASCII.GetBytes(epoch?.ToString(CultureInfo.InvariantCulture) ?? ""), "text/plain");

    /// <summary>The registers that the last question needs, and that were not read yet.</summary>
    public IReadOnlyList<RegisterKey> TakeUnread()
    {
        RegisterKey[] unread = [.. _unread.Order()];
        _unread.Clear();
        return unread;
    }

    /// <param name="keys">See <see cref="TakeUnread"/>.</param>
    /// <param name="winners">The winner of each; null if it was undecided.</param>
    public void OnRead(IReadOnlyList<RegisterKey> keys, IReadOnlyList<Proposal?> winners)
    {
        foreach (var (key, winner) in keys.Zip(winners))
            _read[key] = winner;
    }

    /// <summary>Whether a node that lacks the store must not finish its inheritance. Otherwise the change would be settled, and the others
    /// would delete registers that no heir has.</summary>
    public bool IsNeededBy(string node) => Inherits(present, node) && WasUsedBefore(present.Epoch, ifUnknown: true);

    /// <summary>The present nodes that have never bound the store. An heir of 0.5 declares that it has finished without it.</summary>
    public IReadOnlyList<string> NodesWithout() =>
        [.. (present.Members?.Nodes.Keys ?? founders).Where(node => !HasBound(present.BoundNameOf(node)))];

    /// <summary>The epoch in which a node should have inherited registers into a store that it has added later, and did not; null if the
    /// store may vote. Without them, the store would deny votes on which decisions rest.</summary>
    /// <param name="noted">The record of that store.</param>
    /// <param name="hasVoted">Whether the store may have voted already. If 0.5 has admitted it, only proof refuses it: the whole cluster
    /// may have added the store after its last change.</param>
    public long? MissedBy(string node, InheritanceRecord? noted, bool hasVoted)
    {
        if (present.Members is null && present.GenerationOf(node) == 0)
            return null;
        // It was checked, and since then the node has not voted without it.
        if (hasVoted && Read(NodeKeys.Since(present.BoundNameOf(node), Store)) is not null)
            return null;
        return _unread.Count == 0 && LastSkippedBy(node, noted) is { } epoch && _unread.Count == 0 && WasUsedBefore(epoch, !hasVoted)
            ? epoch
            : null;
    }

    private long? LastSkippedBy(string node, InheritanceRecord? noted)
    {
        var (generation, whole) = (present.GenerationOf(node), noted is null ? 0 : noted.Epoch - (noted.IsWhole ? 0 : 1));
        for (var epoch = present.Epoch; present.Members is not null && epoch > Math.Max(generation, whole); epoch--)
            if (HasFinishedAsHeir(node, epoch))
                return epoch;
        return generation > 0 && (noted?.Generation != generation || whole < generation) ? generation : null;
    }

    /// <summary>An heir that has not finished holds up the present change, and inherits as any other.</summary>
    private bool HasFinishedAsHeir(string node, long epoch) =>
        epoch == present.Epoch
            ? Inherits(present, node) && Read(NodeKeys.Inherited(epoch, node)) is not null
            : Read(NodeKeys.Configuration(epoch)) is not { } decided || Inherits(ClusterConfiguration.Decode(decided.Value), node);

    private bool Inherits(ClusterConfiguration configuration, string node) =>
        configuration.SuccessionOf(Store, ClusterConfiguration.AssumedLayout(founders))?.Inherits(node) == true;

    /// <summary>Whether two nodes, the smallest quorum, had the store before an epoch. Stores that were replaced or removed count
    /// too.</summary>
    private bool WasUsedBefore(long epoch, bool ifUnknown) =>
        founders
            .Union(present.Generations.Keys)
            .Count(node =>
                Enumerable
                    .Range(0, (int)Math.Min(present.GenerationOf(node) + 1, epoch))
                    // Not Any: all are read in one round.
                    .Count(generation => HadBefore(ClusterConfiguration.BoundNameIn(node, generation), epoch, ifUnknown)) > 0
            ) >= 2;

    private bool HadBefore(string bound, long epoch, bool ifUnknown) =>
        HasBound(bound) && (IsInFirstBinding(bound) || (SinceOf(bound) is { } since ? since < epoch : ifUnknown));

    private bool HasBound(string bound) =>
        Read(NodeKeys.Stores(bound)) is not null && (IsInFirstBinding(bound) || Read(NodeKeys.AddedStore(bound, Store)) is not null);

    private bool IsInFirstBinding(string bound) => StoreIds.Decode(Read(NodeKeys.Stores(bound))!.Value).Ids.ContainsKey(Store);

    private long? SinceOf(string bound) =>
        Read(NodeKeys.Since(bound, Store)) is { } since
        && long.TryParse(since.Value.Bytes.Span, CultureInfo.InvariantCulture, out var epoch)
            ? epoch
            : null;

    private Proposal? Read(RegisterKey key)
    {
        if (!_read.TryGetValue(key, out var winner))
            _unread.Add(key);
        return winner;
    }
}
