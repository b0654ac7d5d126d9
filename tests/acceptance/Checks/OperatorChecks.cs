namespace Actors.Acceptance;

/// <summary>What the manual tells operators to do.</summary>
internal static class OperatorChecks
{
    [Check("backup")]
    public static async Steps Backup(Cluster cluster)
    {
        await cluster.NextMomentAsync();
        yield return new(Fault.OneKilled, () => cluster.SetCartAsync("saved", 23));
        await cluster.NextMomentAsync();
        foreach (var backup in new[] { Cluster.Backups, await cluster.BackUpAsync() })
        {
            await cluster.ActorsAsync("backup", "verify", backup);
            Assert.Equal("23", await cluster.ActorsAsync("state", "get", "cart/saved", "--backup", backup));
        }
    }

    [Check("restore")]
    public static async Steps Restore(Cluster cluster)
    {
        await cluster.AskAsync(HttpMethod.Put, "api/registers/outcome", json: 1);
        yield return new(Fault.AllLost, () => cluster.SetCartAsync("restored", 29));
        Assert.Equal((29, 0), (await cluster.CartAsync("restored"), await cluster.CartAsync(Faults.LateCart)));
        Assert.Equal("1", await cluster.AskAsync(HttpMethod.Put, "api/registers/outcome", json: 2));
    }

    [Check("revert")]
    public static async Steps Revert(Cluster cluster)
    {
        await cluster.SetCartAsync("bad-changed", 31);
        var good = await cluster.NextMomentAsync();
        await cluster.SetCartAsync("bad-changed", -31);
        await cluster.SetCartAsync("bad-created", -1);
        yield return new(Fault.OneKilled);
        await CartsAreAsync(-31, -1);
        await cluster.ActorsAsync("state", "revert", "cart/bad-", "--to", good, "--backup", Cluster.Backups, "--undo-file=undo", "--yes");
        await CartsAreAsync(31, 0);
        await cluster.ActorsAsync("state", "undo", "undo", "--yes");
        await CartsAreAsync(-31, -1);

        Task CartsAreAsync(int changed, int created) =>
            cluster.UntilAsync(async () =>
                Assert.Equal((changed, created), (await cluster.CartAsync("bad-changed"), await cluster.CartAsync("bad-created")))
            );
    }

    [Check("a replaced disk")]
    public static async Steps ReplacedDisk(Cluster cluster)
    {
        var (id, address) = await DeletionChecks.NewCustomerAsync(cluster);
        yield return new(Fault.DiskLost);
        await cluster.UntilAsync(() => Assert.NotEmpty(DeletionChecks.FilesWith(cluster.Host.DiskOf(cluster.Host.Nodes[0]), address)));
        await cluster.HealthyAsync();
        yield return new(Fault.AllKilled);
        Assert.Equal(address, await cluster.GetAsync($"branch/customers/{id}"));
    }

    [Check("no problem at the end, and a clean stop")]
    public static async Steps End(Cluster cluster)
    {
        yield return new(Fault.AllLost);
        await cluster.HealthyAsync();
        yield return new(Fault.GuestsStopped, () => cluster.SetCartAsync("last", 37));
        Assert.Equal("37", await cluster.ActorsAsync("state", "get", "cart/last"));
        await cluster.StopAsync(cluster.Host.Nodes);
    }
}
