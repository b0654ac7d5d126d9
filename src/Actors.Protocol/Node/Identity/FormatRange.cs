namespace Actors.Protocol.Node.Identity;

/// <summary>The formats that a build reads. A format is one number for everything that nodes send and store. Each epoch of a cluster has
/// one format, which all its nodes and clients write (<see cref="ClusterLayout.Format"/>). A new format begins with a new epoch.</summary>
/// <param name="Min">The first format.</param>
/// <param name="Max">The last format. The cluster moves to it as soon as all its nodes and guests read it.</param>
internal sealed record FormatRange(int Min, int Max)
{
    /// <summary>The format in which every cluster is set up.</summary>
    public const int V3 = 3;

    /// <summary>The format of 0.5, in which no silo of 0.3 or 0.4 takes part any more. Those know none of what it adds, such as lists,
    /// owners of slots, purges and zones. No release has run in formats 4 to 9.</summary>
    public const int V10 = 10;

    /// <summary>The format of 0.6, in which no silo of 0.5 takes part any more. It adds declarations of silos, servers, notes of changes,
    /// lineages of states, incremental backups and feeds. No release has run in formats 11 to 13.</summary>
    public const int V14 = 14;

    /// <summary>The format of 0.7 and 0.8. Everything that 0.6 cannot read waits for it.</summary>
    public const int V15 = 15;

    /// <summary>The format of 0.9 and 0.10. It stores each reminder as a row of its own.</summary>
    public const int V16 = 16;

    /// <summary>What to do about a running silo of 0.4 or earlier. Its program, stores and backups work with this release.</summary>
    public const string UpgradeSteps =
        "Stop all nodes, then start them with this version. Keep their data directories, and upgrade the guests with them. To avoid "
        + "downtime, upgrade all silos one release at a time instead: see docs/compatibility.md.";

    /// <summary>The formats that this build reads. docs/compatibility.md describes each format.</summary>
    public static FormatRange Present { get; } = new(V3, V16);

    /// <summary>The previous release, and the latest format that it reads.</summary>
    public static (string Name, int Format) LastRelease { get; } = ("0.9", V16);

    /// <summary>The refusal of a silo of 0.4 or earlier.</summary>
    public static string TooOld(string silo) =>
        $"Silo '{silo}' runs release 0.4 or earlier, which cannot work beside this release. {UpgradeSteps}";

    /// <summary>Why a build with this range cannot take part in a cluster, and what to do; null if it can.</summary>
    /// <param name="format">The format of the cluster; 0 if its nodes state none.</param>
    public string? Refusal(int format) =>
        format == 0
            ? "The nodes run an earlier version that cannot work beside this one. Stop all nodes, then start them with this version."
        : format > Max ? $"The cluster works in format {format}, and this version reads formats {this}. Install a later version here."
        : format < Min
            ? $"The cluster works in format {format}, and this version reads formats {this}. Install an earlier version here that reads "
                + $"both, on all nodes one after the other; then this one."
        : null;

    /// <summary>The first and the last format, for messages.</summary>
    public override string ToString() => $"{Min} to {Max}";
}
