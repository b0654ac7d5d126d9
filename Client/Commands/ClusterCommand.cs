using System.CommandLine;
using System.Globalization;
using Actors.Client.Cluster;
using Actors.Operations;
using Spectre.Console;

namespace Actors.Client.Commands;

internal static class ClusterCommand
{
    public static Command Create(ClientRunner runner)
    {
        // Without a login, a node answers operators only on its own machine.
        var http = new Option<Uri>("--http")
        {
            Description = "The HTTP address of a node: one on this machine, or one with a login.",
            HelpName = "URL",
            DefaultValueFactory = _ => new Uri("http://127.0.0.1:5080"),
            CustomParser = result => ClientParsers.Addresses(result)?[0],
        };
        var program = new OperatorProgram("client", "cluster ", "--http http://127.0.0.1:5081", [http], parsed => new OneNodeAccess(
            new OperatorClient(runner.HttpTo(parsed, parsed.GetRequiredValue(http)))
        ));
        var command = new ToolCommand(
            "cluster",
            "Show the nodes, and which of them answer. Exit code 3 if no majority answers.",
            "cluster",
            "cluster --cluster n1=10.0.0.1:7100,n2=10.0.0.2:7100,n3=10.0.0.3:7100 --json"
        )
        {
            ToolApp.OperatorCommands(runner, program),
        };
        runner.Handle(command, async (parsed, cancellationToken) =>
        {
            await using var connection = await runner.ConnectAsync(parsed, runner.NodesOf(parsed), cancellationToken);
            return Of(await connection.Inspector.GetNodesAsync(cancellationToken));
        });
        return command;
    }

    private static Answer Of(IReadOnlyList<NodeView> nodes)
    {
        var voting = nodes.Count(node => node is { Answers: true, Problem: null });
        return new Answer(voting > nodes.Count / 2 ? ExitCode.Done : ExitCode.Unknown, new { Nodes = nodes }, terminal =>
            terminal.Console.Write(Table(nodes))
        );
    }

    private static Table Table(IReadOnlyList<NodeView> nodes)
    {
        var table = Tables.Create("node", "answers", "incarnation", "store", "problem");
        foreach (var node in nodes)
        {
            var incarnation = node.Incarnation?.ToString(CultureInfo.InvariantCulture) ?? "";
            Tables.Row(table, node.Node, node.Answers ? "yes" : "no", incarnation, node.StoreId?.ToString() ?? "", node.Problem ?? "");
        }
        return table;
    }
}
