namespace Actors.Server.Transport;

/// <summary>The Orleans clients that one node sees, and that do not read its latest format.</summary>
/// <param name="Earlier">Those clients.</param>
/// <param name="IsComplete">False while the node has just started: its clients may not be back yet.</param>
internal sealed record ClientReport(IReadOnlyList<SeenClient> Earlier, bool IsComplete)
{
    /// <summary>What operators are told of the reports of all nodes. One process shows several signs, so a vaguer one is named only
    /// if nothing else explains it.</summary>
    /// <param name="reports">Null for a node without one.</param>
    /// <param name="hasEarlierGuests">Whether a guest of an earlier release runs: it proposes as a client does.</param>
    public static string[] NamesOf(IEnumerable<ClientReport?> reports, bool hasEarlierGuests)
    {
        var seen = reports.SelectMany(report => report?.Earlier ?? []).ToList();
        var vaguest =
            hasEarlierGuests ? ClientSign.Lookup
            : seen.Exists(client => client.Sign < ClientSign.Gateway) ? ClientSign.Direct
            : ClientSign.Gateway;
        return [.. seen.Where(client => client.Sign <= vaguest).Select(client => client.Name).Distinct().Order(StringComparer.Ordinal)];
    }
}

/// <summary>One or more clients at one place.</summary>
/// <param name="Name">See <see cref="Origin.Name"/>. For <see cref="ClientSign.Gateway"/>, the node that is called.</param>
/// <param name="Format">The latest format that they read; 0 if they do not tell.</param>
/// <param name="Sign">How they have shown themselves.</param>
internal sealed record SeenClient(string Name, int Format, ClientSign Sign);

/// <summary>How a client shows itself, from the clearest sign to the vaguest.</summary>
internal enum ClientSign
{
    /// <summary>It asks for the gateways, which no silo does.</summary>
    Lookup,

    /// <summary>It proposes over a direct connection.</summary>
    Direct,

    /// <summary>It proposes or waits by grain calls, which show no address.</summary>
    Gateway,
}
