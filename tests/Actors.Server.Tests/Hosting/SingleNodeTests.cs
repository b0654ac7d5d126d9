using System.Net;
using System.Net.Sockets;
using Actors.Server.Clustering;
using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Actors.Server.Tests;

/// <summary>A cluster of one node, and the way from it to three.</summary>
public sealed class SingleNodeTests : IAsyncDisposable
{
    private const string Node = "localhost";

    private readonly NodeSet _nodes = new();
    private readonly LogLines _log = new();
    private int _port = FreePorts.Consecutive(WriteOnceNodeOptions.PortsPerNode);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private IServiceProvider Silo => _nodes.Services(Node);

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task It_starts_quietly_says_its_limits_and_keeps_its_data_until_the_directory_is_deleted()
    {
        await _nodes.StartAsync(Node, Build());
        var lines = _log.All.Where(line => line.Category.StartsWith("Actors.", StringComparison.Ordinal)).ToList();
        // A slow machine may have to wait for its disk.
        Assert.InRange(lines.Count(line => line.Level == LogLevel.Information && !line.Text.Contains("waits")), 1, 3);
        Assert.Contains(lines, line => line.Text.Contains($"{_nodes.DataOf(Node)}. A single node does not survive the loss"));
        Assert.DoesNotContain(_log.All, line => line is { Category: "Orleans.Runtime.Silo", Level: LogLevel.Warning });

        var cluster = Silo.GetRequiredService<IClusterOperator>();
        var notice = Assert.Single((await cluster.GetStatusAsync(Token)).Problems, problem => problem.Name == "single-node");
        Assert.True(notice.IsNotice);
        Assert.Contains("does not survive the loss of its disk", notice.Detail);
        Assert.Contains("actors move", await cluster.AddAsync("n2", _nodes.Nodes["n2"], cancellationToken: Token));
        Assert.Contains("actors move", await cluster.SetAcceptorsAsync(3, cancellationToken: Token));
        Assert.Contains("restore a backup", await cluster.ReplaceAsync(Node, cancellationToken: Token));
        Assert.Contains("only node", await cluster.RemoveAsync(Node, cancellationToken: Token));

        using (var client = NodeSet.Build(builder => builder.UseOrleansClient(client => client.UseWriteOnceLocalhost(_port))))
        {
            await client.StartAsync(Token);
            Assert.Equal(("shipped", 1), await UseAsync(client.Services, "shipped"));
            await client.StopAsync(Token);
        }

        await _nodes.KillAsync(Node);
        await _nodes.StartAsync(Node, Build());
        Assert.Equal(("shipped", 2), await UseAsync(Silo, "cancelled"));

        // On another port, Orleans would take the killed silo for another one, and wait for it.
        var killed = Silo.GetRequiredService<ILocalSiloDetails>().SiloAddress;
        await _nodes.KillAsync(Node);
        _port = FreePorts.Consecutive(WriteOnceNodeOptions.PortsPerNode);
        var moved = Build();
        await moved.Services.GetRequiredService<SiloStart>().StartMembershipAsync(Token);
        var table = await moved.Services.GetRequiredService<IMembershipTable>().ReadRowAsync(killed, Token);
        await _nodes.StartAsync(Node, moved);
        Assert.Equal(SiloStatus.Dead, Assert.Single(table.Members).Item1.Status);
        Assert.Equal(("shipped", 3), await UseAsync(Silo, "cancelled"));

        await _nodes.KillAsync(Node);
        Directory.Delete(_nodes.DataOf(Node), recursive: true);
        await _nodes.StartAsync(Node, Build());
        Assert.Equal(("cancelled", 1), await UseAsync(Silo, "cancelled"));
    }

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task The_same_program_runs_as_three_nodes_with_the_backup_of_the_one()
    {
        var nodes = _nodes.Nodes.Select(node => ($"Nodes:{node.Key}", node.Value)).ToList();
        await _nodes.StartAsync(Node, Build(("Node", "n1"), nodes[0], ("Acceptors", "1"), ("DataDirectory", _nodes.DataOf(Node))));
        await UseAsync(Silo, "shipped");
        using var backup = new MemoryStream();
        await Silo.GetRequiredService<IClusterOperator>().BackUpAsync(backup, cancellationToken: Token);
        await _nodes.KillAsync(Node);

        var used = Build([.. nodes, ("Node", "n1"), ("DataDirectory", _nodes.DataOf(Node))]);
        Assert.Contains("actors move", await RefusalOfAsync(used));

        var hosts = _nodes.Nodes.Keys.ToDictionary(
            node => node,
            node => Build([.. nodes, ("Node", node), ("DataDirectory", _nodes.DataOf(node)), ("Restore", "true")])
        );
        var started = _nodes.StartAsync(node => hosts[node]);
        foreach (var node in hosts.Keys)
            await _log.WaitAsync($"Node {node} waits for a backup");
        backup.Position = 0;
        await hosts["n1"].Services.GetRequiredService<IClusterOperator>().RestoreAsync(backup, cancellationToken: Token);
        await started;
        Assert.Equal(("shipped", 2), await UseAsync(_nodes.Services("n2"), "cancelled"));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public async Task A_port_in_use_names_the_option(int offset)
    {
        using var other = new TcpListener(IPAddress.Loopback, _port + offset);
        other.Start();
        var refusal = await RefusalOfAsync(Build());
        Assert.Contains($"Port {_port + offset} of 127.0.0.1 is in use", refusal);
        Assert.Contains("UseWriteOnceLocalhost(port: ", refusal);
        Assert.Contains("has not found its section Orleans:Clustering", refusal);
        Assert.False(Directory.Exists(_nodes.DataOf(Node)));
    }

    [Fact]
    public async Task The_clustering_of_Orleans_beside_it_is_named() =>
        Assert.Contains(
            "UseLocalhostClustering replaces",
            await RefusalOfAsync(
                NodeSet.Build(builder => builder.UseOrleans(silo => Localhost(silo).UseLocalhostClustering(_port, _port + 1)))
            )
        );

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_silo_without_registers_names_the_call_that_it_lacks()
    {
        using var host = NodeSet.Build(builder => builder.UseOrleans(silo => silo.UseLocalhostClustering(_port, _port + 1)));
        await host.StartAsync(Token);
        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => UseAsync(host.Services, "shipped"));
        Assert.Contains("call silo.UseWriteOnceLocalhost() instead of UseLocalhostClustering()", refusal.Message);
        await host.StopAsync(Token);
    }

