using System.Net;
using System.Text;
using Actors.ClusterClient.Tls;
using Actors.Protocol.Register;
using Actors.Server.Transport;
using Actors.Tool;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Actors.Server.Tests;

/// <summary>Certificates and their authority change while callers go on, and a stolen certificate is worth nothing from then on.</summary>
[Collection<TlsCluster>]
public sealed class RotationTests(TlsNodes cluster)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task A_stolen_node_certificate_is_revoked_under_load_without_an_error()
    {
        var options = cluster.Certificates.Write(cluster.Certificates.Of(ClusterRole.OrleansClient, "shop"));
        using var client = NodeSet.Build(builder =>
            builder.UseOrleansClient(client =>
                client.UseWriteOnce(o =>
                {
                    foreach (var (node, address) in cluster.Nodes.Nodes)
                        o.Nodes[node] = address;
                    o.Tls = options;
                })
            )
        );
        await client.StartAsync(Token);
        using var enough = new CancellationTokenSource();
        IServiceProvider[] processes = [client.Services, .. cluster.Nodes.Nodes.Keys.Select(cluster.Nodes.Services)];
        Task<int>[] callers = [.. processes.Select((process, i) => CallAsync(process.GetRequiredService<IRegisters>(), i, enough.Token))];

        using var thief = new Caller(cluster.Certificates.Of(ClusterRole.Node, "n2"));
        var port = cluster.PortOf("n1");
        await using var opened = await thief.ConnectAsync(cluster, port);
        Assert.NotNull(opened);
        Assert.Equal(HttpStatusCode.OK, await thief.AskAsync(port + 2, HttpMethod.Get, Wire.Describe));

        var (old, next) = (cluster.Certificates.Authority, TestCertificates.NewAuthority());
        var all = cluster.Options.Values.Append(options).ToList();
        Trust(old, next);
        cluster.Certificates.Authority = next;
        foreach (var (node, files) in cluster.Options)
            TestCertificates.Replace(files, cluster.Certificates.Of(ClusterRole.Node, node));
        TestCertificates.Replace(options, cluster.Certificates.Of(ClusterRole.OrleansClient, "shop"));
        ReadAgain();
        Trust(next);

        // Its connections have ended, and it gets no other.
        Assert.False(await IsOpenAsync(opened));
        Assert.Null(await thief.AskAsync(port + 2, HttpMethod.Get, Wire.Describe));
        Assert.Null(await thief.ConnectAsync(cluster, port));
        Assert.Null(await thief.ConnectAsync(cluster, port + 1));
        // What was decided since then went through connections of the new authority.
        var registers = processes[0].GetRequiredService<IRegisters>();
        for (var i = 0; i < 100; i++)
            Assert.Equal(OutcomeKind.Decided, (await ProposeAsync(registers, $"after/{i}")).Kind);
        await enough.CancelAsync();
        Assert.All(await Task.WhenAll(callers), calls => Assert.True(calls > 0));
        await client.StopAsync(Token);

        void Trust(params CertificateAuthority[] authorities)
        {
            foreach (var files in all)
                TestCertificates.Trust(files, authorities);
            ReadAgain();
        }

        void ReadAgain()
        {
            foreach (var process in processes)
                process.FindCertificates()!.ReadAgain();
        }
    }

    /// <summary>Waits for the end of a connection on which nothing more is sent.</summary>
    private static async Task<bool> IsOpenAsync(Stream connection)
    {
        try
        {
            return await connection.ReadAsync(new byte[1], Token) > 0;
        }
        catch (IOException)
        {
            return false;
        }
    }

    /// <returns>How many calls there were: all of them decided.</returns>
    private static async Task<int> CallAsync(IRegisters registers, int caller, CancellationToken enough)
    {
        var calls = 0;
        while (!enough.IsCancellationRequested)
            Assert.Equal(OutcomeKind.Decided, (await ProposeAsync(registers, $"load/{caller}/{calls++}")).Kind);
        return calls;
    }

    /// <summary>Repeats the call once if no quorum answers: on a busy machine, healthy nodes may be silent for 2 s. An outage lasts
    /// longer.</summary>
    private static async Task<Outcome> ProposeAsync(IRegisters registers, string key)
    {
        var proposal = new Proposal(ProposalId.New(), new RegisterValue(Encoding.UTF8.GetBytes(key), "text/plain"));
        var outcome = await registers.ProposeAsync(new RegisterKey(key), proposal, Token);
        return outcome.Kind == OutcomeKind.NoQuorum ? await registers.ProposeAsync(new RegisterKey(key), proposal, Token) : outcome;
    }
}
