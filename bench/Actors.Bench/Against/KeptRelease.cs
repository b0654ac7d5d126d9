using System.IO.Compression;

namespace Actors.Bench.Against;

/// <summary>This program and <c>actors-node</c> with the assemblies of a release, which the upgrade tests keep. Unlike
/// <see cref="EarlierBench"/>, it has this build's loads. Only loads that use the release's public API run with it.</summary>
/// <param name="Bench">The path of this program.</param>
/// <param name="Node">The path of <c>actors-node</c>.</param>
internal sealed record KeptRelease(string Bench, string Node)
{
    /// <summary>The release in the figures of the benchmarks' page. If you raise it, measure those sections again.</summary>
    public const string Last = "0.9";

    /// <summary>The same programs of this build.</summary>
    public static KeptRelease Present { get; } = new(typeof(KeptRelease).Assembly.Location, BenchOptions.Node);

    /// <summary>The directory of what the tests keep of a release.</summary>
    public static string DirectoryOf(string release) =>
        Path.Combine(BenchOptions.Repository, "tests/Actors.Upgrade.Tests/Releases", release);

    /// <param name="directory">Where the copies go; empty.</param>
    public static KeptRelease Unpack(string release, string directory)
    {
        return new(Copy(Present.Bench, "bench"), Copy(Present.Node, "node"));

        string Copy(string program, string name)
        {
            var (from, to) = (Path.GetDirectoryName(program)!, Directory.CreateDirectory(Path.Combine(directory, name)).FullName);
            foreach (var file in Directory.EnumerateFiles(from))
                File.Copy(file, Path.Combine(to, Path.GetFileName(file)));
            foreach (var folder in Directory.EnumerateDirectories(from))
                Directory.CreateSymbolicLink(Path.Combine(to, Path.GetFileName(folder)), folder);
            ZipFile.ExtractToDirectory(Path.Combine(DirectoryOf(release), "actors.zip"), to, overwriteFiles: true);
            return Path.Combine(to, Path.GetFileName(program));
        }
    }
}
