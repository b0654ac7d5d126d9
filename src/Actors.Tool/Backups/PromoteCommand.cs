using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

internal static class PromoteCommand
{
    public static Command Create(Runner runner, OperatorProgram program)
    {
        var command = new ToolCommand(
            "promote",
            "End a restore drill permanently: its background work starts, including its feeds. Stop production first.",
            $"promote {program.Elsewhere}"
        )
        {
            Advice = "Rerun the command.",
        };
        runner.Handle(command, async (parsed, cancellationToken) =>
        {
            using var cluster = program.Open(parsed);
            var wasDrill = await cluster.CallAsync(BackupOperations.Promote, new(), cancellationToken);
            return Answer.Line(
                ExitCode.Done,
                new { Promoted = wasDrill },
                wasDrill ? "promoted: The background work starts within seconds." : "unchanged: The cluster is not a restore drill."
            );
        });
        return command;
    }
}
