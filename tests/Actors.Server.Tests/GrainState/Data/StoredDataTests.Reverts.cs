using Actors.GrainState.Storage;
using Actors.Operations;
using Actors.Server.Clustering;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Server.Tests;

public sealed partial class StoredDataTests
{
    [Theory]
    [InlineData("n2")]
    [InlineData("guest")]
    public async Task A_revert_and_its_undo_reach_the_active_grains_of_all_silos(string silo)
    {
        using var directory = new TempDirectory();
        var (backup, undo) = (Path.Combine(directory.Path, "backup"), Path.Combine(directory.Path, "undo"));
        var (cluster, shoppers) = (shop.Get<IClusterOperator>(silo), Enumerable.Range(0, 12).Select(key => Shopper($"undo-{silo}-{key}")));
        await Task.WhenAll(shoppers.Select(shopper => shopper.SetAsync("good")));
        var good = (await cluster.BackUpToFileAsync(backup, null, End)).TakenAt;
        await Task.WhenAll(shoppers.Select(shopper => shopper.SetAsync("bad")));

        var made = await cluster.RevertStatesAsync(
            new()
            {
                States = $"shopper/undo-{silo}-",
                Backups = backup,
                To = good,
            },
            undo,
            null,
            End
        );

        Assert.Equal((24, 0), (made.Counts[RevertOutcome.Changed], made.Unchecked));
        Assert.Equal(["good"], (await Task.WhenAll(shoppers.Select(shopper => shopper.GetAsync()))).Distinct());
        await cluster.UndoRevertAsync(undo, null, End);
        Assert.Equal(["bad"], (await Task.WhenAll(shoppers.Select(shopper => shopper.GetAsync()))).Distinct());
        await Assert.ThrowsAsync<BackupException>(() => cluster.UndoRevertAsync(undo, null, End));
    }

    [Fact]
    public async Task A_revert_after_the_end_of_a_migration_clears_only_the_created_states()
    {
        using var directory = new TempDirectory();
        var (backup, undo) = (Path.Combine(directory.Path, "backup"), Path.Combine(directory.Path, "undo"));
        var (cluster, here) = (shop.Get<IClusterOperator>(), (WriteOnceGrainStorage)StorageOf("guest", "Default"));
        var move = new MovingGrainStorage(here, StorageOf("guest", "old"), NullLoggerFactory.Instance);
        await KeepAsync("settler/early", "tea");
        var good = (await cluster.BackUpToFileAsync(backup, null, End)).TakenAt;
        await KeepAsync("settler/created", "tea");
        foreach (var key in (string[])["read", "written", "recreated"])
        {
            var (grain, state) = (GrainId.Create("settler", key), new GrainState<Wishes>(new()));
            await KeepAsync($"{grain}", "tea", storage: "old");
            await move.ReadStateAsync("wishes", grain, state);
            if (key is "recreated")
                await here.ClearStateAsync("wishes", grain, state);
            if (key is not "read")
                await here.WriteStateAsync("wishes", grain, state);
        }
        var revert = new StateRevert
        {
            States = "settler",
            Backups = backup,
            To = good,
        };

        var refusal = await Assert.ThrowsAsync<BackupException>(() => cluster.RevertStatesAsync(revert, undo, null, End));
        var made = await cluster.RevertStatesAsync(revert, undo, new() { SkipRefused = true }, End);

        Assert.Contains("was migrated", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(["settler/created (wishes)", "settler/recreated (wishes)"], made.Examples[RevertOutcome.Cleared]);
    }

    [Theory]
    [InlineData("account/undo", "balance", "Default", "is transactional")]
    [InlineData("invoice/undo", "state", "invoices", "may only have moved in")]
    public async Task The_silo_with_the_class_refuses_what_no_revert_may_clear(string grain, string state, string storage, string reason)
    {
        var results = await shop.Operator.RevertAsync([new(new(GrainId.Parse(grain), state, storage), null, "0-ab")], isDryRun: true, End);
        Assert.Contains(reason, results[0].Refusal, StringComparison.Ordinal);
    }
}
