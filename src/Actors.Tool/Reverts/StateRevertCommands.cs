using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>Take states back to a moment, and take that back.</summary>
internal static class StateRevertCommands
{
    private const int NameMax = 60;

    public static Command Revert(DataAccess access)
    {
        var command = new ToolCommand(
            "revert",
            "Give states their values of an earlier moment while the cluster runs, and clear those created since. It shows its plan, asks, "
                + "and leaves a file for 'state undo'. Exit code 1 if it is refused or declined, or if it leaves a state that may be "
                + "damaged: one written after the plan, or one spared by --until although it may have changed before.",
            "state revert cart --to \"yesterday 14:02\" --backup /backups",
            "state revert cart --to \"1h ago\" --until \"20m ago\" --backup /backups --yes",
            "state revert cart/ada --exact --to \"10m ago\" --backup /backups"
        );
        var selection = StateSelection.OfManyGrains(command);
        command.Arguments[0].Description = "A grain type, such as cart, or an id prefix, such as cart/eu-.";
        var to = Time(access.Runner, "--to", $"The id of a moment, or the last backup at or before this time: {Moments.Examples}.");
        var until = Time(
            access.Runner,
            "--until",
            "Spare the states that have changed since the last backup at or before this time. Those that may have changed before the time "
                + "itself are reported as left."
        );
        var backup = new Option<string>("--backup") { Description = "The directory of backups, or one backup.", HelpName = "DIR" };
        var bringBack = new Option<bool>("--bring-back")
        {
            Description = "Also bring back cleared states, even those of erased customers.",
        };
        var file = new Option<string>("--undo-file")
        {
            Description = "Where to keep the plan and the replaced values. Default: revert-GRAINS-N.undo in the current directory.",
            HelpName = "FILE",
        };
        var resume = new Option<string>("--resume")
        {
            Description = "Finish the interrupted revert with this undo file. It needs no backup.",
            HelpName = "FILE",
        };
        var timeline = BackupChoice.TimelineOption();
        Option[] planning = [to, until, backup, timeline, bringBack, file];
        foreach (var option in planning.Append(resume))
            command.Add(option);
        return RevertDialog.Handle(access, command, async (parsed, numbers) =>
        {
            var query = selection.QueryOf(parsed);
            if (parsed.GetValue(resume) is { } unfinished)
                return query != new StateQuery() || planning.Any(option => parsed.GetResult(option) is { Implicit: false })
                    ? throw new UsageException("--resume takes the grains and times from its file. Leave them out.")
                    : new("the states of the file", unfinished, job => job.ResumeAsync(unfinished));
            if (query.Prefix.Length == 0 || parsed.GetValue(to) is not { } moment || parsed.GetValue(backup) is not { } backups)
                throw new UsageException("Name the grains, the time and the backups, as in: state revert cart --to 14:02 --backup DIR.");
            var (typed, line) = (query.Prefix, parsed.GetValue(timeline));
            query = await numbers.RequireOneAsync(query);
            var revert = new StateRevert
            {
                States = query,
                OneGrain = query.IsExact,
                Backups = backups,
                To = default,
                Moments = (
                    moment with
                    {
                        Timeline = line,
                    },
                    parsed.GetValue(until) is { } end ? end with { Timeline = line } : default(MomentChoice?)
                ),
                BringBack = parsed.GetValue(bringBack),
            };
            var path = parsed.GetValue(file) ?? FileFor(query);
            var grains = query.IsExact ? query.Prefix : $"all grains whose ids begin with '{query.Prefix}'";
            return new(grains, path, job => job.RevertAsync(revert, path)) { Grains = typed };
        });
    }

    public static Command Undo(DataAccess access)
    {
        var file = new Argument<string>("FILE") { Description = "The file that 'state revert' has left." };
        var bringBack = new Option<bool>("--bring-back")
        {
            Description = "Also bring back states that may have been erased since the revert.",
        };
        var command = new ToolCommand(
            "undo",
            "Undo a revert, even an unfinished one. States that have changed since are spared. It shows its plan, asks, and leaves "
                + "FILE.redo, which takes back the undo.",
            "state undo revert-cart-1.undo"
        )
        {
            file,
            bringBack,
        };
        return RevertDialog.Handle(access, command, (parsed, _) =>
        {
            var path = parsed.GetRequiredValue(file);
            return Task.FromResult<RevertCall>(
                new($"the writes of '{path}'", RevertJob.RedoOf(path), job => job.UndoAsync(path), parsed.GetValue(bringBack))
            );
        });
    }

    public static Option<MomentChoice?> Time(Runner runner, string name, string description) =>
        new(name)
        {
            Description = description,
            HelpName = "TIME",
            CustomParser = result => Parsers.Moment(result, runner.Time),
        };

    /// <summary>The last file for these grains if that is unfinished, so that the same command resumes it; else a new one.</summary>
    private static string FileFor(StateQuery query)
    {
        var name = $"revert-{string.Concat(query.Prefix.TrimEnd('/').Take(NameMax).Select(c => char.IsAsciiLetterOrDigit(c) ? c : '_'))}-";
        try
        {
            var last = Directory
                .EnumerateFiles(".", $"{name}*.undo*")
                .Where(path => Path.GetExtension(path) != ".part")
                .Select(path => int.TryParse(Path.GetFileName(path)[name.Length..].Split('.')[0], out var number) ? number : 0)
                .Append(0)
                .Max();
            using var file = File.Exists($"{name}{last}.undo") ? UndoFile.Open($"{name}{last}.undo") : null;
            return file is { IsFinished: false } ? file.Path : $"{name}{last + 1}.undo";
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or BackupException)
        {
            throw new RefusedException($"An earlier revert may be running or unfinished. {exception.Message} --undo-file begins another.");
        }
    }
}
