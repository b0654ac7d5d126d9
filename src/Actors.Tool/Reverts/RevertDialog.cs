using System.CommandLine;
using System.Text.Json;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>What a command has asked for.</summary>
/// <param name="Subject">The states, for people.</param>
/// <param name="File">The undo file that it leaves.</param>
/// <param name="Run">Does it.</param>
internal sealed record RevertCall(string Subject, string File, Func<RevertJob, Task<RevertSummary>> Run, bool UndoErasures = false)
{
    /// <summary>The grains as they were typed, perhaps with <c>0x</c>; null if a file has them.</summary>
    public string? Grains { get; init; }
}

/// <summary>Shows the plan of a revert or an undo, asks, and tells the result.</summary>
internal sealed class RevertDialog(Runner runner, ParseResult parsed, RevertCall call)
{
    private const string Damage = "perhaps damaged and written since";

    private readonly HashSet<string> _warnings = [];

    private string UndoCommand => CommandFor("undo");

    /// <summary>Gives a command the options of a run, and its body.</summary>
    public static Command Handle(DataAccess access, ToolCommand command, Func<ParseResult, NumberKeys, Task<RevertCall>> read)
    {
        var dryRun = Flag("--dry-run", "Show the plan, and change nothing.");
        var yes = Flag("--yes", "Do not ask for confirmation.");
        var skip = Flag("--skip-refused", "Leave the states that are refused, and change the others.");
        var force = Flag("--force", "Proceed although the plan warns that the backup is too old or foreign, or that all is cleared.");
        command.Advice =
            "Nothing is lost, but some states may be changed. Run the same command again: it continues with the remaining states.";
        return access.Live(command, async (parsed, data, cancellationToken) =>
        {
            var (runner, call) = (access.Runner, await read(parsed, new(data, cancellationToken)));
            if (call.File is "" or FileArguments.Standard)
                throw new UsageException("The undo file needs a name.");
            var dialog = new RevertDialog(runner, parsed, call);
            var options = new RevertOptions
            {
                DryRun = parsed.GetValue(dryRun),
                SkipRefused = parsed.GetValue(skip),
                Force = parsed.GetValue(force),
                UndoErasures = call.UndoErasures,
                Confirm = (plan, token) => dialog.ConfirmAsync(plan, asks: !parsed.GetValue(yes), token),
                Progress = new Told<string>(ProgressLine.NowAndThen(runner.Terminal.ErrorConsole, !runner.AsJson(parsed))),
            };
            var cluster = await access.GetStatusAsync(parsed, cancellationToken);
            var job = new RevertJob(data, cluster, options, cancellationToken)
            {
                Show = runner.AsJson(parsed) ? null : dialog.Show,
                Warn = dialog.Warn,
            };
            return dialog.AnswerOf(await call.Run(job), options);
        });

        Option<bool> Flag(string name, string description)
        {
            var option = new Option<bool>(name) { Description = description };
            command.Add(option);
            return option;
        }
    }

    private void Warn(string warning)
    {
        if (_warnings.Add(warning) && !runner.AsJson(parsed))
            runner.Terminal.Error.WriteLine(VisibleText.InLine($"warning: {warning}"));
    }

    private void Show(RevertSummary plan)
    {
        if (plan.UndoFile is { } unfinished)
            Say($"Resuming '{unfinished}'. A part of this plan may be done.");
        var id = plan.Moment is null ? "" : $", moment {plan.Moment}";
        Say(plan.To is { } to ? $"Revert {call.Subject} to the backup of {Moments.Show(to, runner.Time)}{id}:" : $"Undo {call.Subject}:");
        foreach (var (outcome, count) in plan.Counts.Where(each => each.Value > 0 || each.Key <= RevertOutcome.Cleared))
        {
            Say($"{count, 10:N0} {WordsFor(outcome, plan)}");
            foreach (var example in outcome is RevertOutcome.Unchanged ? [] : plan.Examples[outcome])
                Say($"{"", 13}{example}");
        }
        if (plan.Damaged is { } damaged)
        {
            var cut = damaged.Count > damaged.States.Count ? $". The first {damaged.States.Count:N0}" : "";
            Say($"damaged: {Amounts.Of(damaged.Count, "spared state")}, {Damage}{cut}:");
            foreach (var state in damaged.States)
                Say($"{"", 13}{state}");
        }
        if (plan.Uncertain is { } uncertain)
            Say($"uncertain: {Describe(uncertain)}");
        if (plan.Unchecked > 0)
            Say($"unchecked: No silo knows the class of {Amounts.Of(plan.Unchecked, "state")}, so none has checked their values or kind.");
        if (plan.Nameless > 0)
            Say(Pages.NamelessLine(plan.Nameless));
        if (plan.Warning is { } warning)
            Say($"warning: {warning}");

        void Say(string line) => runner.Terminal.Output.WriteLine(VisibleText.InLine(line));
    }