    /// <summary>Otherwise each node of such a cluster would decide by itself.</summary>
    [Theory]
    [InlineData("Node", "n2", "Nodes, the name and host:port of every node, must be given.")]
    [InlineData("Nodes:n1", "127.0.0.1:7100", "Node, the name of this node, must be given.")]
    public void Half_a_configuration_makes_no_cluster_of_one(string key, string value, string expected)
    {
        using var host = Build((key, value));
        var options = host.Services.GetRequiredService<IOptions<WriteOnceNodeOptions>>();
        Assert.Contains(expected, Assert.Throws<OrleansConfigurationException>(() => options.Value).Message);
    }

    [Fact]
    public void A_client_asks_the_nodes_of_its_configuration_instead()
    {
        using var host = NodeSet.Build(
            builder => builder.UseOrleansClient(client => client.UseWriteOnceLocalhost()),
            Settings([("Nodes:n1", "127.0.0.1:7110")])
        );
        Assert.Equal(["127.0.0.1:7110"], host.Services.GetRequiredService<IOptions<WriteOnceClientOptions>>().Value.Nodes.Values);
    }

    private static async Task<(string Outcome, int Items)> UseAsync(IServiceProvider services, string outcome)
    {
        var grains = services.GetRequiredService<IGrainFactory>();
        var decision = await grains.GetGrain<IWriteOnceGrain>("order-17").AsWriteOnce<string>().TryInitializeAsync(outcome, Token);
        return (decision.Value, await grains.GetGrain<ICartGrain>("Ada").AddAsync(1));
    }

    private static async Task<string> RefusalOfAsync(IHost host)
    {
        await using ((IAsyncDisposable)host)
            return $"{await Record.ExceptionAsync(() => host.StartAsync(Token))}";
    }

    private static Dictionary<string, string?> Settings((string Key, string Value)[] clustering) =>
        clustering.Length == 0
            ? []
            : clustering
                .Append((Key: "ProviderType", Value: "WriteOnce"))
                .ToDictionary(setting => $"Orleans:Clustering:{setting.Key}", string? (setting) => setting.Value);

    private ISiloBuilder Localhost(ISiloBuilder silo)
    {
        // The tests may run in a pod.
        silo.Services.AddSingleton<EnvironmentVariables>(_ => (string?)null);
        return silo.UseWriteOnceLocalhost(_port, _nodes.DataOf(Node));
    }

    /// <summary>The one program, with the keys of its section <c>Orleans:Clustering</c>.</summary>
    private IHost Build(params (string Key, string Value)[] clustering) =>
        NodeSet.Build(
            builder =>
            {
                builder.Logging.AddProvider(_log);
                builder.UseOrleans(silo => Localhost(silo));
            },
            Settings(clustering)
        );
}
