namespace Actors.Infrastructure;

/// <summary>
/// The nodes that append to logs for this process. Writers of one log compete for each slot, so they forward their entries to one node.
/// Nothing depends on that node: if it does not answer soon, the writer proposes the entries too, and they count once.
/// </summary>
internal interface ILogPeers
{
    /// <summary>Whether this process is a node.</summary>
    bool IsNode { get; }

    /// <summary>All nodes of the cluster. The same list until the nodes change.</summary>
    IReadOnlyList<string> Nodes { get; }

    /// <summary>Whether entries can be sent to a node at present. Asks no node.</summary>
    bool Reaches(string node);

    /// <summary>Has a node append entries.</summary>
    /// <returns>Slots that end after all of the entries; null if the node declines, and has appended nothing.</returns>
    /// <exception cref="Exception">The node may still append the entries.</exception>
    Task<DecidedSlots?> AppendAsync(string node, ForwardedEntries entries);
}
