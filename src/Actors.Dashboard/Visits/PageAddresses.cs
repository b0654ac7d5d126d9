namespace Actors.Dashboard.Visits;

/// <summary>The addresses of the pages and their files.</summary>
/// <param name="Root">Where they are mapped, seen from the page that is shown.</param>
internal sealed record PageAddresses(string Root)
{
    /// <summary>The parts after <see cref="Root"/>.</summary>
    public const string Cluster = "",
        Rounds = "/rounds",
        Grains = "/grains",
        State = "/grains/state",
        History = "/grains/history",
        Download = "/grains/download",
        Reminders = "/reminders",
        Map = "/map",
        Registers = "/registers",
        Logs = "/logs",
        Disk = "/disk",
        Locks = "/locks",
        Schedules = "/schedules",
        Streams = "/streams",
        Files = "/files/";

    /// <summary>All are relative, because a proxy may have removed or changed the beginning of the path.</summary>
    /// <param name="path">The path of the page that is shown.</param>
    public static PageAddresses From(string path, string part)
    {
        var depth = part.Count('/') + (path.EndsWith('/') ? 1 : 0);
        return new(depth == 0 ? $"./{path[(path.LastIndexOf('/') + 1)..]}" : "." + string.Concat(Enumerable.Repeat("/..", depth - 1)));
    }

    /// <summary>A page, with the fields of a query that are not null.</summary>
    public string Of(string part, params IEnumerable<(string Name, string? Value)> query)
    {
        var fields = query.Where(field => field.Value is not null).Select(field => $"{field.Name}={Uri.EscapeDataString(field.Value!)}");
        return Root + part + $"?{string.Join('&', fields)}".TrimEnd('?');
    }

    /// <summary>A node with its plots.</summary>
    public string Node(string name) => Of(Rounds, ("node", name));

    public string Register(string key) => Of(Registers, ("key", key));

    public string Log(string name) => Of(Logs, ("name", name));

    /// <summary>The list of the states whose grains begin with a prefix.</summary>
    public string States(string prefix, string? state = null, string? storage = null) =>
        Of(Grains, ("prefix", prefix), ("state", state), ("storage", storage));

    /// <summary>The list of the states of one grain.</summary>
    public string StatesOf(string grain) => Of(Grains, ("prefix", grain), ("exact", "true"));

    /// <summary>One state: its page, or its <see cref="Download"/>.</summary>
    public string StateOf(string grain, string state, string storage, string part = State) =>
        Of(part, ("grain", grain), ("state", state), ("storage", storage));

    /// <summary>A style sheet or script.</summary>
    public string File(string name) => Root + Files + name;
}
