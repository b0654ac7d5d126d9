using System.Net;
using Actors.ClusterClient.Direct;
using Actors.Operations;
using Actors.Server.Node;
using Actors.Server.Transport;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Tests;

/// <summary>More guests and clients come than a node's cluster transport takes.</summary>
public sealed class FullPortTests
{
    private const int ConnectionsMax = 24;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Direct_connections_yield_to_clients_and_both_leave_room_for_nodes_and_operators()
    {
        await using var nodes = new NodeSet(1);
        await nodes.StartAsync(
            (silo, node) =>
                silo.UseWriteOnce(options =>
                {
                    nodes.Fill(options, node);
                    (options.Acceptors, options.ConnectionsMax) = (1, ConnectionsMax);
                })
        );
        var host = nodes.Services("n1").GetRequiredService<MembershipHost>();
        var (address, open) = (host.Addresses["n1"], new List<IDisposable>());
        var gateways = $"{Wire.FindGateways}?cluster={host.Identity.ClusterId}";
        try
        {
            while (await Record.ExceptionAsync(() => OpenAsync(new("n1", "client"))) is null) { }
            var direct = open.Cast<DirectConnection>().ToList();
            Exception? refusal;
            while ((refusal = await Record.ExceptionAsync(() => AskAsync(gateways))) is null) { }

            await AskAsync(Wire.Describe);
            await OpenAsync(new("n1", host.Identity.Fingerprint, From: "n2"));
            using var way = NodeClient.NewHandler(Hang.OfWait, null, byName: false);
            using var tool = OperatorClient.At($"{address}", way, false, "ada");
            await tool.CallAsync(NodeOperations.Status, new(), Token);
            Assert.Equal(HttpStatusCode.ServiceUnavailable, Assert.IsType<HttpRequestException>(refusal).StatusCode);
            Assert.Contains("ConnectionsMax", refusal.Message, StringComparison.Ordinal);
            await Eventually.IsAsync(() => direct.TrueForAll(connection => connection.HasEnded));

            // The operator holds a place too.
            open.OfType<NodeClient>().Take(2).ToList().ForEach(client => client.Dispose());
            await Eventually.IsAsync("there is room again", async () => await Record.ExceptionAsync(() => AskAsync(gateways)) is null);
        }
        finally
        {
            open.ForEach(connection => connection.Dispose());
        }

        async Task OpenAsync(Greeting greeting) =>
            open.Add(await DirectConnection.OpenAsync(address, greeting, null, TimeProvider.System, Token));

        async Task AskAsync(string path)
        {
            var client = new NodeClient(Hang.OfWait);
            open.Add(client);
            if (path == Wire.Describe)
                await client.GetAsync(address, "n1", path, WireJson.Default.NodeDescription, Token);
            else
                await client.GetAsync(address, null, path, WireJson.Default.StringArray, Token);
        }
    }
}
