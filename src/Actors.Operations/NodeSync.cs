namespace Actors.Operations;

/// <summary>Whether a node has its copies of all confirmed writes, as of the last comparison some seconds ago.</summary>
public sealed record NodeSync
{
    /// <summary>Whether the node had all of them on its disk.</summary>
    public bool InSync { get; init; }

    /// <summary>About how many writes the node may lack; null if that is not known.</summary>
    public long? WritesBehind { get; init; }

    /// <summary>Why the node is not in sync; null if it is.</summary>
    public string? Detail { get; init; }

    internal string Summary =>
        InSync ? "in sync"
        : WritesBehind is > 0 and var writes ? $"about {Amounts.Of(writes, "write")} behind"
        : "not in sync";
}

/// <summary>The progress or result of <see cref="NodeOperations.Sync"/>. A starting node ends with neither success nor refusal.</summary>
/// <param name="Refusal">Why waiting does not help.</param>
internal sealed record SyncStatus(bool InSync = false, string? Refusal = null, IReadOnlyDictionary<string, NodeSync>? Behind = null);
