using Actors.Protocol.Register;
using Actors.Server.Node;
using Actors.Server.Sweeps;
using Actors.Upgrade.Tests.Keeping;
using Actors.Upgrade.Tests.Stored;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Upgrade.Tests;

/// <summary>What a release has stored opens whole in every later build.</summary>
public sealed class StoresTests
{
    public static TheoryData<string> Releases => [.. Release.All.Select(release => release.Name)];

    [Theory(Timeout = Hang.AfterMs)]
    [MemberData(nameof(Releases))]
    public async Task All_that_a_release_has_stored_is_found_also_after_a_sweep(string name)
    {
        var release = new Release(name);
        using var data = KeptCluster.Stopped.Unpack(release);
        await using var application = await StoredApplication.StartAsync(release, data.Path);
        var node = application.Services.GetRequiredService<RegisterHost>();
        var tombstone = new SlotKey("grains/Default/cleared/cart%2Fada", 1).Key;
        await application.FindAsync();
        // A pass in the background may have come first.
        Assert.True(await HasClearedAsync() || (await node.ReadAsync(PurgeList.KeyOf(1))).Kind != OutcomeKind.Undecided);

        await Eventually.IsAsync("the state that it has cleared is purged", async () =>
            await application.Services.GetRequiredService<Sweeper>().RunAsync(onLogs: null, CancellationToken.None) is { Missed: [] }
            && !await HasClearedAsync()
        );
        await application.FindAsync();

        async Task<bool> HasClearedAsync() => (await node.ReadAsync(tombstone)).Kind != OutcomeKind.Undecided;
    }
}

/// <summary>The backup of a release is restored whole by every later build.</summary>
public sealed class BackupsTests
{
    public static TheoryData<string> Releases => [.. Release.All.Where(release => release.Has("0.4")).Select(release => release.Name)];

    [Theory(Timeout = Hang.AfterMs)]
    [MemberData(nameof(Releases))]
    public async Task All_that_a_release_has_backed_up_is_found(string name)
    {
        var release = new Release(name);
        using var data = new TempDirectory();
        await using var application = await StoredApplication.RestoreAsync(release, data.Path, release.Backup);
        await application.FindAsync();
    }
}
