using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Backups;

/// <summary>The registers whose value in a backup depends on its sources: these differ, and prove no decision. Other sources may give
/// another value or none, although no note of theirs names the register. So each increment reads them again.</summary>
/// <param name="layout">The layout of the frozen nodes.</param>
/// <param name="kept">Those that stay open until they are decided or trimmed, because a node that may hold a vote is no source.</param>
internal sealed class OpenRegisters(ClusterLayout layout, IEnumerable<RegisterKey> kept)
{
    /// <summary>About 20,000 keys. Twice as many fit into a request.</summary>
    private const int CharactersMax = 1_000_000;

    private readonly HashSet<RegisterKey> _open = [.. kept];
    private long _characters = kept.Sum(key => key.Value.Length);

    /// <summary>Their keys; null if they are too many.</summary>
    public IReadOnlyList<string>? Keys => _characters > CharactersMax ? null : [.. _open.Order().Select(key => key.Value)];

    /// <summary>Judges the registers of a page of the backup.</summary>
    /// <param name="sources">What the page was merged from.</param>
    /// <param name="page">The page, without trimmed slots.</param>
    public void Take(IReadOnlyDictionary<string, StorePage> sources, StorePage page)
    {
        int[] nodes = [.. sources.Keys.Select(layout.IndexOf)];
        var next = 0;
        foreach (var (key, states) in StorePage.ByKey([.. sources.Values]))
        {
            if (next == page.Registers.Count || page.Registers[next].Key != key)
                continue;
            next++;
            if (!SlotKey.IsFloor(key))
                Judge(key, BackupPages.AcceptorsAmong(layout, key, nodes, states));
        }
    }

    /// <summary>Forgets trimmed slots.</summary>
    public void Forget(Predicate<RegisterKey> isTrimmed) => _open.RemoveWhere(isTrimmed);

    private void Judge(RegisterKey key, List<AcceptorState> acceptors)
    {
        if (Inheritance.Merge(layout.Quorums, acceptors).Chosen is not null)
            _open.Remove(key);
        else if (_characters <= CharactersMax && acceptors.Exists(state => VoteOf(state) != VoteOf(acceptors[0])) && _open.Add(key))
            _characters += key.Value.Length;
    }

    /// <summary>Ballots count: a missing node may hold another value at a ballot between two others.</summary>
    private static (Ballot?, Proposal?) VoteOf(AcceptorState state) => (state.Accepted?.Ballot, state.Held);
}
