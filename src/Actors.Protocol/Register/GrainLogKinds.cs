namespace Actors.Protocol.Register;

/// <summary>What the names of the logs that belong to grains begin with. Acceptors treat these logs differently from others.</summary>
internal static class GrainLogKinds
{
    public const string States = "grains/",
        Fences = "fences/",
        Journals = "journal/";

    /// <summary>Follows <see cref="States"/> or <see cref="Fences"/> if the name is too long for a key.</summary>
    public const string Hashed = "sha256/";

    /// <summary>The rows of reminders are states to the acceptors. No storage has such a name, because a percent-encoded name has no
    /// dollar sign.</summary>
    public const string Reminders = States + "$reminders:";

    /// <summary>The logs that have the long names of states.</summary>
    public const string Names = "grain-names/";
}
