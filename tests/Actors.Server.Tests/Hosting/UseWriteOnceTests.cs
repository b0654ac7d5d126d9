using System.Text;
using Actors.ClusterClient;
using Actors.Protocol.Register;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;

namespace Actors.Server.Tests;

/// <summary>An application that makes the one call, and nothing else.</summary>
public sealed class UseWriteOnceTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task One_call_gives_registers_durable_grains_health_and_clients_that_survive_a_node()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync((silo, name) => silo.UseWriteOnce(o => nodes.Fill(o, name)).AddWriteOnceJournalStorage());
        // What the call does not add is refused, and not left out.
        var leased = nodes.Services("n2").GetRequiredService<IGrainFactory>().GetGrain<ILeasedGrain>("g");
        Assert.Contains("UseSiloLease", $"{await Record.ExceptionAsync(leased.CallAsync)}", StringComparison.Ordinal);
        await UseAsync(nodes, client => client.UseWriteOnce(o =>
            {
                foreach (var (node, address) in nodes.Nodes)
                    o.Nodes[node] = address;
            }));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Configuration_alone_gives_the_same()
    {
        await using var nodes = new NodeSet();
        var cluster = nodes.Nodes.ToDictionary(node => $"Orleans:Clustering:Nodes:{node.Key}", string? (node) => node.Value);
        cluster["Orleans:Clustering:ProviderType"] = "WriteOnce";
        cluster["Orleans:ClusterId"] = cluster["Orleans:ServiceId"] = "shop";
        await nodes.StartAsync(name =>
            NodeSet.Build(
                builder => builder.UseOrleans(),
                new Dictionary<string, string?>(cluster)
                {
                    ["Orleans:Clustering:Node"] = name,
                    ["Orleans:Clustering:DataDirectory"] = nodes.DataOf(name),
                    ["Orleans:Clustering:ListenAddress"] = "127.0.0.1",
                    ["Orleans:Clustering:Acceptors"] = "3",
                    ["Orleans:GrainStorage:Default:ProviderType"] = "WriteOnce",
                    ["Orleans:Journaling:Default:ProviderType"] = "WriteOnce",
                    [$"Orleans:GrainDirectory:{BusyGrain.Directory}:ProviderType"] = "WriteOnce",
                }
            )
        );
        await nodes.Services("n2").GetRequiredService<IGrainFactory>().GetGrain<IBusyGrain>("g").CallAsync();
        await UseAsync(nodes, client => { }, cluster);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_start_without_a_majority_ends_and_names_who_is_missing()
    {
        await using var nodes = new NodeSet();
        using var host = NodeSet.Build(builder =>
            builder.UseOrleans(silo =>
                silo.UseWriteOnce(o =>
                {
                    o.Node = "n1";
                    foreach (var (node, address) in nodes.Nodes)
                        o.Nodes[node] = address;
                    o.DataDirectory = nodes.DataOf("n1");
                    o.StartTimeout = TimeSpan.FromSeconds(5);
                })
            )
        );
        var failure = await Assert.ThrowsAnyAsync<Exception>(() => host.StartAsync(Token));
        Assert.Matches(@"waits for 2 of 3 nodes: n1 is here, n2 does not answer \(.+\), n3 does not answer \(.+\)", failure.ToString());
        Assert.Contains("StartTimeout", failure.ToString(), StringComparison.Ordinal);
    }

    /// <summary>The host makes all hosted services before it starts the first of them, the silo.</summary>
    [Fact]
    public async Task Services_that_are_made_before_the_silo_starts_can_hold_the_registers()
    {
        await using var nodes = new NodeSet();
        using var host = NodeSet.Build(builder =>
            builder.UseOrleans(silo =>
                silo.UseWriteOnce(o =>
                {
                    o.Node = "n1";
                    foreach (var (node, address) in nodes.Nodes)
                        o.Nodes[node] = address;
                    o.DataDirectory = nodes.DataOf("n1");
                })
            )
        );
        var registers = host.Services.GetRequiredService<IRegisters>();
        var early = await Assert.ThrowsAsync<SiloUnavailableException>(() => registers.ReadAsync(new RegisterKey("order-17"), Token));
        Assert.Contains("has not started yet", early.Message, StringComparison.Ordinal);
    }

    private static async Task UseAsync(
        NodeSet nodes,
        Action<IClientBuilder> configure,
        IEnumerable<KeyValuePair<string, string?>>? settings = null
    )
    {
        await Eventually.IsAsync("ready", async () => (await HealthAsync(nodes, "n1")).Status == HealthStatus.Healthy);
        Assert.Equal(["node", "quorum"], (await HealthAsync(nodes, "n1")).Entries.Keys.Order());

        var proposal = new Proposal(ProposalId.New(), new RegisterValue(Encoding.UTF8.GetBytes("shipped"), "text/plain"));
        await Eventually.IsAsync("it is decided", async () =>
            (
                await nodes.Services("n1").GetRequiredService<IRegisters>().ProposeAsync(new RegisterKey("order-17"), proposal, Token)
            ).Proposal == proposal
        );
        Assert.Equal(1, await CartOf(nodes.Services("n1")).AddAsync(1));
        await BasketOf(nodes.Services("n1")).AddAsync("book", 1);
        await SendLargeMessagesAsync(nodes.Services("n1").GetRequiredService<IGrainFactory>());
        await nodes.KillAsync("n1");

        var batchesByGrainCall = 0;
        using var client = NodeSet.Build(
            builder => builder.UseOrleansClient(orleans => configure(orleans.AddOutgoingGrainCallFilter(CountAsync))),
            settings
        );
        await client.StartAsync(Token);
        var registers = client.Services.GetRequiredKeyedService<IRegisters>("WriteOnce");
        Assert.Same(registers, client.Services.GetRequiredService<IRegisters>());
        await Eventually.IsAsync("a quorum answers the client", async () =>
        {
            var read = await registers.ReadAsync(new RegisterKey("order-17"), Token);
            Assert.NotEqual(OutcomeKind.Undecided, read.Kind);
            return read.Proposal == proposal;
        });
        await Eventually.IsAsync("a quorum answers the client by direct connections", async () =>
        {
            var before = Volatile.Read(ref batchesByGrainCall);
            var read = await registers.ReadAsync(new RegisterKey($"{Guid.NewGuid()}"), Token);
            return read.Kind == OutcomeKind.Undecided && Volatile.Read(ref batchesByGrainCall) == before;
        });
        // Until its silo is declared dead, calls to a grain that was there fail.
        await Eventually.IsAsync("the cart goes on at another node", async () =>
        {
            try
            {
                await BasketOf(client.Services).AddAsync("pen", 2);
                return await CartOf(client.Services).AddAsync(0) == 1;
            }
            catch (Exception exception) when (GrainCallFailures.IsTransient(exception))
            {
                return false;
            }
        });
        await client.StopAsync(Token);

        // Batches for the killed node have no other way.
        Task CountAsync(IOutgoingGrainCallContext call)
        {
            if (call.InterfaceMethod.Name == nameof(IClientEndpointGrain.ProcessAsync) && call.Request.GetArgument(1) is not "n1")
                Interlocked.Increment(ref batchesByGrainCall);
            return call.Invoke();
        }
    }

    /// <summary>Our own messages are smaller, and those of the application are none of our business.</summary>
    private static async Task SendLargeMessagesAsync(IGrainFactory n1)
    {
        var (grain, large) = (0, new byte[9 * 1024 * 1024]);
        while (await n1.GetGrain<IEchoGrain>(grain).WhereAsync() == "n1")
            grain++;
        Assert.Equal(large.Length, (await n1.GetGrain<IEchoGrain>(grain).EchoAsync(large)).Length);
    }

    private static IBasket BasketOf(IServiceProvider services) => services.GetRequiredService<IGrainFactory>().GetGrain<IBasket>("Ada");

    private static ICartGrain CartOf(IServiceProvider services) => services.GetRequiredService<IGrainFactory>().GetGrain<ICartGrain>("Ada");

    private static Task<HealthReport> HealthAsync(NodeSet nodes, string node) =>
        nodes.Services(node).GetRequiredService<HealthCheckService>().CheckHealthAsync(Token);
}
