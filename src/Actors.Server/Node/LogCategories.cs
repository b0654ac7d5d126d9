namespace Actors.Server.Node;

/// <summary>The log categories of a node. Users filter by them, so they do not follow the names of the classes.</summary>
internal static class LogCategories
{
    /// <summary>The start of the node, and the checks of its stores.</summary>
    public const string Start = "Actors.Server.Node.ClusterNode";

    /// <summary>The Paxos node of the membership.</summary>
    public const string Membership = "Actors.Runtime.RegisterNode";

    /// <summary>The Paxos node of the application's registers, and the clients that it refuses.</summary>
    public const string Registers = "Actors.Server.Node.SiloNode";

    /// <summary>The wait for a backup.</summary>
    public const string BackupWait = "Actors.Server.Operator.BackupWait";

    /// <summary>The settings from a map.</summary>
    public const string Settings = "Actors.Server.Maps.MapSettingsFollower";

    /// <summary>A start that falls back to earlier settings.</summary>
    public const string SettingsStart = "Actors.Server.Maps.HostStart";
}
