namespace Actors.Node.Http;

/// <summary>What a caller of HTTP may do. Each role may also do what those before it may do.</summary>
internal enum CallerRole
{
    /// <summary>Reads everything but system keys.</summary>
    Reader,

    /// <summary>Changes registers, maps and locks.</summary>
    Writer,

    /// <summary>Changes nodes, makes backups, and sees the pages and the dashboard.</summary>
    Operator,
}
