using System.IO.Compression;
using Actors.Upgrade.Tests.Stored;

namespace Actors.Upgrade.Tests;

/// <summary>What a release has stored opens whole in every later build.</summary>
public sealed class StoresTests
{
    public static TheoryData<string> Releases => [.. Release.All.Select(release => release.Name)];

    [Theory(Timeout = 300_000)]
    [MemberData(nameof(Releases))]
    public async Task All_that_a_release_has_stored_is_found(string name)
    {
        var release = new Release(name);
        using var data = new TempDirectory();
        await ZipFile.ExtractToDirectoryAsync(release.Stores, data.Path);
        await using var application = await StoredApplication.StartAsync(release, data.Path);
        await application.FindAsync();
    }
}

/// <summary>The backup of a release is restored whole by every later build.</summary>
public sealed class BackupsTests
{
    public static TheoryData<string> Releases => [.. Release.All.Where(release => release.Has("0.4")).Select(release => release.Name)];

    [Theory(Timeout = 300_000)]
    [MemberData(nameof(Releases))]
    public async Task All_that_a_release_has_backed_up_is_found(string name)
    {
        var release = new Release(name);
        using var data = new TempDirectory();
        await using var application = await StoredApplication.RestoreAsync(release, data.Path, release.Backup);
        await application.FindAsync();
    }
}
