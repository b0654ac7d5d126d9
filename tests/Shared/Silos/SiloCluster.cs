using System.Net;
using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Orleans.Configuration;
using Orleans.TestingHost;

namespace Actors.Testing;

/// <summary>Silos with <c>AddWriteOnce</c> alone, on a membership that is not ours, each with a disk that outlives it.</summary>
public sealed class SiloCluster : SiloHosts
{
    /// <summary>That of Orleans' test clusters, with which any silo can be stopped, the first included.</summary>
    private readonly object _membership = Activator.CreateInstance(
        typeof(TestCluster).Assembly.GetType("Orleans.TestingHost.InProcess.InProcessMembershipTable", throwOnError: true)!,
        ""
    )!;
    private readonly Action<WriteOnceOptions> _configure;
    private readonly Action<ISiloBuilder> _silo;
    private readonly string _clusterId = $"test-{Guid.NewGuid():N}";
    private readonly int _acceptors;

    private SiloCluster(int nodes, int acceptors, Action<WriteOnceOptions>? configure, Action<ISiloBuilder>? silo)
    {
        Nodes = [.. Enumerable.Range(1, nodes).Select(number => $"n{number}")];
        Disks = Nodes.ToDictionary(node => node, _ => new MemoryDisk());
        (_acceptors, _configure, _silo) = (acceptors, configure ?? (_ => { }), silo ?? (_ => { }));
    }

    public IReadOnlyList<string> Nodes { get; }

    public IReadOnlyDictionary<string, MemoryDisk> Disks { get; }

    /// <summary>A cluster of which no node runs yet.</summary>
    public static SiloCluster Prepare(
        int nodes = 3,
        int acceptors = 3,
        Action<WriteOnceOptions>? configure = null,
        Action<ISiloBuilder>? silo = null
    ) => new(nodes, acceptors, configure, silo);

    public static async Task<SiloCluster> StartAsync(
        int nodes = 3,
        int acceptors = 3,
        Action<WriteOnceOptions>? configure = null,
        Action<ISiloBuilder>? silo = null
    )
    {
        var cluster = Prepare(nodes, acceptors, configure, silo);
        await Task.WhenAll(cluster.Nodes.Select(cluster.StartAsync));
        // Once they have heard from each other.
        await Eventually.IsAsync("every node votes", async () =>
            (await cluster.Inspector(cluster.Nodes[0]).GetNodesAsync()).All(node => node.Problem is null)
        );
        return cluster;
    }

    public IRegisters Registers(string node) => Services(node).GetRequiredService<IRegisters>();

    public IClusterInspector Inspector(string node) => Services(node).GetRequiredService<IClusterInspector>();

    public HealthCheckService Health(string node) => Services(node).GetRequiredService<HealthCheckService>();

    public IGrainFactory Grains(string node) => Services(node).GetRequiredService<IGrainFactory>();

    public Task StartAsync(string node) => StartAsync(node, Build(builder => builder.UseOrleans(silo => Configure(silo, node))));

    /// <summary>Starts a node that differs from the others.</summary>
    public Task StartWithAsync(string node, Action<ISiloBuilder> own) =>
        StartAsync(node, Build(builder => builder.UseOrleans(silo => own(Configure(silo, node)))));

    /// <summary>An Orleans client of the nodes that run now.</summary>
    public async Task<IHost> ConnectAsync(Action<IClientBuilder>? configure = null)
    {
        var gateways = Running.Select(node => Services(node).GetRequiredService<ILocalSiloDetails>().GatewayAddress.Endpoint).ToArray();
        var host = new HostBuilder()
            .UseOrleansClient(client =>
            {
                client
                    .UseStaticClustering(gateways)
                    .Configure<ClusterOptions>(options => options.ClusterId = options.ServiceId = _clusterId);
                configure?.Invoke(client);
            })
            .Build();
        await host.StartAsync();
        return host;
    }

    private ISiloBuilder Configure(ISiloBuilder silo, string node)
    {
        silo.Configure<SiloOptions>(options => options.SiloName = node);
        silo.Configure<ClusterOptions>(options => options.ClusterId = options.ServiceId = _clusterId);
        silo.ConfigureEndpoints(IPAddress.Loopback, FreePorts.One(), FreePorts.One());
        silo.Configure<ClusterMembershipOptions>(options =>
        {
            // Three of them in a row, so a dead silo is known after 6 s, and one of a busy machine may be silent that long.
            options.ProbeTimeout = TimeSpan.FromSeconds(2);
            options.TableRefreshTimeout = TimeSpan.FromSeconds(1);
        });
        silo.Services.AddSingleton(typeof(IMembershipTable), _membership);
        silo.AddWriteOnce(
            name => Disks[name].Open(),
            options =>
            {
                foreach (var name in Nodes)
                    options.Nodes.Add(name);
                options.Acceptors = _acceptors;
                options.StartTimeout = TimeSpan.Zero;
                // On a busy machine, healthy nodes may be silent for seconds.
                options.OperationTimeout = options.Proposer.NoQuorumAfter = TimeSpan.FromSeconds(25);
                _configure(options);
            }
        );
        _silo(silo);
        return silo;
    }
}