    private string WordsFor(RevertOutcome outcome, RevertSummary plan) =>
        outcome switch
        {
            RevertOutcome.Changed => "to change",
            RevertOutcome.BroughtBack => "to bring back",
            RevertOutcome.Cleared => "to clear",
            RevertOutcome.Unchanged => "with that value already",
            RevertOutcome.NotBroughtBack when plan.To is null => "left: perhaps erased since the revert. --bring-back undoes these too",
            RevertOutcome.NotBroughtBack => "left: cleared since, perhaps to erase a customer. --bring-back reverts these too",
            RevertOutcome.Spared =>
                $"spared: changed since{(plan.Until is { } end ? $" the backup of {Moments.Show(end, runner.Time)}" : "")}",
            _ => "refused",
        };

    private async Task<bool> ConfirmAsync(RevertSummary plan, bool asks, CancellationToken cancellationToken)
    {
        var terminal = runner.Terminal;
        if (asks)
        {
            if (!terminal.IsInputTerminal || runner.AsJson(parsed))
                throw new UsageException("Nothing was changed. Without a terminal, or with --json, give --yes or --dry-run.");
            terminal.Error.Write($"Write {Amounts.Of(plan.Writes, "state")}? [y/N] ");
            using var input = new StreamReader(terminal.OpenInput());
            // A read of the console ignores a token.
            var answer = await Task.Run(input.ReadLine, cancellationToken).WaitAsync(cancellationToken);
            if (answer?.Trim().ToLowerInvariant() is not ("y" or "yes"))
                return false;
        }
        if (!runner.AsJson(parsed))
            terminal.Error.WriteLine($"If this is interrupted, finish it with: {CommandFor("revert --resume")}");
        return true;
    }

    private Answer AnswerOf(RevertSummary summary, RevertOptions options)
    {
        var (counts, isMade) = (summary.Counts, summary.UndoFile is not null);
        if (summary.To is not null && counts.Values.Sum() == 0)
            return Answer.Failure(ExitCode.Lost, "missing", $"Neither the cluster nor the backup has such a state. {GrainNames.Rules}");
        if (!isMade && !options.DryRun && summary.Writes > 0)
            return Answer.Failure(ExitCode.Lost, "declined", "Nothing was changed.");
        var refusal = options.DryRun ? RevertJob.RefusalOf(summary, options) : null;
        var leavesDamage = counts[RevertOutcome.Conflict] > 0 || summary.Damaged is not null || summary.Uncertain is not null;
        var answer = Answer.Line(
            refusal is not null || (leavesDamage && summary.To is not null && !options.DryRun) ? ExitCode.Lost : ExitCode.Done,
            JsonOf(summary, options.DryRun, refusal),
            options.DryRun ? "dry run: Nothing was changed."
                : !isMade ? "unchanged: There is nothing to write."
                : $"{(summary.To is null ? "undone" : "reverted")}: changed {counts[RevertOutcome.Changed]:N0}, brought back "
                    + $"{counts[RevertOutcome.BroughtBack]:N0}, cleared {counts[RevertOutcome.Cleared]:N0}. "
                    + $"To undo this:\n  {UndoCommand}"
        );
        if (!options.DryRun && MissingOf(summary).ToList() is [_, ..] missing)
            answer = answer.Noting(VisibleText.InLine($"left: {string.Join(' ', missing)}"));
        return refusal is null ? answer : answer.Noting($"refused: {refusal}");
    }

