using Actors.Protocol.Register;
using Actors.Server.Clustering;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Actors.Server.Tests;

/// <summary>With more nodes than acceptors, only the acceptors of a state have anything of it.</summary>
public sealed class ColocatedStateTests
{
    private const int Carts = 24;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task A_new_cluster_colocates_without_waiting_for_all_nodes_and_so_does_its_restore()
    {
        await using var nodes = new NodeSet(4);
        await Task.WhenAll(nodes.Nodes.Keys.Take(3).Select(node => nodes.StartAsync(node, Build(nodes, node))));
        await AddAsync(nodes, "n1", expected: 1);
        await nodes.StartAsync("n4", Build(nodes, "n4"));
        await nodes.StartGuestAsync("guest");
        await AddAsync(nodes, "guest", expected: 2);
        await AreOnlyOnAcceptorsAsync(nodes);
        await nodes.StopAsync("guest");

        var backup = new MemoryStream();
        await nodes.Services("n1").GetRequiredService<IClusterOperator>().BackUpAsync(backup, null, Token);
        await nodes.StopAsync();
        await nodes.RestoreAsync(backup, node => Build(nodes, node, options => options.Restore = true));

        await AreOnlyOnAcceptorsAsync(nodes);
        await AddAsync(nodes, "n4", expected: 3);
    }

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task Three_nodes_colocate_when_a_fourth_is_added_and_heirs_get_the_floors_back_when_it_is_removed()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync(node => Build(nodes, node));
        var cluster = nodes.Services("n1").GetRequiredService<IClusterOperator>();
        await AddAsync(nodes, "n1", expected: 1);
        await AddAsync(nodes, "n2", expected: 2);

        nodes.Extend("n4");
        var joining = nodes.StartAsync("n4", Build(nodes, "n4", options => options.Join = true));
        await ChangeSteps.UntilAcceptedAsync(() => cluster.AddAsync("n4", nodes.Nodes["n4"], false, Token));
        await joining;
        await AreOnlyOnAcceptorsAsync(nodes);
        await AddAsync(nodes, "n4", expected: 3);

        await ChangeSteps.UntilAcceptedAsync(() => cluster.RemoveAsync("n4", false, Token));
        await Eventually.IsAsync("the layout has three nodes", () => Task.FromResult(Host(nodes, "n1").Nodes.Count == 3));
        await AreOnlyOnAcceptorsAsync(nodes);
        await AddAsync(nodes, "n3", expected: 4);
    }

    private static IHost Build(NodeSet nodes, string node, Action<WriteOnceNodeOptions>? configure = null) =>
        NodeSet.Build(builder =>
            builder.UseOrleans(silo =>
                silo.UseWriteOnce(options =>
                {
                    nodes.Fill(options, node);
                    configure?.Invoke(options);
                })
            )
        );

    private static RegisterHost Host(NodeSet nodes, string node) => nodes.Services(node).GetRequiredService<RegisterHost>();

    private static IEnumerable<ICartGrain> CartsOf(NodeSet nodes, string silo) =>
        Enumerable
            .Range(0, Carts)
            .Select(number => nodes.Services(silo).GetRequiredService<IGrainFactory>().GetGrain<ICartGrain>($"c{number}"));

    /// <summary>Each cart writes twice, so that it has a floor, and deactivates.</summary>
    private static Task AddAsync(NodeSet nodes, string silo, int expected) =>
        Task.WhenAll(
            CartsOf(nodes, silo)
                .Select(async cart =>
                {
                    Assert.Equal((expected, expected), (await cart.AddAsync(1), await cart.AddAsync(0)));
                    await cart.DeactivateAsync();
                })
        );

    private static async Task AreOnlyOnAcceptorsAsync(NodeSet nodes)
    {
        var host = Host(nodes, "n1");
        foreach (var cart in CartsOf(nodes, "n1"))
        {
            var log = new SlotKey($"grains/Default/state/{Uri.EscapeDataString(cart.GetGrainId().ToString())}", 0);
            await Eventually.IsAsync($"exactly the acceptors have {log}", () =>
                Task.FromResult(host.Nodes.All(node => Has(node) == host.AcceptorsOf(log.Key).Contains(node)))
            );

            bool? Has(string node)
            {
                var store = Host(nodes, node).Node;
                var hasSlot = Enumerable.Range(0, 10).Any(slot => store.Inspect(new SlotKey(log.Log, slot).Key).Held is not null);
                return hasSlot == store.FloorOf(log) > 0 ? hasSlot : null;
            }
        }
    }
}
