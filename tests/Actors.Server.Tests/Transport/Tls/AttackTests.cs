using System.Net;
using Actors.ClusterClient;
using Actors.ClusterClient.Orleans10;
using Actors.ClusterClient.Tls;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Server.Tests;

/// <summary>What a gateway does for a hostile Orleans client: forge decisions, trim logs, and command silos. So it lets no stolen key of a
/// client in.</summary>
[Collection<TlsCluster>]
public sealed class AttackTests(TlsNodes cluster)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(ClusterRole.Client, false)]
    [InlineData(ClusterRole.OrleansClient, true)]
    public async Task Attacks_through_a_gateway_need_the_role_that_is_trusted_like_a_node(ClusterRole role, bool succeed)
    {
        using var certificates = new ClusterCertificates(
            cluster.Certificates.Write(cluster.Certificates.Of(role, "thief")),
            "default",
            NullLogger<ClusterCertificates>.Instance,
            TimeProvider.System
        );
        using var enough = CancellationTokenSource.CreateLinkedTokenSource(Token);
        // Not UseWriteOnce, which refuses the certificate before it connects.
        using var client = NodeSet.Build(builder =>
            builder.UseOrleansClient(client =>
                client
                    .UseStaticClustering(new IPEndPoint(IPAddress.Loopback, cluster.PortOf("n1") + 1))
                    .UseTlsToGateways(_ => certificates, "The thief")
            )
        );
        var attack = AttackAsync();
        if (succeed)
        {
            await attack;
            return;
        }
        // The client tries again and again.
        var gateway = cluster.Nodes.Services("n1").FindCertificates()!;
        await Eventually.IsAsync("the gateway refuses it", () =>
            Task.FromResult(gateway.LastRefusal?.Contains("client 'thief'", StringComparison.Ordinal) == true)
        );
        Assert.False(attack.IsCompletedSuccessfully);
        await enough.CancelAsync();
        await Assert.ThrowsAnyAsync<Exception>(() => attack);

        async Task AttackAsync()
        {
            await client.StartAsync(enough.Token).WaitAsync(enough.Token);
            var grains = client.Services.GetRequiredService<IGrainFactory>();
            var node = grains.GetGrain<IClientEndpointGrain>(0);
            var greeting = await node.HandshakeAsync();
            var layout = new ClusterLayout(greeting.Nodes, greeting.Acceptors, greeting.Epoch, greeting.Format, greeting.Remaining);
            var forged = new Learn(new Proposal(ProposalId.New(), new RegisterValue("forged"u8.ToArray(), "")));
            var batch = new AcceptorRequest(ClientName.New(), default, [], [new RegisterMessage(new RegisterKey("forged"), forged)])
            {
                Epoch = greeting.Epoch,
            };
            Assert.NotNull((await node.ProcessAsync(greeting.Fingerprint, greeting.Node, BatchCodec.Encode(batch, layout))).Batch);
            await node.TrimAsync("forged", 1);
            Assert.NotEmpty(await grains.GetGrain<IManagementGrain>(0).GetHosts());
        }
    }
}
