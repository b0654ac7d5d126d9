using System.Diagnostics;
using System.IO.Compression;

namespace Actors.Upgrade.Tests.Keeping;

/// <summary>Keeps of a release what every later build is held to. See <c>keep-release</c>.</summary>
internal static class Keeper
{
    private const string Written = "All is written.";

    /// <summary>Copies the API of a release whose assemblies are kept, and has these write each <see cref="KeptCluster"/>.</summary>
    /// <param name="release">The one to keep.</param>
    /// <param name="source">Its folder <c>src</c>, which is built.</param>
    /// <param name="kept">The directory for all that is kept of it.</param>
    public static async Task KeepAsync(Release release, string source, string kept)
    {
        var api = Directory.CreateDirectory(Path.Combine(kept, "api")).FullName;
        foreach (var project in Directory.EnumerateDirectories(source).Where(PublicApi.IsListedBy))
            PublicApi.Copy(project, api);
        await KeepClustersAsync(release, kept);
    }

    /// <summary>Runs in a process with the assemblies of the release, until the process is killed.</summary>
    public static async Task WriteAsync(Release release, string cluster, string data)
    {
        await KeptCluster.All.Single(each => each.Name == cluster).WriteAsync(release, data);
        Console.WriteLine(Written);
        await Console.In.ReadToEndAsync();
    }

    private static async Task KeepClustersAsync(Release release, string kept)
    {
        using var program = new TempDirectory();
        var build = Build.Unpack(release, program.Path);
        foreach (var cluster in KeptCluster.All)
        {
            using var data = new TempDirectory();
            await HaveWrittenAsync(build, cluster, data.Path);
            // The log of RocksDB names paths of this machine.
            foreach (var log in Directory.GetFiles(data.Path, "LOG*", SearchOption.AllDirectories))
                File.Delete(log);
            if (cluster == KeptCluster.Stopped)
                File.Move(Path.Combine(data.Path, KeptCluster.Backup), Path.Combine(kept, KeptCluster.Backup));
            await ZipFile.CreateFromDirectoryAsync(data.Path, Path.Combine(kept, cluster.File));
        }
    }

    private static async Task HaveWrittenAsync(Build build, KeptCluster cluster, string data)
    {
        var start = new ProcessStartInfo("dotnet", [build.Path, "write", build.Release.Name, cluster.Name, data]);
        start.RedirectStandardInput = start.RedirectStandardOutput = true;
        using var process = Process.Start(start)!;
        while (await process.StandardOutput.ReadLineAsync() is var line && line != Written)
            Console.WriteLine(line ?? throw new InvalidOperationException($"The release has not written the cluster '{cluster.Name}'."));
        process.Kill();
        await process.WaitForExitAsync();
    }
}
