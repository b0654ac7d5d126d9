namespace Actors.Log.KeyValues;

/// <summary>What a watch of a map shows.</summary>
/// <param name="Kind">What became of the item.</param>
/// <param name="Key">The key of the item.</param>
/// <param name="Item">The item; null if it was removed or has expired.</param>
/// <param name="Version">Where to go on: a watch that begins after this version continues with the next change. Of the items that are
/// present when a watch begins, only the last one has a version; it is 0 for those before, so that a watch does not continue behind items
/// that it has not shown.</param>
/// <param name="HasMore">Whether more follows that belongs to it: another change of the same transaction, or another present item.</param>
public sealed record KeyValueChange(KeyValueChangeKind Kind, string Key, KeyValueItem? Item, long Version, bool HasMore);

/// <summary>What became of an item.</summary>
public enum KeyValueChangeKind
{
    /// <summary>It was there when the watch began.</summary>
    Present,

    /// <summary>It was added or replaced.</summary>
    Set,

    /// <summary>It was removed by a caller.</summary>
    Removed,

    /// <summary>Its time had passed.</summary>
    Expired,
}

/// <summary>A watch of a map cannot go on from a version, because the changes after it are not kept. The way on: watch again without a
/// version, which begins with the items that are present.</summary>
[GenerateSerializer, Alias("actors.key-value-history-exception")]
public sealed class KeyValueHistoryException(string message) : Exception(message)
{
    private const string WayOn = "Watch the map again without a version: the watch then begins with the items that are present.";

    internal static KeyValueHistoryException TooOld(string map, long version) =>
        new($"Map '{map}': the changes after version {version} are not kept any more. {WayOn}");

    internal static KeyValueHistoryException Unknown(string map, long version, long present) =>
        new($"Map '{map}' is at version {present}, and has no version {version}: perhaps it was restored from a backup. {WayOn}");

    internal static KeyValueHistoryException FellBehind(string map, long bytes) =>
        new(
            $"Map '{map}': this watcher fell behind. More than {bytes >> 20} MiB of changes have come since its last one, or this "
                + "process was paused. Watch it again after the version of the last change that was handled, or without a version."
        );
}
