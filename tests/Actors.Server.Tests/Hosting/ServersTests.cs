using Actors.Log.Locks;
using Actors.Server.Clustering;
using Actors.Server.Data;
using Actors.Server.Node;
using Actors.Server.Transport;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Actors.Server.Tests;

/// <summary>Nodes that have no class and no feature of the application, which runs on guests.</summary>
public sealed class ServersTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_application_works_on_guests_and_operators_work_without_it()
    {
        await using var layout = new Layout();
        using var files = new TempDirectory();
        await layout.Nodes.StartAsync(node => layout.Server(node));
        await Task.WhenAll(layout.StartGuestAsync("a"), layout.StartGuestAsync("b"));
        await BusyMachine.KnowEachOtherAsync(layout.Nodes.Nodes.Keys.Concat(["a", "b"]).Select(layout.Nodes.Services));
        var grains = layout.Get<IGrainFactory>("a");
        string[] guests = [layout.Get<ILocalSiloDetails>("a").Name, layout.Get<ILocalSiloDetails>("b").Name];

        await grains.GetGrain<IShopperGrain>("ada").SetAsync("tea");
        await grains.GetGrain<IKeeperGrain<int>>("ada").SetAsync(1);
        await grains.GetGrain<ITellerGrain>(0).TransferAsync(0, 1, 5);
        Assert.Equal(5, await layout.Get<IGrainFactory>("b").GetGrain<IAccountGrain>(1).BalanceAsync());
        await using (await layout.Get<LockService>("a").AcquireAsync("till", cancellationToken: Token))
            Assert.Null(await layout.Get<LockService>("b").TryAcquireAsync("till", cancellationToken: Token));
        Assert.Contains(await grains.GetGrain<ILedgerGrain>(Path.Combine(files.Path, "ledger")).AppendAsync(), guests);
        foreach (var echo in Enumerable.Range(0, 30))
            Assert.Contains(await grains.GetGrain<IEchoGrain>(echo).WhereAsync(), guests);
        await LacksOnlyBackupAsync(layout);

        await grains.GetGrain<IVisitGrain>("ada").SetAsync("once");
        await Task.WhenAll(layout.Nodes.StopAsync("a"), layout.Nodes.StopAsync("b"));
        await GuestsHaveLeftAsync(layout);
        var data = layout.Get<ISiloData>("n2");
        await Eventually.IsAsync("the visit has expired", async () => await ListAsync(data, "visit") is []);
        Assert.Single(await ListAsync(data, "keeper"));
        var states = await ListAsync(data, "shopper");
        Assert.Equal(["Default", "archive"], states.Select(state => state.Id.Storage));
        var written = await data.ChangeStateAsync(new(states[1].Id, "[]"u8.ToArray(), states[1].ETag), Token);
        Assert.Contains("Only the application can write", written.Refusal, StringComparison.Ordinal);
        foreach (var state in states)
            Assert.Equal(StateChangeOutcome.Cleared, (await data.ChangeStateAsync(new(state.Id, null, state.ETag), Token)).Outcome);
        await CompactAsync(layout);
        Assert.DoesNotContain(layout.Get<RegisterHost>("n1").Node.ReadPage(null, int.MaxValue).Registers, row =>
            row.Key.Value.Contains("shopper", StringComparison.Ordinal)
        );
        await LacksOnlyBackupAsync(layout);
        Assert.Equal(HealthStatus.Healthy, (await layout.ReadinessAsync("n1")).Status);
    }

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task A_state_that_moves_in_is_not_cleared_without_the_application()
    {
        await using var layout = new Layout(nodes: 1);
        await layout.Nodes.StartAsync(node => layout.Server(node, "Acceptors=1"));
        await layout.StartGuestAsync("a", silo =>
            silo.AddMemoryGrainStorage("old").AddWriteOnceGrainStorageAsDefault(o => (o.MoveFrom, o.ExpireAfter) = ("old", null))
        );
        await layout.Get<IGrainFactory>("a").GetGrain<ICartGrain>("ada").AddAsync(1);
        await layout.Nodes.StopAsync("a");
        await GuestsHaveLeftAsync(layout);

        var data = layout.Get<ISiloData>("n1");
        var cart = Assert.Single(await ListAsync(data, "cart"));
        var cleared = await data.ChangeStateAsync(new(cart.Id, null, cart.ETag), Token);

        Assert.Contains("MoveFrom", cleared.Refusal, StringComparison.Ordinal);
    }

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task A_single_silo_becomes_a_server_and_its_backup_three_servers()
    {
        using var backup = new MemoryStream();
        await using (var one = new Layout(nodes: 1))
        {
            await one.Nodes.StartAsync(node => one.ApplicationNode(node, "Acceptors=1"));
            var ada = one.Get<IGrainFactory>("n1").GetGrain<IShopperGrain>("ada");
            await ada.SetAsync("tea");
            await ada.RemindAsync("daily");
            await one.Nodes.StopAsync("n1");
            await one.Nodes.StartAsync("n1", one.Server("n1", "Acceptors=1"));
            await one.Get<IClusterOperator>("n1").BackUpAsync(backup, null, Token);
            await FindAsync(one);
        }

        await using var three = new Layout();
        var hosts = three.Nodes.Nodes.Keys.ToDictionary(node => node, node => three.Server(node, "Restore=true"));
        var started = three.Nodes.StartAsync(node => hosts[node]);
        await ChangeSteps.WaitAsync(() =>
            hosts.Values.All(host => host.Services.GetRequiredService<MembershipHost>().Voting.Pause is not null)
        );
        backup.Position = 0;
        await hosts["n1"].Services.GetRequiredService<IClusterOperator>().RestoreAsync(backup, null, Token);
        await started;

        var data = three.Get<ISiloData>("n2");
        var archived = (await ListAsync(data, "shopper"))[1];
        Assert.Equal(StateChangeOutcome.Cleared, (await data.ChangeStateAsync(new(archived.Id, null, archived.ETag), Token)).Outcome);
        await CompactAsync(three);
        await FindAsync(three);
        await LacksOnlyBackupAsync(three);

        static async Task FindAsync(Layout layout)
        {
            await layout.StartGuestAsync("a");
            var ada = layout.Get<IGrainFactory>("a").GetGrain<IShopperGrain>("ada");
            Assert.Equal("tea", await ada.GetAsync());
            Assert.NotNull(await layout.Get<IReminderTable>("a").ReadRow(ada.GetGrainId(), "daily"));
        }
    }

    private static async Task LacksOnlyBackupAsync(Layout layout) =>
        Assert.Equal("backup-missing", Assert.Single((await layout.Get<IClusterOperator>("n1").GetCompleteStatusAsync()).Problems).Name);

    private static async Task CompactAsync(Layout layout) =>
        Assert.Null((await layout.Get<IClusterOperator>("n3").CompactAsync(null, Token)).Problem);

    private static Task<List<StoredState>> ListAsync(ISiloData data, string type) =>
        data.ListAllStatesAsync(type, pageSize: 10, withBytes: true);

    private static Task GuestsHaveLeftAsync(Layout layout) =>
        ChangeSteps.WaitAsync(() =>
            layout.Nodes.Nodes.Keys.All(node => layout.Get<LiveNodes>(node).Names.All(layout.Nodes.Nodes.ContainsKey))
        );
}
