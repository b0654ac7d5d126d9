using System.Collections.Concurrent;
using Actors.Log;
using Actors.Log.Locks;
using Actors.Server.Clustering;
using Actors.Server.Http;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Orleans.Storage;

namespace Actors.Server.Tests;

public sealed class DiskReserveTests
{
    private const long MiB = 1 << 20,
        Disk = 100_000 * MiB;

    private readonly ConcurrentDictionary<string, long> _free = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(100, 50)]
    [InlineData(1000, 128)]
    [InlineData(5000, 500)]
    [InlineData(100_000, 1024)]
    public void The_reserve_fits_the_disk(long disk, long reserve) => Assert.Equal(reserve * MiB, DiskReserve.For(disk * MiB));

    [Fact(Timeout = Hang.AfterMs)]
    public async Task One_full_disk_costs_a_vote_and_two_stop_new_data_until_there_is_room()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync(
            (silo, node) =>
                silo.UseWriteOnce(o => nodes.Fill(o, node))
                    .WithLongTimeouts()
                    .Services.AddSingleton<DiskSpace>(_ => _free.GetOrAdd(node, Disk) is var free ? (Disk - free, free) : default)
        );
        await nodes.StartGuestAsync("guest", silo => silo.WithLongTimeouts());
        var (registers, guest) = (Registers("n1"), Registers("guest"));
        var storage = nodes.Services("n1").GetRequiredKeyedService<IGrainStorage>("Default");
        var (grain, state) = (GrainId.Create("cart", "ada"), new GrainState<List<string>>(["book"]));

        _free["n1"] = 100 * MiB;
        var host = nodes.Services("n1").GetRequiredService<RegisterHost>();
        await Eventually.IsAsync("n1 stops", () => Task.FromResult(host.Node.NotVotingReason?.Contains("disk-almost-full") == true));
        await registers.WriteOnce<int>("early").TryInitializeAsync(1, cancellationToken: Token);
        await storage.WriteStateAsync("cart", grain, state);
        var views = await nodes.Services("n1").GetRequiredService<IClusterInspector>().GetAcceptorsAsync(new("early"), Token);
        Assert.Null(views.Single(view => view.Node == "n1").State!.Accepted);

        _free["n1"] = _free["n2"] = 1000 * MiB;
        await Eventually.IsAsync("n1 and the guest refuse", async () => await RefusesAsync(registers) && await RefusesAsync(guest));
        var refusal = await Assert.ThrowsAsync<NoQuorumException>(() => storage.WriteStateAsync("cart", grain, state));
        Assert.Contains("node 'n2' has less than 1.1 GB free", refusal.Message);
        await using (var log = registers.Log<int>("numbers"))
            await Assert.ThrowsAsync<NoQuorumException>(() => log.AppendAsync(1, Token));
        Assert.Equal(1, (await registers.WriteOnce<int>("early").TryInitializeAsync(2, cancellationToken: Token)).Value);
        await storage.ClearStateAsync("cart", grain, state);
        await using (var locks = new LockService(registers))
            await (await locks.AcquireAsync("door", cancellationToken: Token)).DisposeAsync();

        _free["n2"] = Disk;
        await Eventually.IsAsync("both write again", async () => !await RefusesAsync(registers) && !await RefusesAsync(guest));

        IRegisters Registers(string silo) => nodes.Services(silo).GetRequiredService<IRegisters>();
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(3072, 242, "322.1 MB")]
    [InlineData(3072, 320, "322.1 MB")]
    // The reserve of this disk begins before it is 80 % full.
    [InlineData(500, 150, "134.2 MB")]
    public async Task A_node_in_or_near_its_reserve_names_the_remedy_at_its_start_and_in_the_status(long disk, long free, string reserve)
    {
        var log = new LogLines();
        await using var nodes = new NodeSet(nodes: 1);
        await nodes.StartAsync(
            (silo, node) =>
                silo.UseWriteOnce(o =>
                    {
                        nodes.Fill(o, node);
                        o.Acceptors = 1;
                    })
                    .ConfigureLogging(logging => logging.AddProvider(log))
                    .Services.AddSingleton<DiskSpace>(_ => ((disk - free) * MiB, free * MiB))
        );

        var warning = Assert.Single(log.All, line => line.Level == LogLevel.Warning && line.Text.Contains("DiskReserveBytes"));
        var status = await nodes.Services("n1").GetRequiredService<IClusterOperator>().GetCompleteStatusAsync();
        foreach (var text in new[] { warning.Text, $"{Assert.Single(status.Problems, problem => problem.Name == "disk-nearly-full")}" })
            Assert.All([reserve, "grain state", "lower Orleans:Clustering:DiskReserveBytes"], part => Assert.Contains(part, text));
    }

    private static async Task<bool> RefusesAsync(IRegisters registers)
    {
        try
        {
            await registers.WriteOnce<int>($"{Guid.NewGuid()}").TryInitializeAsync(1, cancellationToken: Token);
            return false;
        }
        catch (NoQuorumException exception) when (ProblemException.Of(exception) is { Status: 507, Type: "disk-almost-full" })
        {
            return true;
        }
    }
}
