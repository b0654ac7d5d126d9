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

    public static Release First => All[0];

    public static Release Last => All[^1];

    /// <summary>Our own assemblies, as a zip file. Only the last release keeps them.</summary>
    public string Assemblies => PathOf("actors.zip");

    /// <summary>A backup of three nodes with something of each kind. 0.3 has none here: an application could not make one.</summary>
    public string Backup => PathOf("backup");

    public string PathOf(string file) => Path.Combine(s_all, Name, file);

    /// <summary>Whether it has what came with a release.</summary>
    public bool Has(string since) => Version.Parse(Name) >= Version.Parse(since);
}
