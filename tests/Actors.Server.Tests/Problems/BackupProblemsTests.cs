using Actors.Operations;
using Actors.Server.Clustering;
using Actors.Server.Node;
using Actors.Server.Transport;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Tests;

public sealed class BackupProblemsTests
{
    private static readonly DateTimeOffset Noon = new(2027, 1, 31, 12, 0, 0, TimeSpan.Zero);
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    private static readonly Dictionary<string, string[]> Commands = new()
    {
        ["backup-missing"] = ["backup", "DIRECTORY", "--follow"],
        ["backup-old"] = ["backup", "expect", "TIME"],
        ["backup-damaged"] = ["backup", "delete", "FOLDER"],
        ["backup-kept"] = ["backup", "list", "DIRECTORY"],
    };

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public void A_backup_may_be_late_by_a_quarter_of_its_interval_or_two_minutes()
    {
        Assert.Equal(Noon.AddHours(30), new BackupRecord(Noon).ToStatus()!.OverdueAt);
        Assert.Equal(Noon.AddMinutes(3), new BackupRecord(Noon, new(Minute, Noon.AddDays(-1))).ToStatus()!.OverdueAt);
        Assert.Null(new BackupRecord(Noon, new(null, Noon)).ToStatus()!.OverdueAt);
        // The first full backup of a follower took an hour.
        Assert.Equal(Noon.AddMinutes(3), new BackupRecord(Noon.AddHours(-1), new(Minute, Noon)).ToStatus()!.OverdueAt);
    }

    [Fact]
    public void Neither_a_single_backup_nor_a_wrong_clock_hides_a_follower()
    {
        var (followed, later, future) = (new BackupRecord(Noon, new(Minute, Noon)), Noon.AddHours(1), Noon.AddYears(1));
        Assert.Equal(followed, BackupRecord.Merge([followed, new(Noon.AddHours(-3))], later));
        Assert.Equal(followed with { TakenAt = later }, BackupRecord.Merge([followed, new(later)], later));
        Assert.Equal(followed, BackupRecord.Merge([new(future, new(null, future)), followed], later));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_status_follows_the_backups_through_restarts()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync((silo, node) => silo.UseWriteOnce(o => nodes.Fill(o, node)));
        await Get<IRegisters>("n1").WriteOnce<int>("data").TryInitializeAsync(1, cancellationToken: Token);
        await UntilAsync("n1", ("backup-missing", IsNotice: true));
        await Own("n2").NoteAsync(DateTimeOffset.UtcNow.AddDays(-2), every: null);
        await UntilAsync("n1", ("backup-old", IsNotice: false));
        Assert.Null(await Own("n2").ExpectAsync(TimeSpan.FromDays(7)));
        await UntilAsync("n1", problem: null);

        await Own("n2").ReportAsync(new(Damage: "A file is cut off."));
        await UntilAsync("n1", ("backup-damaged", IsNotice: false));
        await Own("n2").ReportAsync(new(Kept: "A chain has no timeline."));
        await UntilAsync("n1", ("backup-kept", IsNotice: true));
        await Own("n2").ReportAsync(new());

        await nodes.StopAsync("n3");
        var backup = await Get<IClusterOperator>("n1").BackUpAsync(new MemoryStream(), null, Token);
        await nodes.StopAsync();
        await nodes.StartAsync((silo, node) => silo.UseWriteOnce(o => nodes.Fill(o, node)));

        await Eventually.IsAsync("the node that missed the backup counts it", async () =>
            await UntilAsync("n2", problem: null) is { Every.Days: 7 } last
            && last.TakenAt == backup.TakenAt
            && Get<RegisterHost>("n3").Node.Metrics!.ObserveBackupTime().Single().Value == backup.TakenAt.ToUnixTimeSeconds()
        );

        T Get<T>(string node)
            where T : notnull => nodes.Services(node).GetRequiredService<T>();

        LastBackup Own(string node) => Get<MembershipHost>(node).LastBackup;

        async Task<BackupStatus?> UntilAsync(string node, (string Name, bool IsNotice)? problem)
        {
            ClusterStatus status = null!;
            await Eventually.IsAsync($"{node} lists {problem?.Name ?? "nothing"}", async () =>
                (status = await Get<IClusterOperator>(node).GetStatusAsync(Token))
                    .Problems.Where(found => found.Name.StartsWith("backup-", StringComparison.Ordinal))
                    .Select(found => (found.Name, found.IsNotice))
                    .SequenceEqual(problem is { } one ? [one] : [])
            );
            if (problem is var (name, _))
            {
                var remedy = status.Problems.Single(found => found.Name == name).Remedy;
                Assert.Equal(
                    Commands[name],
                    await Pasted.ArgumentsAsync(remedy[remedy.LastIndexOf(": ", StringComparison.Ordinal)..], "actors ")
                );
            }
            return status.LastBackup;
        }
    }
}
