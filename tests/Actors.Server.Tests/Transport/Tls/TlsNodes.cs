using System.Collections.Concurrent;
using System.Net;
using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Tls;
using Microsoft.AspNetCore.Connections;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;

namespace Actors.Server.Tests;

/// <summary>Three nodes with certificates.</summary>
public sealed class TlsNodes : IAsyncLifetime
{
    /// <summary>What a port says to a knocking caller that it lets in.</summary>
    public const byte Welcome = (byte)'!';

    /// <summary>Callers that want no more than to be let in, by their own port.</summary>
    private readonly ConcurrentDictionary<int, bool> _knocking = [];

    internal NodeSet Nodes { get; } = new();

    internal TestCertificates Certificates { get; } = new();

    internal Dictionary<string, ClusterTlsOptions> Options { get; } = [];

    public async ValueTask InitializeAsync()
    {
        foreach (var node in Nodes.Nodes.Keys)
            Options[node] = Certificates.Write(Certificates.Of(ClusterRole.Node, node));
        await Nodes.StartAsync(
            (silo, name) =>
            {
                silo.UseWriteOnce(o =>
                {
                    Nodes.Fill(o, name);
                    o.Tls = Options[name];
                });
                silo.Services.Configure<SiloConnectionOptions>(options =>
                {
                    options.ConfigureSiloInboundConnection(port => port.Use(Answer));
                    options.ConfigureGatewayInboundConnection(port => port.Use(Answer));
                });
            }
        );
    }

    /// <summary>The port for silos; the gateway is the one above it, and the cluster transport the next.</summary>
    public int PortOf(string node) => NodeAddress.Parse(Nodes.Nodes[node]).Port;

    /// <summary>The next connection from that port knocks.</summary>
    public void Expect(EndPoint caller) => _knocking[((IPEndPoint)caller).Port] = true;

    public async ValueTask DisposeAsync()
    {
        await Nodes.DisposeAsync();
        Certificates.Dispose();
    }

    private ConnectionDelegate Answer(ConnectionDelegate next) =>
        async connection =>
        {
            if (_knocking.TryRemove(((IPEndPoint)connection.RemoteEndPoint!).Port, out _))
            {
                await connection.Transport.Output.WriteAsync(new[] { Welcome });
                // Until the caller has read it and is gone.
                await connection.Transport.Input.ReadAsync();
            }
            else
                await next(connection);
        };
}
