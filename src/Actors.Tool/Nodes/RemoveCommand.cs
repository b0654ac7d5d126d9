using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

internal static class RemoveCommand
{
    public static Command Create(Runner runner, OperatorProgram program) =>
        ChangeCommand.Command(
            runner,
            program,
            "remove",
            "Remove a node, and wait until the other nodes have inherited its registers. Then you can stop the node. The change "
                + "continues if the command is interrupted. Exit code 1 if the cluster refuses.",
            new Argument<string>("node") { Description = "The node to remove. It may be down." },
            node => new ChangeCommand(
                node,
                (cluster, othersMayBeDown, token) => cluster.ChangeAsync(NodeOperations.Remove, new(node, othersMayBeDown), token),
                ChangeCommand.UntilSettled,
                (time, epoch) =>
                    $"{node} is removed. Inheritance took {time.TotalSeconds:0.0} s; the cluster is in epoch {epoch}. "
                    + $"If {node} still runs, stop it now. Its data directory may be deleted."
            ),
            $"{program.Prefix}remove n1 {program.Elsewhere}"
        );
}
