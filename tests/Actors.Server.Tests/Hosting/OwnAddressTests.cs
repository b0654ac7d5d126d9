using System.Net;
using System.Net.Sockets;
using Actors.ClusterClient.Direct;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Tests;

/// <summary>A node has one address, whatever its name resolves to, and opens nothing before its configuration is valid.</summary>
public sealed class OwnAddressTests : IDisposable
{
    private static readonly IPAddress Public = IPAddress.Parse("2001:db8::1");

    private readonly TempDirectory _data = new();
    private readonly int _port = FreePorts.Cluster(nodes: 1).Split(':') is [_, var port] ? int.Parse(port) : 0;
    private int _asked;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _data.Dispose();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task All_ports_listen_on_one_address_of_a_name_that_has_several()
    {
        using var host = Build(_ => [IPAddress.IPv6Loopback, IPAddress.Loopback]);
        var endpoints = host.Services.GetRequiredService<IOptions<EndpointOptions>>().Value;
        Assert.Equal(
            [IPAddress.Loopback, IPAddress.Loopback, IPAddress.Loopback],
            [endpoints.AdvertisedIPAddress, endpoints.SiloListeningEndpoint?.Address, endpoints.GatewayListeningEndpoint?.Address]
        );
        await using var start = host.Services.GetRequiredService<SiloStart>();
        _ = start.StartMembershipAsync(Token);
        await Eventually.IsAsync("the cluster transport listens", () => CanConnectAsync(IPAddress.Loopback));
        Assert.False(await CanConnectAsync(IPAddress.IPv6Loopback));
        Assert.Equal(1, _asked);
    }

    /// <summary>The transport listened on the first address, and the one that was checked was another.</summary>
    [Fact]
    public void The_address_that_is_checked_is_the_one_that_is_opened()
    {
        using var closed = Build(_ => [Public, IPAddress.Loopback]);
        Validate(closed);
        using var open = Build(_ => [Public]);
        Assert.Contains($"would listen on {Public}", Assert.Throws<OrleansConfigurationException>(() => Validate(open)).Message);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_node_waits_until_its_own_name_has_an_address_and_says_for_which()
    {
        var isKnown = false;
        using var host = Build(_ => Volatile.Read(ref isKnown) ? [IPAddress.Loopback] : throw new SocketException(11001));
        await using var start = host.Services.GetRequiredService<SiloStart>();
        var (node, started) = (host.Services.GetRequiredService<MembershipHost>(), start.StartMembershipAsync(Token));
        await Eventually.IsAsync("it waits", () => Task.FromResult(node.WaitsBecause?.Contains("its own host 'n1.test'") == true));
        Assert.Contains("'n1.test'", node.NotVotingReason, StringComparison.Ordinal);
        Volatile.Write(ref isKnown, true);
        await Eventually.IsAsync("the cluster transport listens", () => CanConnectAsync(IPAddress.Loopback));
        Assert.False(started.IsCompleted);
    }

    [Theory]
    [InlineData("Node", "Node, the name of this node, must be given.")]
    [InlineData("DataDirectory", "DataDirectory must be given.")]
    [InlineData("Acceptors", "5 acceptors need as many nodes")]
    [InlineData("MessageTimeout", "MessageTimeout must be between")]
    public async Task Nothing_is_opened_or_created_with_wrong_options(string option, string expected)
    {
        using var host = Build(
            _ => [IPAddress.Loopback],
            silo =>
            {
                silo.UseWriteOnce(o =>
                {
                    o.Node = option == "Node" ? "" : o.Node;
                    o.DataDirectory = option == "DataDirectory" ? "" : o.DataDirectory;
                    o.Acceptors = option == "Acceptors" ? 5 : 3;
                });
                if (option == "MessageTimeout")
                    silo.Services.Configure<WriteOnceOptions>(o => o.MessageTimeout = TimeSpan.Zero);
            }
        );
        var refusal = await Assert.ThrowsAsync<OrleansConfigurationException>(() => host.StartAsync(Token));
        Assert.Contains(expected, refusal.Message, StringComparison.Ordinal);
        Assert.Empty(Directory.EnumerateFileSystemEntries(_data.Path));
    }

    [Theory]
    [InlineData("127.0.1.1", "203.0.113.72", false, true)]
    [InlineData("127.0.1.1", "203.0.113.72", true, false)]
    [InlineData("127.0.1.1", "127.0.0.1", false, false)]
    [InlineData("127.0.1.1", null, false, false)]
    [InlineData("203.0.113.71", "203.0.113.72", false, false)]
    public async Task Loopback_beside_a_remote_peer_refuses_only_a_first_start(string own, string? peer, bool hasListen, bool isProblem)
    {
        using var host = Build(
            name => [IPAddress.Parse(name == "n1.test" ? own : peer ?? throw new SocketException(11001))],
            silo => silo.UseWriteOnce(o => (o.Nodes["n2"], o.ListenAddress) = ("n2.test:1", hasListen ? IPAddress.Loopback : null))
        );
        var address = host.Services.GetRequiredService<OwnAddress>();

        await address.CheckLoopbackAsync(isFirstStart: false, Token);
        Assert.Equal(isProblem, address.LoopbackProblem is not null);
        var refusal = await Record.ExceptionAsync(() => address.CheckLoopbackAsync(isFirstStart: true, Token));
        Assert.Matches(isProblem ? "'n1.test' has the address 127.0.1.1.* n2 is .*/etc/hosts" : "^$", refusal?.Message ?? "");
    }

    private IHost Build(Func<string, IPAddress[]> resolve, Action<ISiloBuilder>? configure = null) =>
        NodeSet.Build(builder =>
            builder.UseOrleans(silo =>
            {
                silo.Services.AddSingleton<HostNames>(host =>
                {
                    Interlocked.Increment(ref _asked);
                    return Task.FromResult(resolve(host));
                });
                silo.UseWriteOnce(o =>
                {
                    (o.Node, o.DataDirectory) = ("n1", Path.Combine(_data.Path, "n1"));
                    o.Nodes["n1"] = $"n1.test:{_port}";
                    o.Nodes["n2"] = "127.0.0.1:1";
                    o.Nodes["n3"] = "127.0.0.1:4";
                });
                configure?.Invoke(silo);
            })
        );

    private static void Validate(IHost host)
    {
        foreach (var validator in host.Services.GetServices<IConfigurationValidator>())
            validator.ValidateConfiguration();
    }

    private async Task<bool> CanConnectAsync(IPAddress address)
    {
        using var client = new TcpClient(address.AddressFamily);
        try
        {
            await client.ConnectAsync(address, _port + 2, Token);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
