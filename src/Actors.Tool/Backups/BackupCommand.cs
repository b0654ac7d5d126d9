using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

internal static class BackupCommand
{
    private const double MegabytesPerSecond = 8;
    private const int KeptMax = 100_000;

    public static Command Create(Runner runner, OperatorProgram program)
    {
        var file = new Argument<string>("file") { Description = "The new file, which only you can read; '-' is the standard output." };
        var rate = new Option<double>("--rate")
        {
            Description = "Rate limit in megabytes per second. A higher rate slows down other callers.",
            HelpName = "MB",
            DefaultValueFactory = _ => MegabytesPerSecond,
        };
        rate.Validators.Add(result =>
        {
            if (result.GetValueOrDefault<double>() is not (> 0 and <= 10_000))
                result.AddError("--rate is more than 0 and at most 10000.");
        });
        var keep = new Option<int?>("--keep")
        {
            Description =
                "Write backup-DATE-TIME into a directory, given instead of a file. Once it is verified, keep this many intact backups, "
                + "including the new one, and delete older files named backup- and digits.",
            HelpName = "COUNT",
            CustomParser = result => Parsers.Count(result, KeptMax),
        };
        var command = new ToolCommand(
            "backup",
            "Back up all registers, logs and grain state, online. The file has everything that was decided before the command began. "
                + "An interrupted backup resumes if you rerun the command within 10 minutes.",
            $"{program.Prefix}backup /backups/monday",
            $"{program.Prefix}backup /backups --keep 7",
            $"{program.Prefix}backup - | gzip > monday.gz",
            $"{program.Prefix}backup verify /backups/monday"
        )
        {
            file,
            rate,
            keep,
            CreateVerify(runner, program),
        };
        foreach (var option in program.Options)
            command.Add(option);
        command.Advice = "Rerun the command: the backup resumes or restarts.";
        runner.Handle(command, async (parsed, cancellationToken) =>
        {
            var path = parsed.GetRequiredValue(file);
            if (parsed.GetValue(keep) is not { } count)
                return await WriteAsync(BackupAnswer.Target(runner.Terminal, path));
            var (answer, pruned) = await new BackupDirectory(path).AddAsync(runner.Time.GetUtcNow(), count, WriteAsync, cancellationToken);
            return BackupAnswer.With(answer, pruned);

            async Task<Answer> WriteAsync(string target)
            {
                var output = target == FileArguments.Standard ? runner.Terminal.TakeOutput() : null;
                using var cluster = program.Open(parsed);
                var bytesPerSecond = (long)(parsed.GetValue(rate) * 1e6);
                return await BackupAnswer.ShowAsync(runner, parsed, target, "The backup begins.", progress =>
                {
                    var job = new BackupJob(new BackupRoute(cluster), progress, runner.Time) { BytesPerSecond = bytesPerSecond };
                    return output is null
                        ? job.WriteFileAsync(FileArguments.New(target), cancellationToken)
                        : job.WriteAsync(output, cancellationToken);
                });
            }
        });
        return command;
    }

    internal static Argument<string> FileArgument() => new("file") { Description = "The backup file; '-' reads the standard input." };

    private static ToolCommand CreateVerify(Runner runner, OperatorProgram program)
    {
        var file = FileArgument();
        var command = new ToolCommand(
            "verify",
            "Verify that a backup file is complete and intact. Exit code 1 if it is not.",
            $"{program.Prefix}backup verify /backups/monday"
        )
        {
            file,
        };
        runner.Handle(command, async (parsed, cancellationToken) =>
        {
            var path = parsed.GetRequiredValue(file);
            await using var backup = BackupAnswer.Open(runner.Terminal, path);
            return await BackupAnswer.ShowAsync(runner, parsed, path, "The file is being checked.", progress =>
                BackupFiles.VerifyAsync(backup, progress, cancellationToken)
            );
        });
        return command;
    }
}
