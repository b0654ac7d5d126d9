using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

internal static class AddCommand
{
    public static Command Create(Runner runner, OperatorProgram program) =>
        ChangeCommand.Command(
            runner,
            program,
            "add",
            "Add a node, and wait until it has inherited its share of the registers and votes. The change continues if the command is "
                + "interrupted. Exit code 1 if the cluster refuses.",
            new Argument<NodeEndpoint>("node")
            {
                HelpName = "NAME=HOST:PORT",
                Description = "The new node and its base port. Start it first, with an empty data directory and --join.",
                CustomParser = result =>
                {
                    if (NodeEndpoint.TryParse(result.Tokens[0].Value) is { } read)
                        return read;
                    result.AddError($"'{result.Tokens[0].Value}' is not of the form name=host:port, as in n4=10.0.0.4:7100.");
                    return null!;
                },
            },
            node => new ChangeCommand(
                node.Name,
                (cluster, othersMayBeDown, token) =>
                    cluster.ChangeAsync(NodeOperations.Add, new(node.Name, node.Address, othersMayBeDown), token),
                state => ChangeCommand.UntilVotes(state, node.Name),
                (time, epoch) => $"{node.Name} votes. It was added in {time.TotalSeconds:0.0} s; the cluster is in epoch {epoch}."
            ),
            $"{program.Prefix}add n4=10.0.0.4:7100",
            $"{program.Prefix}add n4=127.0.0.1:7130 {program.Elsewhere}"
        );
}
