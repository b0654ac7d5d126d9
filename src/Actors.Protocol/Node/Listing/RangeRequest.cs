using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Listing;

/// <summary>Asks for the next page of the rows whose keys begin with a prefix.</summary>
/// <param name="Kind">Which rows.</param>
/// <param name="Prefix">What their keys begin with; empty for all.</param>
/// <param name="After">The <see cref="StorePage.Upto"/> of the page before; null for the first page.</param>
/// <param name="RowsMax">About how many rows a store gives.</param>
internal sealed record RangeRequest(RangeKind Kind, string Prefix, RegisterKey? After, int RowsMax)
{
    /// <summary>How many bytes of its value an outline has.</summary>
    public const int OutlineBytes = 64;

    /// <summary>For <see cref="RangeKind.NamedHeads"/>: the logs, in the order of their slots.</summary>
    public IReadOnlyList<string> Logs { get; init; } = [];

    /// <summary>The key with which the range ends; null for the end of the prefix. For <see cref="RangeKind.Heads"/>, it lies between
    /// two logs, and is the <see cref="StorePage.Upto"/> of the last page.</summary>
    public RegisterKey? Last { get; init; }

    /// <summary>Whether it asks for the heads of the few logs whose names continue <see cref="After"/>, as a grain does for its reminders.
    /// That is a call of the application, and does not queue behind lists.</summary>
    public bool IsLookup => Kind is RangeKind.Heads && After is { } after && Last?.Value.AsSpan()[..^1].SequenceEqual(after.Value) == true;

    /// <summary>About how many times more disk space the range takes than its part before a key; null if the store cannot tell.</summary>
    public double? TimesLargerThan(RegisterKey key, IRegisterStore store) =>
        store.CompareRanges(After?.Value ?? Prefix, key.Value, Last?.Value ?? $"{Prefix}\U0010FFFF");

    /// <summary>Asks for the heads of some <see cref="Logs"/>.</summary>
    public static RangeRequest HeadsOf(IReadOnlyList<string> logs) =>
        new(RangeKind.NamedHeads, KeySpace.Log, null, logs.Count) { Logs = logs };

    /// <summary>A key after those that begin with a prefix, for a list that skips them. Only the last character of Unicode sorts
    /// later.</summary>
    public static RegisterKey Past(string prefix) => new(prefix + "\U0010FFFF");
}

/// <summary>The kinds of <see cref="RangeRequest"/>. The numbers travel between nodes.</summary>
internal enum RangeKind
{
    /// <summary>The application's registers, without those of the system.</summary>
    Registers,

    /// <summary>
    /// One row for each log: its last slot. A store that has trimmed all its slots of the log gives the floor, without a value. The prefix
    /// begins with <see cref="KeySpace.Log"/>, and no name of a log under it continues another one with a slash.
    /// </summary>
    Heads,

    /// <summary>All rows but those of identity. <see cref="StorePage.Total"/> estimates how many there are from this page on.</summary>
    Rows,

    /// <summary>The same rows, with only the start of each value. <see cref="StorePage.Total"/> is the number of bytes that the store has
    /// read for the page.</summary>
    Outlines,

    /// <summary>The <see cref="Heads"/> of <see cref="RangeRequest.Logs"/>.</summary>
    NamedHeads,

    /// <summary>Keys without values, which divide the range into about <see cref="RangeRequest.RowsMax"/> parts of similar size on the
    /// disk.</summary>
    Splits,
}
