namespace Actors.Protocol.Node.Identity;

/// <summary>The cluster of one node, which is the only acceptor of every register. Its own vote is a quorum, so no other node can tell
/// whether its stores have forgotten one.</summary>
internal static class SingleNode
{
    /// <summary>What such a cluster lacks, for the log and the status.</summary>
    public const string Limits = "A single node does not survive the loss of its disk, and cannot detect an empty or outdated disk.";

    /// <summary>How it gets more nodes. Epochs change one acceptor at a time, which would lead through a cluster of two.</summary>
    public const string Growth =
        "To go from one node to three, stop this node, start three nodes with empty data directories and Restore = true, and run: "
        + "actors move DATA-DIRECTORY";

    /// <summary>Why a cluster of fewer than three nodes, or with one acceptor, is refused; null if it is a cluster of one, or neither.
    /// A short list alone never makes a cluster of one: if each node had such a list by mistake, each would decide by itself.</summary>
    /// <param name="nodes">The names of all nodes.</param>
    /// <param name="acceptors">The configured number of acceptors.</param>
    /// <param name="setting">How a user sets that number to 1.</param>
    public static string? Problem(IReadOnlyCollection<string> nodes, int acceptors, string setting) =>
        (nodes.Count, acceptors, Names: string.Join(", ", nodes)) switch
        {
            (1, > 1, var name) => $"{acceptors} acceptors need as many nodes; there is one: {name}. Name all nodes, or set {setting} "
                + $"for a cluster of one. {Limits}",
            (2, _, var names) => $"{Math.Max(acceptors, 3)} acceptors need as many nodes; there are 2: {names}. A majority of two nodes "
                + $"is both, so the cluster would stop when either fails. Name three nodes, or only this one with {setting}.",
            (> 2, 1, var names) => $"{setting} is for a cluster of one node; there are {nodes.Count}: {names}. Each register would be "
                + "lost with one disk. Remove the setting, or name only this node.",
            _ => null,
        };
}
