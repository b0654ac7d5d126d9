namespace Actors.Protocol.Declarations;

internal static class Names
{
    private const int ShownMax = 5;

    /// <summary>For people, as in "a, b, c, d, e and 7 more".</summary>
    public static string Of(IEnumerable<string> names)
    {
        var all = names.Distinct().Order(StringComparer.Ordinal).ToList();
        return string.Join(", ", all.Take(ShownMax)) + (all.Count > ShownMax ? $" and {all.Count - ShownMax} more" : "");
    }
}