    /// <summary>The states that do not get their earlier value, by cause. States that have changed only after <c>--until</c> are
    /// spared on request.</summary>
    private IEnumerable<string> MissingOf(RevertSummary summary)
    {
        if (Some(RevertOutcome.Conflict, "written after the plan was made") is { } written)
            yield return $"{written} Check with 'state get'.";
        if (summary.Counts[RevertOutcome.Refused] is > 0 and var refused)
            yield return $"{Amounts.Of(refused, "refused state")}.";
        if (summary.To is null && Some(RevertOutcome.Spared, "changed since the revert") is { } changed)
            yield return changed;
        if (Some(RevertOutcome.NotBroughtBack, "perhaps erased on purpose") is { } erased)
            yield return summary is { To: null, UndoFile: { } redo }
                ? $"{erased} To bring such states back, rename '{redo}', and undo again with --bring-back."
                : $"{erased} Only --bring-back brings such states back.";
        if (summary.Damaged is { } damaged)
            yield return $"{Amounts.Of(damaged.Count, "state")}, {Damage}, such as "
                + $"{string.Join(", ", damaged.States.Take(RevertTally.ExamplesMax))}. Check each with 'state history'. Repair it with "
                + "'state set', or revert its grain without --until, which discards the later writes.";
        // Last, so that the command ends the line.
        if (summary.Uncertain is { } uncertain)
            yield return Describe(uncertain);

        string? Some(RevertOutcome outcome, string cause) =>
            summary.Counts[outcome] is > 0 and var count
                ? $"{Amounts.Of(count, "state")}, {cause}, such as {string.Join(", ", summary.Examples[outcome])}."
                : null;
    }

    private string Describe(UncertainStates uncertain) =>
        $"{Amounts.Of(uncertain.Count, "spared state")}, perhaps changed before --until, such as {string.Join(", ", uncertain.Examples)}. "
        + (
            uncertain.Until is { } next
                ? $"To revert all changes up to the next backup, of {Moments.Show(next, runner.Time)}"
                : "No later backup exists yet. To revert all changes up to now"
        )
        + $": {CommandFor(uncertain)}";

    private object JsonOf(RevertSummary summary, bool isDryRun, string? refusal) =>
        new
        {
            Error = refusal is null ? null : "refused",
            Message = refusal,
            DryRun = isDryRun,
            summary.To,
            summary.Moment,
            summary.Until,
            Counts = Named(summary.Counts),
            Examples = Named(summary.Examples.Where(each => each.Value.Count > 0)),
            Missing = MissingOf(summary),
            Uncertain = summary.Uncertain is { } uncertain
                ? new
                {
                    uncertain.Count,
                    uncertain.Examples,
                    uncertain.Until,
                    uncertain.Moment,
                    Command = CommandFor(uncertain),
                }
                : null,
            summary.Damaged,
            summary.Unchecked,
            summary.Nameless,
            Warning = _warnings.Count == 0 ? summary.Warning : string.Join(' ', _warnings.Append(summary.Warning)).TrimEnd(),
            summary.UndoFile,
            UndoCommand = summary.UndoFile is null ? null : UndoCommand,
        };

    private static Dictionary<string, T> Named<T>(IEnumerable<KeyValuePair<RevertOutcome, T>> all) =>
        all.ToDictionary(each => JsonNamingPolicy.CamelCase.ConvertName($"{each.Key}"), each => each.Value);

    /// <summary>A command on the undo file.</summary>
    private string CommandFor(string verb) => CommandFor(verb, [Path.GetFullPath(call.File)]);

    /// <summary>A second revert needs an undo file of its own. A user who has named the first may not be able to write elsewhere.</summary>
    private string CommandFor(UncertainStates uncertain) =>
        CommandFor(
            "revert",
            [
                call.Grains ?? uncertain.Arguments[0],
                .. uncertain.Arguments.Skip(1),
                .. ((string[])["--skip-refused", "--force"]).Where(parsed.GetValue<bool>),
                .. parsed.GetValue<string>("--undo-file") is null ? [] : (string[])["--undo-file", $"{Path.GetFullPath(call.File)}.rest"],
            ]
        );

    private string CommandFor(string verb, string[] arguments) => NextCommand.Of(parsed, ["state", .. verb.Split(' '), .. arguments]);
}
