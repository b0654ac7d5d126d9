using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

internal static class RecoverCommand
{
    public static Command Create(Runner runner, OperatorProgram program)
    {
        var file = new Argument<string>("file")
        {
            Description = "The file to write: a backup of what is left; '-' is the standard output.",
        };
        var from = new Option<string[]>("--from")
        {
            Description = "The data directory of a node that is left. Once for each of them. The nodes must not run.",
            HelpName = "DIR",
            Required = true,
        };
        var accepted = new Option<bool>("--accept-data-loss") { Description = "Confirm that what only the lost nodes had is gone." };
        var command = new ToolCommand(
            "recover",
            "Save what is left if a majority of the nodes is lost for good. The file is a backup: restore it into a new cluster. "
                + "The command says what may be missing, and the file keeps that in a register. If enough nodes are left, it refuses.",
            $"{program.Prefix}recover /backups/rest --from /data/n1 --accept-data-loss"
        )
        {
            file,
            from,
            accepted,
        };
        command.Advice = "Run the same command again.";
        runner.Handle(command, async (parsed, cancellationToken) =>
        {
            if (!parsed.GetValue(accepted))
                throw new UsageException(
                    "What only the lost nodes had is lost. If one of their disks can still be found, start its node with it instead. "
                        + "If not, repeat the command with --accept-data-loss."
                );
            var path = BackupAnswer.Target(runner.Terminal, parsed.GetRequiredValue(file));
            Recovery? done = null;
            await ProgressLine.ShowAsync(runner.Terminal.ErrorConsole, !runner.AsJson(parsed), "The stores are being read.", async tell =>
                done = await FileArguments.WriteAsync(runner.Terminal, path, backup =>
                    new RecoverJob(parsed.GetRequiredValue(from), new Told<BackupProgress>(tell), runner.Time).WriteAsync(
                        backup,
                        cancellationToken
                    )
                )
            );
            var (summary, losses) = done!;
            return Answer.Line(
                ExitCode.Done,
                new { Backup = BackupAnswer.Of(path, summary), Losses = losses },
                $"{losses}\n{path}: {summary}.\nStart a new cluster, and restore it there: {program.CommandOf($"restore {path}")}"
            );
        });
        return command;
    }
}
