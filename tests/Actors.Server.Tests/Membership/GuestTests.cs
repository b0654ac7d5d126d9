using System.Net;
using System.Net.Sockets;
using System.Text;
using Actors.ClusterClient;
using Actors.ClusterClient.Direct;
using Actors.Protocol.Register;
using Actors.Server.Clustering;
using Actors.Server.Clustering.Hosting;
using Actors.Server.Membership;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Tests;

/// <summary>Silos that are no nodes: they use what the nodes keep, and come and go like any silo of Orleans.</summary>
public sealed class GuestTests(HealthyNodes healthy) : IClassFixture<HealthyNodes>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_guest_has_registers_grains_with_state_and_health_and_no_grain_of_a_node()
    {
        var nodes = healthy.Nodes;
        await nodes.StartGuestAsync("guest");
        await BusyMachine.KnowEachOtherAsync(nodes.Nodes.Keys.Append("guest").Select(nodes.Services));
        var (guest, node) = (nodes.Services("guest"), nodes.Services("n1"));

        var shipped = Text("shipped");
        await Eventually.IsAsync("the guest decides", async () =>
            (await guest.GetRequiredService<IRegisters>().ProposeAsync(new RegisterKey("order-17"), shipped, Token)).Proposal == shipped
        );
        var register = guest.GetRequiredService<IGrainFactory>().GetGrain<IWriteOnceGrain>("order-17");
        Assert.Equal(shipped, (await register.ReadAsync()).Proposal);
        Assert.Equal(shipped, await register.WaitAsync(Token));
        Assert.Equal(shipped, (await node.GetRequiredService<IRegisters>().ReadAsync(new RegisterKey("order-17"), Token)).Proposal);

        Assert.Equal(1, await guest.GetRequiredService<IGrainFactory>().GetGrain<ICartGrain>("Ada").AddAsync(1));
        Assert.Equal(3, await node.GetRequiredService<IGrainFactory>().GetGrain<ICartGrain>("Ada").AddAsync(2));
        await Eventually.IsAsync("healthy", async () =>
            (await guest.GetRequiredService<HealthCheckService>().CheckHealthAsync(Token)).Status == HealthStatus.Healthy
        );

        Assert.True(await guest.GetRequiredService<IGrainFactory>().GetGrain<IProposerGrain>("n1").GetIncarnationAsync() > 0);
        await Assert.ThrowsAnyAsync<Exception>(() =>
            node.GetRequiredService<IGrainFactory>().GetGrain<IProposerGrain>("guest").GetIncarnationAsync()
        );
        await nodes.StopAsync("guest");
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_guest_that_is_greeted_while_there_is_no_quorum_waits_for_one()
    {
        await using var nodes = await BareNodes.StartAsync();
        var options = new WriteOnceClusteringOptions
        {
            OperationTimeout = TimeSpan.FromSeconds(1),
            Nodes = { ["n1"] = $"{nodes.AddressOf("n1")}" },
        };
        // From its first guest on, n1 greets without asking the others.
        await using (var first = NewGuest())
            await first.StartAsync(Token);
        await Task.WhenAll(nodes.StopAsync("n2"), nodes.StopAsync("n3"));
        await using var guest = NewGuest();

        var started = guest.StartAsync(Token);

        await Eventually.IsAsync("the first read has failed", () =>
            Task.FromResult(started.IsCompleted || guest.WaitsBecause?.Contains("membership table", StringComparison.Ordinal) == true)
        );
        await nodes.StartAsync("n2");
        await started;
        Assert.Null(guest.WaitsBecause);

        MembershipGuest NewGuest() =>
            new("guest", "test", options, NullLogger<MembershipGuest>.Instance, TimeProvider.System, HostResolver.Shared);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_guest_that_has_not_joined_yet_learns_of_later_heartbeats()
    {
        await using var nodes = await BareNodes.StartAsync();
        var member = Member.New(SiloStatus.Active, daysAgo: 2);
        await MembershipTableTests.InsertAsync(nodes.Table("n1"), member);
        var options = new WriteOnceClusteringOptions { Nodes = { ["n1"] = $"{nodes.AddressOf("n1")}" } };
        var logger = NullLogger<MembershipGuest>.Instance;
        await using var guest = new MembershipGuest("guest", "test", options, logger, TimeProvider.System, HostResolver.Shared);
        await guest.StartAsync(Token);
        Assert.False(IsRecent());

        await nodes.Table("n1").UpdateIAmAlive(member);

        await Eventually.IsAsync("the guest has the heartbeat", () => Task.FromResult(IsRecent()));

        bool IsRecent() => guest.Heartbeats.Ages[member.SiloAddress] < TimeSpan.FromDays(1);
    }

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task A_guest_waits_for_the_nodes_and_outlives_a_stop_of_them_all()
    {
        await using var nodes = new NodeSet();
        var guest = nodes.StartGuestAsync("guest");
        await StartNodesAsync(nodes);
        await guest;
        var registers = nodes.Services("guest").GetRequiredService<IRegisters>();
        await DecideAsync(registers, "before");
        foreach (var node in nodes.Nodes.Keys)
            await nodes.KillAsync(node);
        Assert.Equal(OutcomeKind.NoQuorum, (await registers.ProposeAsync(new RegisterKey("meanwhile"), Text("x"), Token)).Kind);
        await StartNodesAsync(nodes);
        await DecideAsync(registers, "after");
        // The guest is still a member: a node finds its grains.
        await Eventually.IsAsync("the nodes know the guest", () =>
            Task.FromResult(
                nodes
                    .Services("n1")
                    .GetRequiredService<IClusterMembershipService>()
                    .CurrentSnapshot.Members.Values.Any(silo => silo is { Name: "guest", Status: SiloStatus.Active })
            )
        );
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Guests_that_come_and_go_leave_a_dead_row_each()
    {
        var nodes = healthy.Nodes;
        string[] guests = ["a", "b", "c"];
        for (var round = 0; round < 2; round++)
        {
            await Task.WhenAll(guests.Select(guest => nodes.StartGuestAsync(guest)));
            await Task.WhenAll(guests.Select(nodes.StopAsync));
        }
        var rows = (await nodes.Services("n1").GetRequiredService<IMembershipTable>().ReadAllAsync(Token)).Members;
        Assert.Equal(3, rows.Count(row => row.Item1.Status == SiloStatus.Active));
        Assert.Equal(6, rows.Count(row => row.Item1.Status == SiloStatus.Dead && guests.Contains(row.Item1.SiloName)));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_nodes_refuse_a_guest_that_is_named_like_one_of_them_and_one_of_another_cluster()
    {
        var nodes = healthy.Nodes;
        // It does not know of n2, so its own options look right.
        var namesake = await Assert.ThrowsAsync<ClusteringException>(() =>
            nodes.StartGuestAsync("n2", silo => silo.UseWriteOnce(o => o.Nodes.Remove("n2")))
        );
        Assert.Contains("'n2' is the name of a node. Give this guest another one", namesake.Message, StringComparison.Ordinal);
        var stranger = await Assert.ThrowsAsync<ClusteringException>(() =>
            nodes.StartGuestAsync("guest", silo => silo.Configure<ClusterOptions>(o => o.ClusterId = "another"))
        );
        Assert.Contains("Check ClusterOptions.ClusterId", stranger.Message, StringComparison.Ordinal);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_guest_declares_no_node_dead_and_no_number_of_its_votes_ends_one()
    {
        var nodes = healthy.Nodes;
        await nodes.StartGuestAsync("sick", silo => silo.Configure<ClusterMembershipOptions>(o => o.NumVotesForDeathDeclaration = 3));
        var (guest, own) = (Table("sick"), nodes.Services("sick").GetRequiredService<ILocalSiloDetails>().SiloAddress);
        // So old that they count for no later test.
        var longAgo = DateTime.UtcNow - TimeSpan.FromDays(1);

        await Eventually.IsAsync("two votes are written", () =>
            ChangeAsync(row => row.SuspectTimes = [new(own, longAgo), new(SiloAddress.New(IPAddress.Loopback, 1, 1), longAgo)])
        );
        Assert.False(await ChangeAsync(row => row.Status = SiloStatus.Dead));

        var seen = (await Table("n1").ReadAllAsync(Token)).Members.Single(row => row.Item1.SiloName == "n2").Item1;
        Assert.Equal((SiloStatus.Active, 1), (seen.Status, seen.SuspectTimes!.Count));
        await nodes.StopAsync("sick");

        IMembershipTable Table(string silo) => nodes.Services(silo).GetRequiredService<IMembershipTable>();

        async Task<bool> ChangeAsync(Action<MembershipEntry> change)
        {
            var table = await guest.ReadAllAsync(Token);
            var (row, etag) = table.Members.Single(row => row.Item1.SiloName == "n2");
            change(row);
            return await guest.UpdateRowAsync(row, etag, table.Version.Next(), Token);
        }
    }

    /// <summary>A client of an earlier release may name the default gateway.</summary>
    [Fact]
    public void On_loopback_the_first_guest_keeps_the_default_ports_and_one_that_starts_with_it_takes_others()
    {
        using IHost first = Build(),
            second = Build();
        Assert.Equal((EndpointOptions.DEFAULT_SILO_PORT, EndpointOptions.DEFAULT_GATEWAY_PORT), PortsOf(first));
        var (silo, gateway) = PortsOf(second);
        Assert.Equal(
            4,
            new[] { silo, gateway, EndpointOptions.DEFAULT_SILO_PORT, EndpointOptions.DEFAULT_GATEWAY_PORT }.Distinct().Count()
        );
        Assert.Equal(silo, second.Services.GetRequiredService<IOptionsMonitor<EndpointOptions>>().CurrentValue.SiloPort);

        static IHost Build() =>
            NodeSet.Build(builder =>
                builder.UseOrleans(silo => silo.UseWriteOnce(options => (options.Votes, options.Nodes["n1"]) = (false, "127.0.0.1:7100")))
            );

        static (int, int) PortsOf(IHost guest) =>
            guest.Services.GetRequiredService<IOptions<EndpointOptions>>().Value is var ports
                ? (ports.SiloPort, ports.GatewayPort)
                : default;
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_guest_whose_default_port_is_taken_says_so()
    {
        using var other = new TcpListener(IPAddress.Loopback, EndpointOptions.DEFAULT_SILO_PORT);
        other.Server.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.ReuseAddress, true);
        other.Start();

        var refusal = await Assert.ThrowsAsync<OrleansConfigurationException>(() =>
            healthy.Nodes.StartGuestAsync("second", silo =>
                silo.Configure<EndpointOptions>(o => o.SiloPort = EndpointOptions.DEFAULT_SILO_PORT)
            )
        );

        Assert.Contains("Orleans:Endpoints:SiloPort", refusal.Message, StringComparison.Ordinal);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_guest_that_is_too_old_for_the_cluster_is_told_what_to_install()
    {
        await using var nodes = new NodeSet();
        await StartNodesAsync(nodes);
        var later = NodeSet.WithNextFormat.Max;
        var members = nodes.Nodes.Keys.Select(node => nodes.Services(node).GetRequiredService<MembershipHost>()).ToList();
        foreach (var member in members)
            member.Formats = NodeSet.WithNextFormat;
        await members[0].DecideAsync(members[0].Configuration.In(later));
        await Eventually.IsAsync("all nodes work in the later format", () =>
            Task.FromResult(members.TrueForAll(member => member.Configuration.Format == later))
        );
        var refused = await Assert.ThrowsAsync<ClusteringException>(() => nodes.StartGuestAsync("guest"));
        Assert.EndsWith("Install a later version here.", refused.Message, StringComparison.Ordinal);
    }

    /// <summary>What a guest remembers of the old stores would keep the new ones from voting, and its table would be the latest.</summary>
    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task A_guest_ends_when_its_cluster_is_set_up_anew_and_the_new_one_does_not_notice()
    {
        await using var nodes = new NodeSet();
        await StartNodesAsync(nodes);
        var ended = new End();
        await nodes.StartGuestAsync("guest", silo => silo.Services.AddSingleton<IFatalErrorHandler>(ended));
        await DecideAsync(nodes.Services("guest").GetRequiredService<IRegisters>(), "old");
        foreach (var node in nodes.Nodes.Keys)
            await nodes.KillAsync(node);
        nodes.Forget();
        await StartNodesAsync(nodes);
        Assert.Contains("I have been told I am dead", await ended.Reason.Task.WaitAsync(Token), StringComparison.Ordinal);
        await DecideAsync(nodes.Services("n1").GetRequiredService<IRegisters>(), "new");
        await Eventually.IsAsync("all nodes vote, and no other silo is there", async () =>
            (await nodes.Services("n1").GetRequiredService<IClusterInspector>().GetNodesAsync(Token)).All(node => node.Problem is null)
            && (await nodes.Services("n1").GetRequiredService<IMembershipTable>().ReadAllAsync(Token)).Members.Count == 3
        );
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_client_whose_gateways_are_guests_decides()
    {
        var nodes = healthy.Nodes;
        await nodes.StartGuestAsync("guest");
        var gateway = nodes.Services("guest").GetRequiredService<ILocalSiloDetails>().GatewayAddress.Endpoint;
        using var client = NodeSet.Build(builder => builder.UseOrleansClient(client => client.UseStaticClustering(gateway)));
        await client.StartAsync(Token);
        var grains = client.Services.GetRequiredService<IClusterClient>();
        await DecideAsync(new ClientRegisters(grains), "order-18");
        Assert.NotNull((await grains.GetGrain<IWriteOnceGrain>("order-18").ReadAsync()).Proposal);
        await client.StopAsync(Token);
        await nodes.StopAsync("guest");
    }

    private static async Task DecideAsync(IRegisters registers, string key)
    {
        var proposal = Text(key);
        await Eventually.IsAsync($"{key} is decided", async () =>
            (await registers.ProposeAsync(new RegisterKey(key), proposal, Token)).Proposal == proposal
        );
    }

    private static Task StartNodesAsync(NodeSet nodes, Action<ISiloBuilder>? configure = null) =>
        nodes.StartAsync(
            (silo, name) =>
            {
                silo.UseWriteOnce(o => nodes.Fill(o, name));
                configure?.Invoke(silo);
            }
        );

    private sealed class End : IFatalErrorHandler
    {
        public TaskCompletionSource<string> Reason { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public bool IsUnexpected(Exception exception) => true;

        public void OnFatalException(object? sender, string? context, Exception? exception) =>
            Reason.TrySetResult($"{context} {exception}");
    }

    private static Proposal Text(string text) => new(ProposalId.New(), new RegisterValue(Encoding.UTF8.GetBytes(text), "text/plain"));
}
