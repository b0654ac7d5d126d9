using System.Diagnostics;
using System.IO.Compression;
using Actors.Upgrade.Tests.Stored;

namespace Actors.Upgrade.Tests.Keeping;

/// <summary>Keeps of a release what every later build is held to. See <c>keep-release</c>.</summary>
internal static class Keeper
{
    /// <summary>Copies the API of a release whose assemblies are kept already, and has these write stores and a backup.</summary>
    /// <param name="release">The one to keep.</param>
    /// <param name="source">Its folder <c>src</c>, which is built.</param>
    /// <param name="kept">The directory for all that is kept of it.</param>
    public static async Task KeepAsync(Release release, string source, string kept)
    {
        var api = Directory.CreateDirectory(Path.Combine(kept, "api")).FullName;
        foreach (var project in Directory.EnumerateDirectories(source).Where(PublicApi.IsListedBy))
            PublicApi.Copy(project, api);
        using var directory = new TempDirectory();
        using var process = Process.Start("dotnet", [Build.Unpack(release, directory.Path).Path, "write", release.Name, kept]);
        await process.WaitForExitAsync();
        if (process.ExitCode != 0)
            throw new InvalidOperationException("The release has not written all that is kept of it.");
    }

    /// <summary>Runs in a process with the assemblies of the release.</summary>
    public static async Task WriteAsync(Release release, string kept)
    {
        using var data = new TempDirectory();
        await using (var application = await StoredApplication.StartAsync(release, data.Path))
        {
            await application.WriteAsync();
            await application.BackUpAsync(Path.Combine(kept, Path.GetFileName(release.Backup)));
        }
        // The log of RocksDB names paths of this machine.
        foreach (var log in Directory.GetFiles(data.Path, "LOG", SearchOption.AllDirectories))
            File.Delete(log);
        await ZipFile.CreateFromDirectoryAsync(data.Path, Path.Combine(kept, Path.GetFileName(release.Stores)));
    }
}
