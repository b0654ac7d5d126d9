using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Relay;
using Actors.Operations;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Server.Changes;
using Actors.Server.Clustering;
using Actors.Server.Node;
using Actors.Server.Transport;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Actors.Server.Tests;

/// <summary>A new format waits for the Orleans clients that do not read it.</summary>
public sealed class EarlierClientTests
{
    private const int Any = int.MaxValue;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("", null, Any)]
    [InlineData("", 0, 0)]
    [InlineData("", 11, 11)]
    [InlineData("held", null, 0)]
    [InlineData("held paused", null, 0)]
    [InlineData("despite", 0, Any)]
    [InlineData("despite started", null, Any)]
    [InlineData("started", null, 0)]
    [InlineData("started new", null, Any)]
    [InlineData("started new", 0, 0)]
    [InlineData("started paused", 0, Any)]
    public void A_format_needs_the_operator_the_clients_and_time_for_them_to_come_back(string facts, int? client, int allowed)
    {
        var report = new ClientReport(client is { } format ? [new("a", format, ClientSign.Lookup)] : [], IsComplete: !Has("started"));
        NodeDescription[] nodes = [Node(null), Node(new([], IsComplete: true)), Node(report)];
        Assert.Equal(allowed, AutomaticChanges.Allowed(new(Has("held"), Has("despite")), nodes, Has("new")));

        bool Has(string fact) => facts.Split(' ').Contains(fact);

        NodeDescription Node(ClientReport? clients) =>
            new("n", ClusterIdentity.New("c", ["n1", "n2", "n3"]), default, 1, null, true, false, false, false, 1, null, null, null)
            {
                IsPaused = Has("paused"),
                Details = new(null, null, null, null, null, Clients: clients),
            };
    }

    [Theory]
    [InlineData("Lookup Direct Gateway", false, "Direct Lookup")]
    [InlineData("Lookup Direct Gateway", true, "Lookup")]
    [InlineData("Gateway Gateway", false, "Gateway")]
    [InlineData("Direct Gateway", true, "")]
    public void A_vague_sign_is_named_only_if_nothing_else_explains_it(string signs, bool hasEarlierGuests, string named)
    {
        var reports = signs.Split(' ').Select(sign => new ClientReport([new(sign, 0, Enum.Parse<ClientSign>(sign))], IsComplete: true));
        Assert.Equal(named, string.Join(' ', ClientReport.NamesOf([null, .. reports], hasEarlierGuests)));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_client_is_named_on_each_of_its_paths_and_the_format_begins_when_the_last_earlier_one_is_gone()
    {
        await using var nodes = new NodeSet();
        await nodes.StartBeforeNextFormatAsync(node =>
            NodeSet.Build(builder => builder.UseOrleans(silo => silo.UseWriteOnce(options => nodes.Fill(options, node))))
        );
        var (n1, cluster) = (
            nodes.Services("n1").GetRequiredService<MembershipHost>(),
            nodes.Services("n2").GetRequiredService<IClusterOperator>()
        );
        var (address, endpoint) = (n1.Addresses["n1"], nodes.Services("n1").GetRequiredService<AcceptorEndpoint>());
        await Eventually.IsAsync("n1 votes", () => nodes.Services("n1").GetRequiredService<RegisterHost>().Node.VotesAsync("n1"));
        var handshake = await endpoint.HandshakeAsync();
        var read = new AcceptorRequest($"client:{Guid.NewGuid():N}", default, [], [new RegisterMessage(new RegisterKey("a"), new Read())]);
        var batch = BatchCodec.Encode(read with { Epoch = handshake.Epoch }, handshake.ToLayout());
        var later = read with { Epoch = handshake.Epoch, From = $"{read.From}:{NodeSet.WithNextFormat.Max}" };
        n1.Clients.SilenceMax = TimeSpan.FromDays(1);
        await endpoint.ProcessAsync(handshake.Fingerprint, "n1", BatchCodec.Encode(later, handshake.ToLayout()));
        await NamesAsync();

        await endpoint.ProcessAsync(handshake.Fingerprint, "n1", batch);
        await NamesAsync("via n1");
        await ForgetAsync();
        n1.Clients.SilenceMax = TimeSpan.FromDays(1);
        await endpoint.RelayAsync(handshake.Fingerprint, new RelayRequest(Guid.NewGuid(), 0, [], []));
        await NamesAsync("via n1");
        await ForgetAsync();
        using (var direct = await DirectConnection.OpenAsync(address, new("n1", handshake.Fingerprint), null, TimeProvider.System, Token))
        {
            Assert.NotNull(await direct.ProcessAsync(batch, Token));
            await NamesAsync("127.0.0.1");
        }
        await ForgetAsync();

        Task upgraded;
        using (var lookups = new NodeClient(TimeSpan.FromMinutes(1)))
        {
            await lookups.GetAsync(address, null, $"{Wire.FindGateways}?cluster=default", WireJson.Default.StringArray, Token);
            upgraded = nodes.UpgradeAsync();
            await StatusAsync("only the client is missing", status => status.FormatWaitsFor is ["client 127.0.0.1"]);
            await n1.TakesNoStepAsync();
            Assert.Null(await cluster.HoldFormatAsync(Token));
        }
        await StatusAsync("only the hold is left", status => status is { FormatHeld: true, FormatWaitsFor: [], CanGoBack: true });
        await n1.TakesNoStepAsync();
        Assert.Null(await cluster.BeginFormatAsync(cancellationToken: Token));

        await upgraded;

        Task StatusAsync(string what, Predicate<ClusterStatus> holds) =>
            Eventually.IsAsync(what, async () => holds(await cluster.GetStatusAsync(Token)));

        Task NamesAsync(params string[] names) =>
            StatusAsync($"the clients are '{string.Join(' ', names)}'", status =>
                status.EarlierGuests is [] && status.EarlierClients.SequenceEqual(names)
            );

        Task ForgetAsync()
        {
            n1.Clients.SilenceMax = TimeSpan.Zero;
            return NamesAsync();
        }
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_cluster_that_never_ran_an_earlier_release_does_not_speak_of_a_way_back()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync((silo, node) => silo.UseWriteOnce(options => nodes.Fill(options, node)));
        var status = await nodes.Services("n2").GetRequiredService<IClusterOperator>().GetStatusAsync(Token);
        Assert.Equal(("", null), (status.WayBack, status.Next));
    }
}
