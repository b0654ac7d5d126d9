using Actors.Operations;
using Actors.Protocol.Node.Identity;
using Actors.Upgrade.Tests.Keeping;
using Actors.Upgrade.Tests.Stored;

namespace Actors.Upgrade.Tests;

/// <summary>What a release has left after a kill, during a change of nodes, or without our membership opens whole in every later
/// build.</summary>
public sealed class KeptClustersTests
{
    public static TheoryData<string> Killed => [.. KeptCluster.Killed.Releases];

    public static TheoryData<string> WithChains => [.. KeptCluster.Killed.Releases.Where(name => new Release(name).Has("0.6"))];

    public static TheoryData<string> Changing => [.. KeptCluster.Changing.Releases];

    public static TheoryData<string> Alone => [.. KeptCluster.Alone.Releases];

    public static TheoryData<string> WithReminders => [.. KeptCluster.Reminders.Releases];

    [Theory(Explicit = true, Timeout = Hang.AfterMs)]
    [MemberData(nameof(Killed))]
    public async Task Four_killed_nodes_have_all_that_was_confirmed_and_undo_their_revert(string name)
    {
        var release = new Release(name);
        using var ports = await KeptPorts.ClaimAsync();
        using var data = KeptCluster.Killed.Unpack(release);
        await using var application = await StoredApplication.StartAsync(release, data.Path, KeptPorts.Nodes);

        await application.FindAsync();
        await using var counter = UpgradeNode.Counter(application.Services);
        Assert.InRange((await counter.QueryAsync()).State, KeptCluster.Counted, long.MaxValue);
        Assert.Equal(FormatRange.Present.Max, (await application.Operator.GetStatusAsync()).Format);
        if (!release.Has("0.6"))
            return;
        Assert.Equal(StoredHistory.Reverted, await StoredHistory.FindDraftsAsync(application));
        // After a week, an undo takes each cleared state for an erased one.
        await application.Operator.UndoRevertAsync(StoredHistory.UndoFileIn(data.Path), new RevertOptions { UndoErasures = true });
        Assert.Equal(StoredHistory.Edited, await StoredHistory.FindDraftsAsync(application));
    }

    [Theory(Explicit = true, Timeout = Hang.AfterMs)]
    [MemberData(nameof(WithChains))]
    public async Task A_chain_of_backups_is_restored_whole(string name)
    {
        var release = new Release(name);
        using TempDirectory kept = KeptCluster.Killed.Unpack(release),
            data = new();

        await using var application = await StoredApplication.RestoreAsync(release, data.Path, cluster =>
            cluster.RestoreFromDirectoryAsync(StoredHistory.ChainIn(kept.Path))
        );

        await application.FindAsync();
        Assert.Equal(StoredHistory.Edited, await StoredHistory.FindDraftsAsync(application));
    }

    [Theory(Explicit = true, Timeout = Hang.AfterMs)]
    [MemberData(nameof(Changing))]
    public async Task An_unfinished_removal_ends_and_the_heir_that_was_down_has_its_share(string name)
    {
        var release = new Release(name);
        using var ports = await KeptPorts.ClaimAsync();
        using var data = KeptCluster.Changing.Unpack(release);
        await using var application = await StoredApplication.StartAsync(release, data.Path, KeptPorts.Nodes);

        await Eventually.IsAsync("the removal has ended", async () =>
            await application.Operator.GetStatusAsync() is { Settled: true } status
            && status.Format == FormatRange.Present.Max
            && status.Nodes.Where(node => node.Votes).Select(node => node.Name).SequenceEqual(UpgradeCluster.Names)
        );
        await application.StopAsync("n4");
        await application.StopAsync("n1");

        await application.FindAsync();
    }

    [Theory(Explicit = true, Timeout = Hang.AfterMs)]
    [MemberData(nameof(Alone))]
    public async Task Nodes_with_AddWriteOnce_alone_have_all_that_they_have_stored(string name)
    {
        using var data = KeptCluster.Alone.Unpack(new Release(name));
        await using var application = await StoredApplication.StartAloneAsync(data.Path);

        await application.FindAsync();
    }

    [Theory(Explicit = true, Timeout = Hang.AfterMs)]
    [MemberData(nameof(WithReminders))]
    public async Task A_table_of_reminders_equals_its_record(string name)
    {
        var release = new Release(name);
        using var data = KeptCluster.Reminders.Unpack(release);
        await using var application = await StoredApplication.StartAsync(release, data.Path);

        Assert.Equal(
            await File.ReadAllLinesAsync(ManyReminders.RecordIn(data.Path)),
            await ManyReminders.ReadAllAsync(application.Services)
        );
    }

    [Theory(Explicit = true, Timeout = Hang.AfterMs), InlineData("0.4"), InlineData("0.8")]
    public async Task Two_of_three_stopped_nodes_open_and_serve(string name)
    {
        var release = new Release(name);
        using var data = KeptCluster.Stopped.Unpack(release);
        await using var application = await StoredApplication.StartAsync(release, data.Path, without: "n3");

        Assert.Equal(FormatRange.Present.Max, (await application.Operator.GetStatusAsync()).Format);
        await application.FindAsync();
    }
}
