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
            Description = "Megabytes to read in a second, at most. A larger number slows other callers down.",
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
                "Name a directory instead of a file. The backup is called backup-DATE-TIME. Once it is whole, this many undamaged backups "
                + "stay, the new one among them, and older ones that are called backup- and digits are deleted.",
            HelpName = "COUNT",
            CustomParser = result => Parsers.Count(result, KeptMax),
        };
        var command = new ToolCommand(
            "backup",
            "Write all registers, logs and grain state into a file, while callers go on. Everything that was decided before the command "
                + "began is in it. If you interrupt the command, run it again within 10 minutes: it goes on.",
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
        command.Advice = "Run the same command again: it goes on, or begins anew.";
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

    internal static Argument<string> FileArgument() =>
        new("file") { Description = "The file of the backup; '-' reads the standard input." };

    private static ToolCommand CreateVerify(Runner runner, OperatorProgram program)
    {
        var file = FileArgument();
        var command = new ToolCommand(
            "verify",
            "Check that the file of a backup is whole and undamaged. Exit code 1 if it is not.",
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
