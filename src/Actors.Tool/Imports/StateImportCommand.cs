using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

internal static class StateImportCommand
{
    private const string UncertainAdvice =
        "The uncertain states stay absent. If none was erased here, as with an export of another cluster, add --create-uncertain.";

    public static Command Create(DataAccess access)
    {
        var file = new Argument<string?>("FILE")
        {
            Description = "From 'state export'; also indented, or as a JSON array. Default, or '-': the standard input.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var options = new OverwriteOptions(
            dryRun: "Show what would be created, replaced and left, and change nothing.",
            overwrite: "Also replace states that were written since the export.",
            keepNewer: "Skip states that were written, were cleared or have expired since the export. Import the others."
        );
        var bringBack = new Option<bool>("--bring-back")
        {
            Description = "Also create states that were cleared or have expired, even those of erased customers, and uncertain states.",
        };
        var createUncertain = new Option<bool>("--create-uncertain")
        {
            Description = "Also create states that the cluster may have erased, or may never have had.",
        };
        var command = new ToolCommand(
            "import",
            "Create and replace the states of a file, and leave all others. All lines are checked first. Nothing is changed if one is "
                + "bad, if its class cannot read it, or if its state has another version than its 'etag'. Cleared states stay "
                + "absent; then the exit code is 1, unless you give --keep-newer.",
            "state import states.jsonl --dry-run",
            "state import states.jsonl --keep-newer",
            "state import --overwrite < yesterday.jsonl"
        )
        {
            file,
            options.DryRun,
            options.Overwrite,
            options.KeepNewer,
            bringBack,
            createUncertain,
        };
        command.Advice = "Some states may be written. Import the file again: it leaves those that it has written.";
        return access.Live(command, async (parsed, data, cancellationToken) =>
        {
            var (isDryRun, overwrites, keepsNewer) = options.Read(parsed);
            var (terminal, isShown, path) = (access.Runner.Terminal, !access.Runner.AsJson(parsed), parsed.GetValue(file));
            var bringsBack = parsed.GetValue(bringBack);
            using var import = new Import(data, overwrites, keepsNewer, bringsBack, bringsBack || parsed.GetValue(createUncertain));
            using (var states = new Spool<ImportedState>(ImportedState.Write, ImportedState.Read))
            {
                await using var input = FileArguments.OpenOrPiped(terminal, path, "Give a file from 'state export', or a pipe.");
                var reading = ProgressLine.NowAndThen(terminal.ErrorConsole, isShown);
                await ImportFile.ReadAsync(input, FileArguments.NameOf(path), states, reading, cancellationToken);
                await ProgressLine.ShowAsync(terminal.ErrorConsole, isShown, "Checking.", tell =>
                    import.CheckAsync(states, tell, cancellationToken)
                );
            }
            var refusal = RefusalOf(import);
            if (isDryRun)
            {
                if (isShown)
                    PrintPlan(import, terminal.Output);
                return DryRunOf(import, refusal);
            }
            if (refusal is not null)
                return Answer.Failure(ExitCode.Lost, "refused", refusal);
            await ProgressLine.ShowAsync(terminal.ErrorConsole, isShown, "Writing.", tell => import.WriteAsync(tell, cancellationToken));
            return ResultOf(import);
        });
    }

    private static string? RefusalOf(Import import) =>
        import.Refused.Count > 0 ? $"The cluster refuses {Amounts.Of(import.Refused.Count, "state")}. Nothing was changed.{import.Refused}"
        : import.Newer.Count > 0 && !import.KeepsNewer
            ? $"The cluster has another version of {Amounts.Of(import.Newer.Count, "state")} than the one that was exported. Nothing was "
                + $"changed. --overwrite replaces such versions, and --keep-newer leaves them.{import.Newer}"
        : null;

    private static void PrintPlan(Import import, TextWriter output)
    {
        var columns = new Columns("would", "grain", "state", "storage", ">bytes");
        foreach (var part in import.Plan.Select(RowOf).Chunk(1000))
            columns.Write(output, part);

        static string[] RowOf(ImportedState state) =>
            [$"{state.Step}".ToLowerInvariant(), $"{state.Id.Grain}", state.Id.State, state.Id.Storage, $"{state.Bytes.Length}"];
    }

    private static Answer DryRunOf(Import import, string? refusal) =>
        AnswerOf(
            import,
            isDryRun: true,
            refusal is null ? AbsenceOf(import) : ("refused", refusal),
            $"dry run: {CountsOf(import, "to create", "to replace", "to overwrite", "to leave")}"
        );

