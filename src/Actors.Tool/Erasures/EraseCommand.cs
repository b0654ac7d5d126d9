using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>Shows the plan of an erasure, asks, and tells the result.</summary>
internal static class EraseCommand
{
    private const string Next = "next: Run 'actors compact'. Until then, the nodes' files have the ids, also of grains that had no data.";

    public static Command Create(DataAccess access, OperatorProgram program)
    {
        var (runner, ids) = (access.Runner, GrainNames.SomeGrains());
        var keys = new Option<string[]>("--key")
        {
            Description = "Also erase the grains of all types that have this key: a text, a decimal number or a GUID. Can be repeated.",
            HelpName = "KEY",
        };
        var dryRun = new Option<bool>("--dry-run") { Description = "Show the plan, and change nothing." };
        var yes = new Option<bool>("--yes") { Description = "Do not ask for confirmation." };
        var command = new ToolCommand(
            "erase",
            "Remove all states, reminders and subscriptions of grains, and deactivate the grains. It shows its plan, and asks. Afterwards, "
                + "run 'compact'. Exit code 1 if it finds nothing, is declined, or has to leave something.",
            "erase cart/ada profile/ada",
            "erase --key ada --dry-run",
            "erase --key ada --key bob --yes"
        )
        {
            ids,
            keys,
            dryRun,
            yes,
        };
        command.Advice = "Some data may be erased. Run the same command again.";
        return access.Live(command, async (parsed, data, cancellationToken) =>
        {
            var (typedIds, typedKeys) = ((parsed.GetValue(ids) ?? []).ToHashSet(), (parsed.GetValue(keys) ?? []).ToHashSet());
            if (typedIds.Count + typedKeys.Count == 0 || typedKeys.Any(string.IsNullOrWhiteSpace))
                throw new UsageException("Name a grain or a key that is not empty, as in: erase cart/ada, or erase --key ada.");
            var (grains, isShown) = (
                new ErasedGrains(typedIds, typedKeys, await data.ListClassesAsync(cancellationToken)),
                !runner.AsJson(parsed)
            );
            using var cluster = program.Open(parsed);
            ErasurePlan plan = null!;
            await ProgressLine.ShowAsync(runner.Terminal.ErrorConsole, isShown, "Searching.", async tell =>
                plan = await new ErasureSearch(data, cluster, grains, tell, cancellationToken).RunAsync()
            );
            await CheckSpellingAsync(grains, plan, new StateSearch(data, cancellationToken));
            if (isShown)
                Show(runner.Terminal, plan);
            if (parsed.GetValue(dryRun))
                return AnswerOf(plan, plan.Items, plan.Left, plan.Stays, isDryRun: true);
            if (!parsed.GetValue(yes) && !await ConfirmAsync(runner.Terminal, isShown, cancellationToken))
                return Answer.Failure(ExitCode.Lost, "declined", "Nothing was changed.");
            Erasure erasure = null!;
            await ProgressLine.ShowAsync(runner.Terminal.ErrorConsole, isShown, "Erasing.", tell =>
                (erasure = new(data, cluster, tell, cancellationToken)).RunAsync(grains, plan)
            );
            var answer = AnswerOf(plan, erasure.Erased, erasure.Left, erasure.Stays, isDryRun: false);
            return LinesOf(erasure.Left, erasure.Stays.Except(plan.Stays)).Append(Next).Aggregate(answer, (all, line) => all.Noting(line));
        });
    }

    /// <summary>Finds the ids and keys that may not name the grains that the operator means.</summary>
    private static async Task CheckSpellingAsync(ErasedGrains grains, ErasurePlan plan, StateSearch search)
    {
        var found = plan.Grains.ToList();
        foreach (var id in grains.Ids.Except(found))
            plan.Missing.Add((id, await search.FindSpellingAsync(new() { Prefix = id, IsExact = true })));
        foreach (var key in grains.Keys.Where(key => !found.Exists(grain => grains.HasKey(grain, key))))
            plan.Missing.Add((key, null));
        // In a list of customers, one that is skipped for a carriage return must not pass for erased.
        foreach (var cause in plan.Missing.Select(each => PaddedNames.CauseOf(each.Typed)).Where(cause => cause != ""))
            plan.Left.Add($"{cause.TrimStart()} Run the command again without the white space.");
        foreach (var id in grains.Ids.Intersect(found))
            if (await search.FindNumberWarningAsync(id, grains.ClassOf(id)?.Key) is { } warning)
                plan.Warnings.Add(warning);
    }

    private static void Show(Terminal terminal, ErasurePlan plan)
    {
        new Columns("grain", "kind", "name", "storage").Write(
            terminal.Output,
            plan.Items.Select(item => (string[])[item.Grain, item.Kind, item.Name, item.Storage ?? ""])
        );
        foreach (var (typed, meant) in plan.Missing)
            terminal.Error.WriteLine(
                VisibleText.InLine(
                    $"missing: Nothing is found for '{typed}'.{(meant is null ? "" : $" Do you mean {meant}? {GrainNames.Rules}")}"
                )
            );
        foreach (var line in plan.Warnings.Concat(LinesOf(plan.Left, plan.Stays)))
            terminal.Error.WriteLine(line);
    }

    private static IEnumerable<string> LinesOf(IEnumerable<string> left, IEnumerable<string> stays) =>
        stays.Select(line => $"stays: {line}").Concat(left.Select(line => $"left: {line}")).Select(VisibleText.InLine);

    private static async Task<bool> ConfirmAsync(Terminal terminal, bool isShown, CancellationToken cancellationToken)
    {
        if (!terminal.IsInputTerminal || !isShown)
            throw new UsageException("Nothing was changed. Without a terminal, or with --json, give --yes or --dry-run.");
        terminal.Error.Write("Erase these grains permanently? [y/N] ");
        using var input = new StreamReader(terminal.OpenInput());
        // A read of the console ignores a token.
        return (await Task.Run(input.ReadLine, cancellationToken).WaitAsync(cancellationToken))?.Trim().ToLowerInvariant() is "y" or "yes";
    }

    private static Answer AnswerOf(
        ErasurePlan plan,
        IReadOnlyCollection<ErasedItem> items,
        SortedSet<string> left,
        SortedSet<string> stays,
        bool isDryRun
    )
    {
        var error =
            left.Count > 0 ? "incomplete"
            : items.Count == 0 ? "missing"
            : null;
        return Answer.Line(
            error is null ? ExitCode.Done : ExitCode.Lost,
            new
            {
                Error = error,
                DryRun = isDryRun,
                Items = items,
                Missing = plan.Missing.Select(each => each.Typed),
                plan.Warnings,
                Left = left,
                Stays = stays,
            },
            $"{(isDryRun ? "dry run: would erase" : "erased:")} {Count("state")}, {Count("reminder")} and {Count("subscription")} of "
                + Amounts.Of(items.DistinctBy(item => item.Grain).Count(), "grain")
        );

        string Count(string kind) => Amounts.Of(items.Count(item => item.Kind == kind), kind);
    }
}
