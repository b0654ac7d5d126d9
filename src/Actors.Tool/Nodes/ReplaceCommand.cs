using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

internal static class ReplaceCommand
{
    public static Command Create(Runner runner, OperatorProgram program) =>
        ChangeCommand.Command(
            runner,
            program,
            "replace",
            "Replace the lost stores of a node, and wait until it has inherited its registers and votes again. The change continues if "
                + "the command is interrupted. Exit code 1 if the cluster refuses.",
            new Argument<string>("node")
            {
                Description =
                    "The node that has lost its disk and runs with an empty data directory. NAME=HOST:PORT if its address has changed.",
            },
            Change,
            $"{program.Prefix}replace n3",
            $"{program.Prefix}replace n3=10.0.0.9:7100 {program.Elsewhere}"
        );

    private static ChangeCommand Change(string node)
    {
        var moved = NodeEndpoint.TryParse(node);
        var name = moved?.Name ?? node;
        return new ChangeCommand(
            name,
            (cluster, othersMayBeDown, token) =>
                cluster.ChangeAsync(NodeOperations.Replace, new(name, moved?.Address, othersMayBeDown), token),
            state => ChangeCommand.UntilVotes(state, name),
            (time, epoch) => $"{name} votes. It was replaced in {time.TotalSeconds:0.0} s; the cluster is in epoch {epoch}."
        );
    }
}
