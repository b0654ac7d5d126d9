using System.Text;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Server.Clustering;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;

namespace Actors.Server.Tests;

/// <summary>Six silos in three zones, as an application has them.</summary>
public sealed class LostZoneTests
{
    private static readonly RegisterKey[] Keys = [.. Enumerable.Range(0, 40).Select(number => new RegisterKey($"orders/{number}"))];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task Nodes_guests_and_clients_go_on_without_a_zone_and_so_do_lists_and_backups()
    {
        await using var nodes = new NodeSet(6);
        await nodes.StartAsync(
            (silo, node) =>
                silo.UseWriteOnce(options =>
                {
                    nodes.Fill(options, node);
                    options.Zone = $"zone-{(node[1] - '1') / 2}";
                })
        );
        var cluster = nodes.Services("n1").GetRequiredService<IClusterOperator>();
        await Eventually.IsAsync("the zones are settled", async () =>
            await cluster.GetStatusAsync(Token) is { Settled: true } status && status.Nodes.All(node => node.Zone is not null)
        );
        await Eventually.IsAsync("any zone may fail", async () =>
            await cluster.GetStatusAsync(Token) is { Survives: { AnyZone: true, Nodes: 1 } } status
            && status.Problems.All(problem => problem.Name != "layout-fragile")
        );
        await nodes.StartGuestAsync("guest");
        using var client = NodeSet.Build(builder =>
            builder.UseOrleansClient(orleans => orleans.UseWriteOnce(options => options.Nodes["n1"] = nodes.Nodes["n1"]))
        );
        await client.StartAsync(Token);
        var host = nodes.Services("n1").GetRequiredService<RegisterHost>();
        Assert.All(Keys, key => Assert.Equal(3, host.AcceptorsOf(key).Select(host.Node.Layout.ZoneOf).Distinct().Count()));
        await DecideAsync(nodes.Services("n6"), Keys[..20], "shipped");
        foreach (var node in nodes.Nodes.Keys.Select(name => nodes.Services(name).GetRequiredService<RegisterHost>().Node))
            await Eventually.IsAsync($"{node.Name} has cleaned up after the move to zones", () =>
                Task.FromResult(CleanupRecord.Of(node.Inspect) is { IsWhole: true } record && record.Epoch == node.Layout.Epoch)
            );

        await Task.WhenAll(nodes.KillAsync("n5"), nodes.KillAsync("n6"));

        await DecideAsync(client.Services, Keys, "shipped");
        await DecideAsync(nodes.Services("guest"), Keys, "cancelled");
        var registers = nodes.Services("n3").GetRequiredService<IRegisters>();
        Assert.Equal(Keys.Length, await registers.ListAsync("orders/", cancellationToken: Token).CountAsync(Token));
        var health = nodes.Services("n1").GetRequiredService<HealthCheckService>();
        await Eventually.IsAsync("the status and the checks say that the cluster decides", async () =>
            await cluster.GetStatusAsync(Token) is { Decides: true, Survives: { Nodes: 0, Zones: [] } }
            && (await health.CheckHealthAsync(Token)).Status == HealthStatus.Healthy
        );
        using var backup = new MemoryStream();
        Assert.True((await cluster.BackUpAsync(backup, cancellationToken: Token)).Registers >= Keys.Length);
    }

    private static Task DecideAsync(IServiceProvider services, RegisterKey[] keys, string value) =>
        Task.WhenAll(
            keys.Select(async key =>
            {
                var proposal = new Proposal(ProposalId.New(), new RegisterValue(Encoding.UTF8.GetBytes(value), "text/plain"));
                Proposal? winner = null;
                await Eventually.IsAsync($"{key} is decided", async () =>
                    (winner = (await services.GetRequiredService<IRegisters>().ProposeAsync(key, proposal, Token)).Proposal) is not null
                );
                Assert.Equal("shipped", Encoding.UTF8.GetString(winner!.Value.Bytes.Span));
            })
        );
}
