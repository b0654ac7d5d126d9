using System.Net;
using System.Net.Sockets;
using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Tls;
using Actors.Protocol.Node.Identity;
using Actors.Runtime;
using Actors.Server.Calls;
using Actors.Server.Transport;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests;

/// <summary>Calls of a node by its host name, while lookups fail or lag. Each call makes a new connection.</summary>
public sealed class HostResolverTests : IDisposable
{
    private readonly FakeTimeProvider _time = new();
    private readonly TestCertificates _files = new();
    private readonly HostResolver _resolver;
    private NodeAddress _address = new("n2.test", FreePorts.One());
    private Task<IPAddress[]> _lookup = Task.FromResult<IPAddress[]>([IPAddress.Loopback]);
    private int _lookups,
        _calls,
        _checks;

    public HostResolverTests() => _resolver = new(_time, _ =>
        {
            Interlocked.Increment(ref _lookups);
            return _lookup;
        });

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _files.Dispose();

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(false, "own", "own", true)]
    [InlineData(true, "own", "own", true)]
    [InlineData(false, "own", "other", false)]
    [InlineData(true, "own", "other", false)]
    [InlineData(false, "own", null, false)]
    [InlineData(true, null, null, false)]
    [InlineData(false, null, null, false)]
    public async Task Without_DNS_only_the_same_node_is_called_at_the_last_address(bool tls, string? before, string? after, bool isCalled)
    {
        using var certificates = tls ? CertificatesOf("n2") : null;
        var store = before;
        await using var node = await ListenAsync(() => store, certificates);
        await CallAsync(certificates);

        store = after;
        FailLookups();
        var failure = await Record.ExceptionAsync(() => CallAsync(certificates));

        Assert.Equal(isCalled ? 2 : 1, _calls);
        Assert.True(isCalled ? failure is null : NodeCalls.IsSilence(failure), failure?.ToString());
    }

    /// <summary>Linux drops the packets to a listener whose backlog is full.</summary>
    [Theory(Timeout = Hang.AfterMs), InlineData("::1"), InlineData("127.0.0.2")]
    public async Task An_address_that_drops_packets_does_not_hide_the_next_address(string dropping)
    {
        var hole = new IPEndPoint(IPAddress.Parse(dropping), _address.Port);
        using Socket listener = new(SocketType.Stream, ProtocolType.Tcp),
            backlog = new(SocketType.Stream, ProtocolType.Tcp);
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Other systems refuse such a connection.");
        _lookup = Task.FromResult<IPAddress[]>([hole.Address, IPAddress.Loopback]);
        // Without IPv6 on loopback, the address fails at once.
        if (Record.Exception(() => listener.Bind(hole)) is null)
        {
            listener.Listen(0);
            await backlog.ConnectAsync(hole, Token);
        }
        await using var node = await ListenAsync(() => "own");

        await CallAsync();
        FailLookups();
        await CallAsync();

        Assert.Equal(2, _calls);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_node_shows_its_store_even_in_a_refusal()
    {
        await using var nodes = await BareNodes.StartAsync();
        var shown = await NodeIdentity.AskAsync(new(IPAddress.Loopback, nodes.AddressOf("n2").Port), null, Hang.OfWait, Token);
        Assert.Equal($"{nodes["n2"].Store.Opened.StoreId}", shown);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_last_address_is_used_only_while_a_lookup_lags()
    {
        await using var node = await ListenAsync(() => "own");
        await CallAsync();
        await CallAsync();
        Assert.Equal((2, 0), (_lookups, _checks));

        var (late, lookup) = BeginLateLookup();
        await CallAsync();
        Assert.Equal((3, 1), (_lookups, _checks));

        late.SetResult([IPAddress.IPv6Loopback]);
        await lookup;
        await Assert.ThrowsAsync<HttpRequestException>(() => CallAsync());
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_slow_lookup_leads_to_a_replaced_node_and_is_not_repeated_at_once()
    {
        var store = "lost";
        await using var node = await ListenAsync(() => store);
        await CallAsync();

        store = "new";
        var (late, _) = BeginLateLookup();
        var call = CallAsync();
        await Eventually.IsAsync(() => Volatile.Read(ref _checks) == 1);
        late.SetResult([IPAddress.Loopback]);

        await call;
        await CallAsync();
        Assert.Equal(2, _lookups);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_lookup_outlasts_the_connect_timeout_and_is_named_as_the_reason()
    {
        var (late, lookup) = BeginLateLookup();
        var limits = (Connect: TimeSpan.FromMilliseconds(10), Message: TimeSpan.FromMilliseconds(300));
        Assert.Equal("n2 does not answer (Timeout; the lookup of the name 'n2.test' is pending)", await SilenceAsync(limits: limits));

        late.SetResult([]);
        await lookup;
        _time.Advance(TimeSpan.FromMinutes(1));
        _ = BeginLateLookup();
        Assert.Equal("n2 does not answer (The name 'n2.test' does not resolve: no address is known)", await SilenceAsync());
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_reason_has_both_the_name_and_the_last_address()
    {
        await using (await ListenAsync(() => "own"))
            await CallAsync();
        FailLookups();
        Assert.Equal(
            "n2 does not answer (The name 'n2.test' does not resolve: Try again; at its last address 127.0.0.1: Connection refused)",
            await SilenceAsync()
        );
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_certificate_that_either_side_refuses_is_named_as_the_reason()
    {
        using var other = CertificatesOf("n3");
        await using (await ListenAsync(() => "own", other))
            Assert.Contains("The node's certificate is refused", await SilenceAsync(other), StringComparison.Ordinal);

        _address = _address with { Port = FreePorts.One() };
        using var own = CertificatesOf("n2");
        using var caller = CertificatesOf("shop", ClusterRole.Client);
        await using var node = await ListenAsync(() => "own", own);
        var reason = "";
        await Eventually.IsAsync(() => reason, async () => (reason = await SilenceAsync(caller)).Contains("the caller's certificate"));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_caller_that_a_stale_address_leads_to_a_stranger_looks_the_name_up_again()
    {
        await using var nodes = await BareNodes.StartAsync();
        _address = _address with { Port = nodes.AddressOf("n3").Port };
        using var client = new NodeClient(Hang.OfWait, resolver: _resolver);

        Assert.True(NodeCalls.IsSilence(await RefusedAsync(() => client.PostAsync(_address, "n2", "", Wire.Alive, [], Token))));
        await RefusedAsync(() => client.GetAsync(_address, "n2", Wire.Describe, WireJson.Default.NodeDescription, Token));
        await RefusedAsync(() => client.PostAsync(_address, "n3", "of another cluster", Wire.Alive, [], Token));
        await RefusedAsync(() => client.GetAsync(_address, null, $"{Wire.FindGateways}?cluster=x", WireJson.Default.StringArray, Token));
        Assert.Equal($"n2 does not answer ({Silence.Stranger})", await SilenceAsync());

        async Task<Exception> RefusedAsync(Func<Task> call)
        {
            var before = _lookups;
            await Eventually.IsAsync("the name is looked up again", async () =>
            {
                Assert.NotNull((await Assert.ThrowsAsync<HttpRequestException>(call)).StatusCode);
                return _lookups > before + 1;
            });
            return await Assert.ThrowsAsync<HttpRequestException>(call);
        }
    }

    private void FailLookups() => _lookup = Task.FromException<IPAddress[]>(new SocketException((int)SocketError.TryAgain, "Try again"));

    private (TaskCompletionSource<IPAddress[]> Answer, Task Lookup) BeginLateLookup()
    {
        var late = new TaskCompletionSource<IPAddress[]>();
        _lookup = late.Task;
        var lookup = _resolver.FindAsync(_address.Host, Token);
        _time.Advance(HostLookups.LagsAfter);
        return (late, lookup);
    }

    private async Task CallAsync(ClusterCertificates? certificates = null)
    {
        using var client = new NodeClient(Hang.OfWait, certificates, byName: true, _resolver);
        await client.PostAsync(_address, "n2", "", Wire.Alive, [], Token);
    }

    private async Task<string> SilenceAsync(ClusterCertificates? certificates = null, (TimeSpan, TimeSpan)? limits = null)
    {
        var (connect, message) = limits ?? (Hang.OfWait, Hang.OfWait);
        var (cluster, nodes) = (ClusterIdentity.New("default", ["n1"]), new Dictionary<string, NodeAddress> { ["n2"] = _address });
        using var peers = new PeerClient("n1", cluster, nodes, connect, message, TimeProvider.System, certificates, _resolver);
        Assert.Empty(await peers.DescribeAsync(null, Token));
        return peers.SilenceOf("n2");
    }

    private async Task<NodeServer> ListenAsync(Func<string?> store, ClusterCertificates? certificates = null)
    {
        var node = new NodeServer(
            new(IPAddress.Loopback, _address.Port),
            context =>
            {
                context.Response.Headers[NodeIdentity.Header] = store();
                Interlocked.Increment(ref context.Request.Path == "/" ? ref _checks : ref _calls);
                return context.Request.Body.CopyToAsync(Stream.Null);
            },
            new ConnectionLimit("n2", 100, "", NullLogger.Instance, TimeProvider.System),
            certificates
        );
        await node.StartAsync(Token);
        return node;
    }

    private ClusterCertificates CertificatesOf(string name, ClusterRole role = ClusterRole.Node) =>
        new(_files.Write(_files.Of(role, name)), "default", NullLogger<ClusterCertificates>.Instance, TimeProvider.System);
}
