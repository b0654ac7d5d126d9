using System.IO.Compression;

namespace Actors.Client.Tests.EndToEnd;

/// <summary>The nodes and the command line of a build that is kept in <c>Release</c>: our own assemblies of that commit, with the packages
/// of the present build.</summary>
/// <param name="directory">Where they are.</param>
internal sealed class EarlierBuild(string directory)
{
    /// <param name="commit">The commit.</param>
    /// <param name="directory">An empty directory for it.</param>
    public static EarlierBuild Unpack(string commit, string directory)
    {
        ZipFile.ExtractToDirectory(Path.Combine(AppContext.BaseDirectory, "Release", $"{commit}.zip"), directory);
        foreach (var present in new[] { Path.GetDirectoryName(SiloProcess.Program)!, AppContext.BaseDirectory })
        foreach (var entry in new DirectoryInfo(present).EnumerateFileSystemInfos())
            if (Path.Combine(directory, entry.Name) is var path && !Path.Exists(path))
                Files.Link(entry, path);
        return new EarlierBuild(directory);
    }

    /// <summary>The program that runs nodes.</summary>
    public string Silo => Path.Combine(directory, "Silo.dll");

    /// <summary>The command line.</summary>
    public string Client => Path.Combine(directory, "Client.dll");
}
