using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>The commands that look at backups without a cluster.</summary>
internal static class CatalogCommands
{
    public static ToolCommand CreateList(Runner runner, OperatorProgram program)
    {
        var directory = new Argument<string>("directory") { Description = "The directory of the backups." };
        var all = new Option<bool>("--all") { Description = "Show a row for each moment, instead of one for each chain." };
        var command = new ToolCommand(
            "list",
            "Show the moments that a directory can restore, with their timelines, sizes and gaps. "
                + "Exit code 1 if a file is missing or bad.",
            $"{program.Prefix}backup list /backups"
        )
        {
            directory,
            all,
        };
        runner.Handle(command, async (parsed, cancellationToken) =>
            await CatalogListing.AnswerAsync(
                await BackupCatalog.ReadAsync(parsed.GetRequiredValue(directory), cancellationToken),
                parsed.GetValue(all),
                runner.Time,
                cancellationToken
            )
        );
        return command;
    }

    public static ToolCommand CreateVerify(Runner runner, OperatorProgram program)
    {
        var file = BackupCommand.FileArgument();
        var command = new ToolCommand(
            "verify",
            "Verify that a backup file, or each one in a directory, is complete and intact. Exit code 1 if it is not.",
            $"{program.Prefix}backup verify /backups",
            $"{program.Prefix}backup verify /backups/monday"
        )
        {
            file,
        };
        runner.Handle(command, async (parsed, cancellationToken) =>
        {
            var path = parsed.GetRequiredValue(file);
            if (path != FileArguments.Standard && Directory.Exists(path))
                return await VerifyDirectoryAsync(runner, parsed, path, cancellationToken);
            await using var backup = BackupAnswer.Open(runner.Terminal, path);
            return await BackupAnswer.ShowAsync(runner, parsed, path, "The file is being checked.", progress =>
                BackupFiles.VerifyAsync(backup, progress, cancellationToken)
            );
        });
        return command;
    }

    private static async Task<Answer> VerifyDirectoryAsync(Runner runner, ParseResult parsed, string path, CancellationToken token)
    {
        BackupCatalog catalog = null!;
        await ProgressLine.ShowAsync(runner.Terminal.ErrorConsole, !runner.AsJson(parsed), "The files are being checked.", async tell =>
            catalog = await BackupCatalog.ReadAsync(path, token, file =>
                BackupFiles.VerifyAsync(file, new Told<BackupProgress>(line => tell($"{file}: {line}")), token)
            )
        );
        if (catalog is { Chains: [], Moments: [], Problems: [] })
            throw new UsageException($"'{path}' is a directory without backups.");
        var answer = await CatalogListing.AnswerAsync(catalog, eachMoment: false, runner.Time, token);
        return answer.ExitCode == ExitCode.Done
            ? answer with
            {
                Print = answer.Print + (terminal => terminal.Output.WriteLine("All files are intact.")),
            }
            : answer;
    }
}
