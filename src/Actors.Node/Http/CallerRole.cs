namespace Actors.Silo.Http.Login;

/// <summary>What a caller of HTTP may do. Each role may also do what those before it may do.</summary>
internal enum CallerRole
{
    /// <summary>Reads everything but system keys.</summary>
    Reader,

    /// <summary>Changes registers, maps, locks and orders.</summary>
    Writer,

    /// <summary>Changes nodes, makes backups, and sees the pages and the dashboard.</summary>
    Operator,
}
