using Actors.Protocol.Node.Identity;

namespace Actors.Operations;

/// <summary>The zones of nodes as text, on a command line and in a query: <c>n1=a,n2=b</c>.</summary>
internal static class ZoneList
{
    /// <param name="texts">Each has one pair, or several with commas or spaces between them.</param>
    /// <param name="zones">The zones by the names of their nodes.</param>
    /// <returns>Why the texts are no such list; null if they are.</returns>
    public static string? Read(IEnumerable<string> texts, out Dictionary<string, string> zones)
    {
        zones = [];
        foreach (var pair in texts.SelectMany(text => text.Split([',', ' '], StringSplitOptions.RemoveEmptyEntries)))
        {
            if (pair.Split('=') is not [[_, ..] node, var typed] || ZoneRules.Normalize(typed) is not { } zone)
                return $"'{pair}' is not of the form node=zone, as in n1=eu-west-1a.";
            if ((ClusterLayout.ProblemOf(node) ?? ZoneRules.ProblemOf(typed)) is { } problem)
                return problem;
            if (!zones.TryAdd(node, zone) && zones[node] != zone)
                return $"{node} is given two zones: {zones[node]} and {zone}.";
        }
        return null;
    }

    public static string ToText(IReadOnlyDictionary<string, string> zones) =>
        string.Join(',', zones.Select(zone => $"{zone.Key}={zone.Value}"));
}
