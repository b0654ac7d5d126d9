using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using Actors.Operations;

namespace Actors.Tool;

internal static class BackupCommand
{
    private const int KeptMax = 100_000,
        KeptDaysMax = 36_500;

    public static Command Create(Runner runner, OperatorProgram program)
    {
        var file = new Argument<string>("file")
        {
            Description = "The new file, which only you can read; '-' is the standard output. With --follow or --keep, a directory.",
        };
        var rate = new Option<double>("--rate")
        {
            Description = "Rate limit of full backups in megabytes per second, or 'none'. A higher rate slows down other callers.",
            HelpName = "MB",
            DefaultValueFactory = _ => BackupJob.GentleRate / 1e6,
            CustomParser = ParseRate,
        };
        var follow = new Option<bool>("--follow")
        {
            Description = "Back up continuously until stopped: a full backup, then increments. A later run continues where this one ends.",
        };
        var every = new Option<TimeSpan?>("--every")
        {
            Description = "With --follow, the time between two increments, from 5s. Default: 1m.",
            HelpName = "TIME",
            CustomParser = result => Parsers.Duration(result),
        };
        var keep = new Option<(int? Count, TimeSpan? Time)>("--keep")
        {
            Description =
                "With --follow, how far back moments stay restorable, as in 7d; by default nothing is deleted. Otherwise write "
                + "backup-DATE-TIME into the directory. Once it is verified, keep this many intact backups, including the new one, and "
                + "delete older files named backup- and digits.",
            HelpName = "TIME|COUNT",
            CustomParser = result =>
                result.Tokens[0].Value.Any(char.IsLetter)
                    ? (null, Parsers.Duration(result, KeptDaysMax))
                    : (Parsers.Count(result, KeptMax), null),
        };
        var command = new ToolCommand(
            "backup",
            "Back up all registers, logs and grain state, online. The file has everything that was decided before the command began. "
                + "An interrupted backup resumes if you rerun the command within 10 minutes.",
            $"{program.Prefix}backup /backups --follow --keep 7d",
            $"{program.Prefix}backup list /backups",
            $"{program.Prefix}backup /backups/monday",
            $"{program.Prefix}backup /backups --keep 7",
            $"{program.Prefix}backup - | gzip > monday.gz",
            $"{program.Prefix}backup verify /backups/monday"
        )
        {
            file,
            follow,
            every,
            keep,
            rate,
            CatalogCommands.CreateList(runner, program),
            CatalogCommands.CreateVerify(runner, program),
            BackupDeleteCommand.Create(runner, program),
        };
        foreach (var option in program.Options)
            command.Add(option);
        command.Advice = "Rerun the command: the backup resumes or restarts.";
        runner.Handle(command, async (parsed, cancellationToken) =>
        {
            var (path, kept, interval) = (parsed.GetRequiredValue(file), parsed.GetValue(keep), parsed.GetValue(every));
            long? bytesPerSecond = parsed.GetValue(rate) is > 0 and var megabytes ? Math.Max(1, (long)(megabytes * 1e6)) : null;
            if (parsed.GetValue(follow))
            {
                var options = new ContinuousBackupOptions { Keep = kept.Time, BytesPerSecond = bytesPerSecond };
                if (parsed.GetResult(keep)?.Tokens is [{ Value: var span }] && Moments.IsAmbiguous(span))
                    options = options with
                    {
                        Keep = null,
                        KeepProblem =
                            $"No backup is deleted, because --keep {span} is ambiguous: M can mean minutes or months. "
                            + "Write days or minutes, as in 30d or 30min.",
                    };
                return kept.Count is { } number
                    ? throw new UsageException($"With --follow, --keep is a time: write {number}d for days, or {number}h for hours.")
                    : await new Following(runner, parsed).RunAsync(
                        program,
                        path,
                        options with
                        {
                            Every = interval ?? options.Every,
                        },
                        cancellationToken
                    );
            }
            if ((interval ?? kept.Time) is not null)
                throw new UsageException("--every, and --keep with a time, need --follow. Without it, --keep is a number of backups.");
            if (kept.Count is not { } count)
                return await WriteAsync(BackupAnswer.Target(runner.Terminal, path));
            var (answer, pruned) = await new BackupDirectory(path).AddAsync(runner.Time.GetUtcNow(), count, WriteAsync, cancellationToken);
            return BackupAnswer.With(answer, pruned);

            async Task<Answer> WriteAsync(string target)
            {
                var output = target == FileArguments.Standard ? runner.Terminal.TakeOutput() : null;
                using var cluster = program.Open(parsed);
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
        new("file") { Description = "The backup file, or a directory of backups; '-' reads the standard input." };

    /// <summary>0 stands for no limit.</summary>
    private static double ParseRate(ArgumentResult result)
    {
        var text = result.Tokens[0].Value;
        if (double.TryParse(text, CultureInfo.InvariantCulture, out var rate) && rate is > 0 and <= 10_000)
            return rate;
        if (text.ToLowerInvariant() is not ("none" or "unlimited"))
            result.AddError("--rate is a number of megabytes per second above 0 and up to 10000, or 'none'.");
        return 0;
    }
}
