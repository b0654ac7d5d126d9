using System.Text;

namespace Actors.Protocol.Register;

/// <summary>Where a cluster keeps what its silos have declared. Each cluster draws a name for that log. So the silos of a new cluster may
/// declare themselves before a backup is restored into it: the backup's log has another name, and takes over.</summary>
internal static class RosterLogs
{
    /// <summary>What the names of all these logs begin with.</summary>
    public const string Prefix = "system/roster/";

    /// <summary>Its only slot has the name that this cluster has drawn.</summary>
    public const string Drawn = Prefix + "drawn";

    /// <summary>Its only slot has the name that a backup has brought, which counts instead.</summary>
    public const string Restored = Prefix + "restored";

    /// <summary>The value that names a log.</summary>
    public static RegisterValue NameOf(string drawn) => new(Encoding.UTF8.GetBytes($"of-{drawn}"), "text/plain");

    /// <summary>The log that a value names.</summary>
    public static string LogOf(RegisterValue name) => Prefix + Encoding.UTF8.GetString(name.Bytes.Span);

    /// <summary>Whether a register is a slot or the floor of one of these logs.</summary>
    public static bool Have(RegisterKey key) =>
        key.Value.StartsWith(KeySpace.Log + Prefix, StringComparison.Ordinal)
        || key.Value.StartsWith(KeySpace.LogFloor + Prefix, StringComparison.Ordinal);
}
