using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

internal static class AcceptorsCommand
{
    public static Command Create(Runner runner, OperatorProgram program) =>
        ChangeCommand.Command(
            runner,
            program,
            "acceptors",
            "Set the number of acceptors, and wait until the change is settled. With 3, one node may fail; with 5, two. The change "
                + "continues if the command is interrupted. Exit code 1 if the cluster refuses.",
            new Argument<int>("count") { Description = "3 or 5." },
            count => new ChangeCommand(
                Node: null,
                (cluster, othersMayBeDown, token) => cluster.ChangeAsync(NodeOperations.SetAcceptors, new(count, othersMayBeDown), token),
                ChangeCommand.UntilSettled,
                (time, epoch) =>
                    $"Each register has {count} acceptors. That took {time.TotalSeconds:0.0} s; the cluster is in epoch {epoch}."
            ),
            $"{program.Prefix}acceptors 5 {program.Elsewhere}"
        );
}
