using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Backups;

/// <summary>Makes the pages of a backup: the state of the nodes at one moment at which none of them answered any request. Each register has
/// the value that was chosen by then, or that the next ballot would have had to take.</summary>
/// <remarks>
/// Every value chosen by that moment is in the backup, because a quorum held it. Every value in the backup was proposed by that moment. So
/// if a caller has learned A before it proposed B, and B is in the backup, then A was chosen by that moment, and is in the backup, too.
/// </remarks>
internal static class BackupPages
{
    /// <summary>Makes the next page.</summary>
    /// <param name="layout">The layout of the frozen nodes, which must cover it: see <see cref="ClusterLayout.Covers"/>.</param>
    /// <param name="pages">For each node, the page after the same key. A node that was missing once must stay out, because the floors of
    /// its logs, which come before the slots, are missing, too. All pages of a backup must be of one <see cref="StoreGeneration"/>.</param>
    /// <returns>Registers with decisions, and floors of logs, but no registers of identity and no purges: a restored cluster begins in
    /// generation 0.</returns>
    /// <exception cref="InvariantException">There are too few nodes.</exception>
    public static StorePage Merge(ClusterLayout layout, IReadOnlyDictionary<string, StorePage> pages)
    {
        int[] sources = [.. pages.Keys.Select(layout.IndexOf)];
        return Merge([.. pages.Values], (key, states) =>
            Inheritance.Merge(layout.Quorums, AcceptorsAmong(layout, key, sources, states)).Held
        );
    }

    /// <summary>Makes the next page of what is left after the loss of a majority of the nodes. It lacks what only the lost nodes had. A
    /// register that was not decided on a node that is left has the likeliest value.</summary>
    /// <param name="pages">For each node that is left, the page after the same key.</param>
    /// <remarks>A store that has missed more than one purge gives no states of grains: any of them may have been cleared.</remarks>
    public static StorePage MergeRest(IReadOnlyCollection<StorePage> pages)
    {
        var generation = StoreGeneration.LatestOf(pages);
        return Merge([.. pages.Select(page => generation.Advance(page))], (_, states) => LikeliestOf(states));
    }

    private static StorePage Merge(IReadOnlyCollection<StorePage> pages, Func<RegisterKey, AcceptorState?[], Proposal?> decisionOf)
    {
        var registers = new List<KeyValuePair<RegisterKey, AcceptorState>>();
        foreach (var (key, states) in StorePage.ByKey([.. pages]).Where(register => IsBackedUp(register.Key)))
            if (SlotKey.IsFloor(key))
                registers.Add(new(key, states.OfType<AcceptorState>().MaxBy(TrimmedSlot.FloorOf)!));
            else if (decisionOf(key, states) is { } decision)
                registers.Add(new(key, AcceptorState.Initial with { Chosen = decision }));
        return new StorePage(registers, StorePage.EndOf(pages), pages.Max(page => page.Total));
    }

    /// <summary>Whether backups have a key.</summary>
    public static bool IsBackedUp(RegisterKey key) =>
        KeySpace.KindOfAny(key) != KeyKind.Identity
        && key.Value != KeySpace.LogFloor + PurgeList.Log
        && PurgeList.GenerationOf(key) is null;

    /// <summary>What those of the sources hold that are acceptors of a register.</summary>
    public static List<AcceptorState> AcceptorsAmong(ClusterLayout layout, RegisterKey key, int[] sources, AcceptorState?[] states)
    {
        var acceptors = layout.AcceptorsOf(key);
        var old = new List<AcceptorState>(states.Length);
        for (var i = 0; i < states.Length; i++)
            if (acceptors.Contains(sources[i]))
                old.Add(states[i] ?? AcceptorState.Initial);
        return old;
    }

    /// <summary>The decision if one is known; else the value of the highest ballot, and the most frequent one of those without
    /// promises.</summary>
    private static Proposal? LikeliestOf(AcceptorState?[] states) =>
        states.FirstOrDefault(state => state?.Chosen is not null)?.Chosen
        ?? states
            .Select(state => state?.Accepted)
            .OfType<AcceptedPair>()
            .GroupBy(pair => (pair.Ballot, pair.Proposal))
            .OrderByDescending(votes => Ballot.Max(votes.Key.Ballot, Ballot.Owner))
            .ThenByDescending(votes => votes.Count())
            .ThenByDescending(votes => votes.Key.Ballot)
            .ThenBy(votes => votes.Key.Proposal.Id)
            .FirstOrDefault()
            ?.Key.Proposal;
}