    private static Answer ResultOf(Import import) =>
        AnswerOf(
            import,
            isDryRun: false,
            import.Failed.Count == 0
                ? AbsenceOf(import)
                : (
                    "conflict",
                    $"{Amounts.Of(import.Failed.Count, "state")} changed during the import, and got no new version. "
                        + $"The others are imported.{import.Failed}"
                ),
            $"imported: {CountsOf(import, "created", "replaced", "overwritten", "left")}"
        );

    /// <summary>The failure of an import that leaves states absent without the operator's consent.</summary>
    private static (string Name, string Message)? AbsenceOf(Import import) =>
        !import.KeepsNewer && import.ClearedLeft + import.UncertainLeft is > 0 and var absent
            ? (
                "left",
                $"{Amounts.Of(absent, "state")} of the file may have been erased, so the import takes only the others. --keep-newer "
                    + "accepts that. --bring-back creates them too, which undoes an erasure."
            )
            : null;

    private static Answer AnswerOf(Import import, bool isDryRun, (string Name, string Message)? problem, string counts)
    {
        var answer = Answer.Line(problem is null ? ExitCode.Done : ExitCode.Lost, JsonOf(import, isDryRun, problem), counts);
        return Remarked(problem is var (name, message) ? answer.Noting($"{name}: {message}") : answer, import);
    }

    private static string CountsOf(Import import, string created, string replaced, string overwritten, string left) =>
        $"{import.CountOf(ImportStep.Create):N0} {created}, {import.CountOf(ImportStep.Replace):N0} {replaced}, "
        + (import.CountOf(ImportStep.Overwrite) is > 0 and var lost ? $"{lost:N0} newer {overwritten}, " : "")
        + (
            import.CountOf(ImportStep.Leave) - import.ClearedLeft - import.UncertainLeft is > 0 and var kept
                ? $"{kept:N0} newer {left}, "
                : ""
        )
        + (import.ClearedLeft > 0 ? $"{import.ClearedLeft:N0} cleared {left}, " : "")
        + (import.UncertainLeft > 0 ? $"{import.UncertainLeft:N0} uncertain {left}, " : "")
        + $"{import.Unchanged:N0} unchanged";

    private static Answer Remarked(Answer answer, Import import)
    {
        if (import.Active > 0)
            answer = answer.Noting(
                $"active: {Amounts.Of(import.Active, "state")} had an active grain. Each is asked to deactivate, and its next write is "
                    + "refused. Until then it may answer with the old state."
            );
        if (import.Cleared.Count > 0)
            answer = answer.Noting(
                $"cleared: {Amounts.Of(import.Cleared.Count, "state")} of the export may have been cleared or have expired since. "
                    + (
                        import.ClearedLeft > 0
                            ? "They stay absent, unless you add --bring-back."
                            : "The import creates them again, which undoes an erasure."
                    )
                    + import.Cleared
            );
        if (import.Uncertain.Count > 0)
            answer = answer.Noting(
                $"uncertain: {Amounts.Of(import.Uncertain.Count, "state")} of the export may have been erased here, or may be new to this "
                    + "cluster. "
                    + (import.UncertainLeft > 0 ? UncertainAdvice : "The import creates them, which undoes an erasure if there was one.")
                    + import.Uncertain
            );
        if (import.Rounded.Count > 0)
            answer = answer.Noting(
                $"rounded: A program such as jq 1.6 has rounded numbers of {Amounts.Of(import.Rounded.Count, "state")}. They keep the "
                    + $"exported digits.{import.Rounded}"
            );
        if (import.Warned.Count > 0)
            answer = answer.Noting($"warning: Check {Amounts.Of(import.Warned.Count, "state")}.{import.Warned}");
        return import.Unchecked == 0
            ? answer
            : answer.Noting(
                $"unchecked: No silo knows the class of {Amounts.Of(import.Unchecked, "state")}, so nothing has checked that "
                    + "the grains can read the new versions."
            );
    }

    private static object JsonOf(Import import, bool isDryRun, (string Name, string Message)? problem) =>
        new
        {
            Error = problem?.Name,
            problem?.Message,
            DryRun = isDryRun,
            Created = import.CountOf(ImportStep.Create),
            Replaced = import.CountOf(ImportStep.Replace),
            Overwritten = import.CountOf(ImportStep.Overwrite),
            Left = import.CountOf(ImportStep.Leave),
            import.Unchanged,
            import.Unchecked,
            import.Active,
            // All states that may have been cleared.
            Cleared = import.Cleared.Count + import.Uncertain.Count,
            Uncertain = import.Uncertain.Count,
            Advice = import.UncertainLeft > 0 ? UncertainAdvice : null,
            Rounded = import.Rounded.Count,
            Warning = import.Warned.Count > 0 ? $"{import.Warned}".Trim() : null,
        };
}
