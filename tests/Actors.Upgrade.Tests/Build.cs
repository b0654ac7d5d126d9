using System.IO.Compression;

namespace Actors.Upgrade.Tests;

/// <summary>What a node runs: the program of these tests, with our own assemblies of one version.</summary>
/// <param name="Directory">Where it is.</param>
/// <param name="Release">The last release of which it has everything.</param>
/// <param name="Format">The latest format that it reads; 0 for what its version reads.</param>
internal sealed record Build(string Directory, Release Release, int Format = 0)
{
    private static readonly string Program = typeof(Build).Assembly.GetName().Name!;

    /// <summary>The present version.</summary>
    public static Build Present { get; } = new(AppContext.BaseDirectory, Release.Last);

    /// <summary>Whether the node is <c>actors-node</c> instead of the application.</summary>
    public bool IsServer { get; init; }

    /// <summary>The program.</summary>
    public string Path => System.IO.Path.Combine(Directory, IsServer ? "Actors.Node.dll" : $"{Program}.dll");

    /// <summary>Puts the assemblies of a release into an empty directory, and all other files of the present build beside them.</summary>
    public static Build Unpack(Release release, string directory)
    {
        ZipFile.ExtractToDirectory(release.Assemblies, directory);
        foreach (var entry in new DirectoryInfo(AppContext.BaseDirectory).EnumerateFileSystemInfos())
        {
            var path = System.IO.Path.Combine(directory, entry.Name);
            // .NET looks for the other files beside the program, and not beside a link to it.
            if (entry is FileInfo file && entry.Name.StartsWith(Program, StringComparison.Ordinal))
                file.CopyTo(path);
            else if (!File.Exists(path))
                Files.Link(entry, path);
        }
        return new Build(directory, release);
    }
}
