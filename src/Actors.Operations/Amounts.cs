namespace Actors.Operations;

/// <summary>Numbers for people.</summary>
internal static class Amounts
{
    /// <summary>As in <c>1 state</c> and <c>1,000 states</c>.</summary>
    public static string Of(long count, string noun) => $"{count:N0} {noun}{(count == 1 ? "" : "s")}";

    /// <summary>As in <c>n1, n2 and n3</c>.</summary>
    public static string OfNames(IReadOnlyList<string> names) =>
        names.Count < 2 ? string.Concat(names) : $"{string.Join(", ", names.SkipLast(1))} and {names[^1]}";

    /// <summary>In two units at most, as in <c>1 d</c> and <c>3 min 20 s</c>.</summary>
    public static string OfTime(TimeSpan time)
    {
        (int Count, string Unit)[] parts = [(time.Days, "d"), (time.Hours, "h"), (time.Minutes, "min"), (time.Seconds, "s")];
        var shown = parts.SkipWhile(part => part.Count <= 0).Take(2).Where(part => part.Count > 0);
        return string.Join(' ', shown.Select(part => $"{part.Count} {part.Unit}").DefaultIfEmpty("0 s"));
    }

    public static string OfBytes(long bytes) =>
        bytes switch
        {
            < 1000 => $"{bytes} B",
            < 1_000_000 => FormattableString.Invariant($"{bytes / 1e3:N1} kB"),
            < 1_000_000_000 => FormattableString.Invariant($"{bytes / 1e6:N1} MB"),
            _ => FormattableString.Invariant($"{bytes / 1e9:N1} GB"),
        };
}
