namespace Actors.Protocol.Node;

/// <summary>The node's register store cannot be opened, read or written. The message says which, where and what to do.</summary>
public class StoreException(string message, Exception? inner = null) : Exception(message, inner)
{
    /// <summary>Whether this is the finding that the store has lost data. An exception that passes such a finding on is none.</summary>
    internal bool IsDamage { get; init; }
}

/// <summary>The store lacks durable writes that other nodes know of. The node must not vote: any of them may have been a vote.</summary>
internal sealed class StoreBehindException(StoreMark has, StoreMark seen)
    : StoreException(
        $"its store has {has}, and another node has seen {seen}: the store was emptied or put back from an older copy, or the disk has "
            + "lost synced writes. Put back the store that was last in use. If that store is lost, start the node with an empty data "
            + "directory, and run 'actors replace'."
    );
