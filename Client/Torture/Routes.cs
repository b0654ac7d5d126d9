using System.CommandLine;
using Actors.Client.Commands;
using Actors.Operations;
using Actors.Torture.Registers;

namespace Actors.Client.Torture;

/// <summary>The ways into the cluster: one through each node that runs, and one through any node that answers.</summary>
internal sealed class Routes : IAsyncDisposable
{
    private readonly List<IAsyncDisposable> _connections = [];
    private readonly List<Route> _all = [];

    public IReadOnlyList<Route> All => _all;

    /// <summary>Connects as Orleans clients, or over HTTP if there are addresses.</summary>
    /// <exception cref="UnreachableException">No node is there.</exception>
    /// <exception cref="UsageException">There are not as many addresses as nodes.</exception>
    public static async Task<Routes> ConnectAsync(
        ClientRunner runner,
        ParseResult parsed,
        Uri[] addresses,
        CancellationToken cancellationToken
    )
    {
        var routes = new Routes();
        try
        {
            if (addresses.Length == 0)
                await routes.AddOrleansAsync(runner, parsed, cancellationToken);
            else
                routes.AddHttp(runner, parsed, addresses);
            return routes;
        }
        catch
        {
            await routes.DisposeAsync();
            throw;
        }
    }

    /// <exception cref="UsageException">A node to be killed was left out, so the run could not tell when it is back.</exception>
    public void Require(Victims victims)
    {
        foreach (var victim in victims.All)
            if (_all.All(route => route.Name != victim.Node))
                throw new UsageException($"Node {victim.Node} is to be killed, but it does not even answer now.");
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var connection in _connections)
            await connection.DisposeAsync();
    }

    private async Task AddOrleansAsync(ClientRunner runner, ParseResult parsed, CancellationToken cancellationToken)
    {
        var nodes = await NodeConnections.ConnectAsync(runner, parsed, cancellationToken);
        _connections.Add(nodes);
        foreach (var (name, registers) in nodes.ByName)
            _all.Add(new Route(name, registers, tellsRounds: true));
        var any = await runner.ConnectAsync(parsed, runner.NodesOf(parsed), cancellationToken);
        _connections.Add(any);
        _all.Add(new Route(Route.AnyNode, any.Registers, tellsRounds: true));
    }

    private void AddHttp(ClientRunner runner, ParseResult parsed, Uri[] addresses)
    {
        var nodes = runner.NodesOf(parsed);
        if (addresses.Length != nodes.Count)
            throw new UsageException(
                $"--http has {addresses.Length} addresses, --cluster {nodes.Count} nodes: write one address for each node, in their order."
            );
        var http = runner.HttpTo(parsed, addresses);
        _connections.Add(http);
        foreach (var (node, registers) in nodes.Zip(http.Nodes))
            _all.Add(new Route(node.Name, registers, tellsRounds: false));
        _all.Add(new Route(Route.AnyNode, http.Registers, tellsRounds: false));
    }
}
