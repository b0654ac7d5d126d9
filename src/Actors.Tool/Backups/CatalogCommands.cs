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
            "Show the moments that a directory can restore, their sizes and the gaps. Exit code 1 if a file is missing or bad.",
            $"{program.Prefix}backup list /backups"
        )
        {
            directory,
            all,
        };
        runner.Handle(command, async (parsed, cancellationToken) =>
            AnswerOf(
                await BackupCatalog.ReadAsync(parsed.GetRequiredValue(directory), cancellationToken),
                parsed.GetValue(all),
                runner.Time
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
        var answer = AnswerOf(catalog, eachMoment: false, runner.Time);
        return answer.ExitCode == ExitCode.Done
            ? answer with
            {
                Print = answer.Print + (terminal => terminal.Output.WriteLine("All files are intact.")),
            }
            : answer;
    }

    private static Answer AnswerOf(BackupCatalog catalog, bool eachMoment, TimeProvider time)
    {
        if (catalog is { Moments: [], Problems: [] })
            throw catalog.NoBackups();
        string[] warnings =
        [
            .. catalog
                .Chains.Where(chain => chain.IsUnfinished)
                .Select(chain => $"The full backup in '{chain.Folder.Path}' is not finished."),
            .. catalog.Chains.SelectMany(chain => chain.Folder.Strangers).Select(path => $"'{path}' is foreign, and is ignored."),
        ];
        var json = new
        {
            Directory = catalog.Path,
            Moments = catalog.Moments.Select(moment => new
            {
                moment.TakenAt,
                File = moment.Path,
                moment.Bytes,
                Full = moment.Number == 0,
                moment.Link?.Reason,
            }),
            Gaps = catalog.Gaps.Select(gap => new { From = gap.From.TakenAt, To = gap.To.TakenAt }),
            catalog.Problems,
            Warnings = warnings,
        };
        return new(catalog.Problems is [] ? ExitCode.Done : ExitCode.Lost, json, terminal =>
        {
            Print(terminal.Output, catalog, eachMoment, time);
            foreach (var line in warnings.Concat(catalog.Problems))
                terminal.Error.WriteLine(line);
        });
    }

    private static void Print(TextWriter output, BackupCatalog catalog, bool eachMoment, TimeProvider time)
    {
        if (catalog.Moments is not [.., var latest])
            return;
        if (eachMoment)
            new Columns("moment", ">size", "file").Write(
                output,
                catalog.Moments.Select(moment => (string[])[Moments.Show(moment.TakenAt, time), Amounts.OfBytes(moment.Bytes), moment.Path])
            );
        else
            new Columns("from", "to", ">moments", ">full", ">increments", "name").Write(
                output,
                catalog.Moments.Where(moment => moment.Number == 0).Select(RowOf)
            );
        foreach (var (from, to) in catalog.Gaps)
            output.WriteLine($"Gap: no moment between {Moments.Show(from.TakenAt)} and {Moments.Show(to.TakenAt)}.");
        var bytes = Amounts.OfBytes(catalog.Moments.Sum(moment => moment.Bytes));
        output.WriteLine($"{Amounts.Of(catalog.Moments.Count, "moment")}, {bytes}. The latest is {Moments.Show(latest.TakenAt, time)}.");

        string[] RowOf(BackupMoment full)
        {
            var chain = catalog.Chains.FirstOrDefault(chain => chain.Moments.FirstOrDefault() == full);
            var last = chain?.Moments[^1] ?? full;
            return
            [
                Moments.Show(full.TakenAt),
                Moments.Show(last.TakenAt),
                $"{last.Number + 1:N0}",
                Amounts.OfBytes(full.Bytes),
                Amounts.OfBytes(last.Size!.Value - full.Bytes),
                Path.GetFileName(chain?.Folder.Path ?? full.Path),
            ];
        }
    }
}
