using Actors.ClusterClient.Direct;
using Actors.Infrastructure;
using Actors.Log;
using Actors.Protocol.Log;
using Actors.Protocol.Node.Identity;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Actors.Server.Tests;

/// <summary>Real nodes that append for each other, for guests and for clients.</summary>
public sealed class ForwardingTests
{
    private const string Name = "orders";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Guests_a_client_and_a_node_leave_a_log_to_one_node_and_then_to_the_next()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync((silo, node) => silo.UseWriteOnce(options => nodes.Fill(options, node)));
        await Task.WhenAll(nodes.StartGuestAsync("g1"), nodes.StartGuestAsync("g2"));
        using var client = SiloHosts.Build(builder =>
            builder.UseOrleansClient(orleans =>
                orleans.UseWriteOnce(options =>
                {
                    foreach (var (name, address) in nodes.Nodes)
                        options.Nodes[name] = address;
                })
            )
        );
        await client.StartAsync(Token);
        var ranked = LogPeer.Rank(Name, nodes.Nodes.Keys).ToList();
        IServiceProvider[] writers = [nodes.Services("g1"), nodes.Services("g2"), client.Services, nodes.Services(ranked[2])];
        var logs = writers.Select(writer => writer.GetRequiredService<IRegisters>().Log<int>(Name)).ToList();
        var sent = 0;

        await AppendUntilSharedAsync(ranked[0]);
        var killing = nodes.KillAsync(ranked[0]);
        await AppendUntilSharedAsync(ranked[1]);
        await killing;

        var entries = await logs[0].ReadAsync(0, long.MaxValue, Token).SelectMany(slot => slot.Entries).ToListAsync(Token);
        Assert.Equal(Enumerable.Range(1, sent), entries.Order());
        foreach (var log in logs)
            await log.DisposeAsync();
        await client.StopAsync(Token);

        // Only an appender puts the entries of different processes into one slot.
        async Task AppendUntilSharedAsync(string node)
        {
            var shared = new HashSet<int>();
            while (shared.Count < logs.Count || !nodes.Services(node).GetRequiredService<RegisterHost>().Appenders!.Logs.Contains(Name))
            {
                var slots = await Task.WhenAll(logs.Select(log => AppendAsync(log, ++sent)));
                shared.UnionWith(
                    slots.Index().GroupBy(each => each.Item, each => each.Index).Where(slot => slot.Count() > 1).SelectMany(slot => slot)
                );
            }
        }

        static async Task<long> AppendAsync(IReplicatedLog<int> log, int entry)
        {
            var id = await Eventually.SucceedsAsync("the log opens", () => log.NewIdAsync(null, Token), IsTransient);
            return await Eventually.SucceedsAsync("the entry is appended", () => log.AppendAsync(entry, id, Token), IsTransient);
        }

        static bool IsTransient(Exception exception) => exception is RegisterException;
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_node_appends_nothing_for_a_client_of_another_cluster_or_while_it_does_not_vote()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync((silo, node) => silo.UseWriteOnce(options => nodes.Fill(options, node)));
        var endpoint = nodes.Services("n1").GetRequiredService<AcceptorEndpoint>();
        var entries = new ForwardedEntries(Name, 0, new SlotBatch([new LogEntry(new(Guid.NewGuid(), 0), new byte[1])]));

        Assert.Null(await endpoint.Welcome(new Greeting("n1", "another"), caller: null).Append(entries));

        var own = new Greeting("n1", (await endpoint.HandshakeAsync()).Fingerprint);
        var gate = nodes.Services("n1").GetRequiredService<VotingGate>();
        gate.Close("The test has closed the gate.");
        Assert.Null(await endpoint.Welcome(own, caller: null).Append(entries));

        Assert.Empty(nodes.Services("n1").GetRequiredService<RegisterHost>().Appenders!.Logs);

        gate.Open();
        Assert.Equal(1, (await endpoint.Welcome(own, caller: null).Append(entries))!.End);
    }
}
