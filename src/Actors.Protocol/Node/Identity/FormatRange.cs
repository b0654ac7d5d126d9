namespace Actors.Protocol.Node.Identity;

/// <summary>The formats in which a build serves. A format is one number for everything that nodes send and store. Each epoch of a
/// cluster has one format, which all its nodes and clients write (<see cref="ClusterLayout.Format"/>). A new format begins with a new
/// epoch.</summary>
/// <param name="Min">The first format. The nodes move an older cluster to this format before they serve.</param>
/// <param name="Max">The last format. The cluster moves to it as soon as all its nodes and guests read it.</param>
internal sealed record FormatRange(int Min, int Max)
{
    /// <summary>The format of 0.9 and 0.10.</summary>
    public const int V16 = 16;

    /// <summary>What to do about silos that run in a format before <see cref="Min"/>.</summary>
    public const string UpgradeSteps =
        "Stop all silos, and start them with this release on the same data directories. To avoid downtime, first upgrade all silos "
        + "to 0.9, and let format 16 begin: see docs/earlier-releases.md.";

    /// <summary>The formats of this build.</summary>
    public static FormatRange Present { get; } = new(V16, V16);

    /// <summary>The previous release, and the latest format that it reads.</summary>
    public static (string Name, int Format) LastRelease { get; } = ("0.9", V16);

    /// <summary>The refusal of a node that runs an earlier release, in a format before <see cref="Min"/>.</summary>
    public static string TooOld(string node) =>
        $"Node '{node}' runs an earlier release below format {Present.Min}, and cannot work beside this release. {UpgradeSteps}";

    /// <summary>Why a build with this range cannot take part in a running cluster, and what to do; null if it can.</summary>
    /// <param name="format">The format of the cluster.</param>
    public string? Refusal(int format) =>
        format < Min ? $"The nodes run an earlier release below format {Min}. {UpgradeSteps}" : RefusalOfStored(format);

    /// <summary>Why a build with this range cannot open a store or a backup, and what to do; null if it can.</summary>
    /// <param name="format">The format of the cluster that has written it.</param>
    public string? RefusalOfStored(int format) =>
        format > Max
            ? $"The cluster works in format {format}, and this version reads formats up to {Max}. Install a later version here."
            : null;
}
