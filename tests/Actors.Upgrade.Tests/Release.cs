namespace Actors.Upgrade.Tests;

/// <summary>What <c>keep-release</c> has kept of a release.</summary>
/// <param name="Name">Such as 0.4.</param>
internal sealed record Release(string Name)
{
    private static readonly string s_all = Path.Combine(AppContext.BaseDirectory, "Releases");

    /// <summary>The earliest comes first.</summary>
    public static IReadOnlyList<Release> All { get; } =
    [
        .. Directory
            .EnumerateDirectories(s_all)
            .Select(each => new Release(Path.GetFileName(each)))
            .OrderBy(each => Version.Parse(each.Name)),
    ];

    public static Release Last => All[^1];

    /// <summary>Our own assemblies, as a zip file. Kept only while a test runs them.</summary>
    public string Assemblies => Path.Combine(s_all, Name, "actors.zip");

    /// <summary>The data directories of three nodes with something of each kind, as a zip file.</summary>
    public string Stores => Path.Combine(s_all, Name, "stores.zip");

    /// <summary>A backup of these nodes. 0.3 has none here: an application could not make one.</summary>
    public string Backup => Path.Combine(s_all, Name, "backup");

    /// <summary>Whether it has what came with a release.</summary>
    public bool Has(string since) => Version.Parse(Name) >= Version.Parse(since);
}
