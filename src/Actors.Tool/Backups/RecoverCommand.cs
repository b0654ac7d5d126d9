using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

internal static class RecoverCommand
{
    public static Command Create(Runner runner, OperatorProgram program)
    {
        var file = new Argument<string>("file") { Description = "The backup file to write; '-' is the standard output." };
        var from = new Option<string[]>("--from")
        {
            Description = "The data directory of a surviving node, which must be stopped. Repeat for each such node.",
            HelpName = "DIR",
            Required = true,
        };
        var accepted = new Option<bool>("--accept-data-loss")
        {
            Description = "Accept the loss of data that only lost nodes or damaged blocks held.",
        };
        var command = new ToolCommand(
            "recover",
            "Salvage the surviving stores after the permanent loss of a majority. Writes a backup to restore into a new cluster, and "
                + "reports what may be missing, also in a register of the backup. Reads past damaged blocks, and lists their key ranges. "
                + "Refused if enough undamaged nodes survive.",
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
                    "Recovery loses the data that only lost nodes or damaged blocks held. If you can find a lost disk, start its node "
                        + "instead. If not, repeat the command with --accept-data-loss."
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
            string[] missing = [.. losses.Missing()];
            return Answer.Line(
                ExitCode.Done,
                new
                {
                    Backup = BackupAnswer.Of(path, summary),
                    Losses = losses,
                    Missing = missing,
                },
                $"{losses}\n{path}: {summary}.\nStart a new cluster with the option Restore, and restore the file there: "
                    + program.CommandOf($"restore {ShellText.Quote(path)}")
                    + (missing is [] ? "" : $"\nincomplete: {string.Join(' ', missing)}")
            );
        });
        return command;
    }
}
