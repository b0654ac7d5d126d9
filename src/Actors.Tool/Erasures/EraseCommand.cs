using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>Shows the plan of an erasure, asks, and tells the result.</summary>
internal static class EraseCommand
{
    private const string Next = "next: Run 'actors compact'. Until then, the nodes' files have the ids, also of grains that had no data.";

    private static readonly TimeSpan DefaultWait = TimeSpan.FromMinutes(1);

    public static Command Create(DataAccess access, OperatorProgram program)
    {
        var runner = access.Runner;
        var dryRun = new Option<bool>("--dry-run") { Description = "Show the plan, and change nothing." };
        var yes = new Option<bool>("--yes") { Description = "Do not ask for confirmation." };
        var allowMissing = new Option<bool>("--allow-missing")
        {
            Description = "Succeed although nothing is found for an id or a key, as when you repeat erasures after a restore.",
        };
        var wait = new Option<TimeSpan?>("--wait")
        {
            Description = "How long to wait for grains that are in a call, such as 90s or 10m. Default: 1m.",
            HelpName = "DURATION",
            CustomParser = result => Parsers.Duration(result),
        };
        var command = new ToolCommand(
            "erase",
            "Remove all states, reminders and subscriptions of grains, and deactivate the grains. It shows its plan, and asks. Afterwards, "
                + "run 'compact'. Exit code 1 if an id or a key is ambiguous or matches nothing, if it is declined, or if it has to leave "
                + "something.",
            "erase cart/ada profile/ada",
            "erase --key ada --dry-run",
            "erase --key 7 --key 8 --type customer --yes",
            "erase --prefix acme/ --type cart --type profile"
        );
        var options = new EraseOptions(command);
        foreach (var option in (Option[])[dryRun, yes, allowMissing, wait])
            command.Add(option);
        command.Advice = "Some data may be erased. Run the same command again, with --allow-missing.";
        return access.Live(command, async (parsed, data, cancellationToken) =>
        {
            var ((typedIds, terms, types), numbers) = (options.Read(parsed), new NumberKeys(data, cancellationToken));
            var (ids, isShown, allowsMissing) = (new Dictionary<string, string>(), !runner.AsJson(parsed), parsed.GetValue(allowMissing));
            foreach (var typed in typedIds)
                ids[typed] = await numbers.ResolveAsync(typed);
            var grains = new ErasedGrains(ids.Values.ToHashSet(), terms, types, await data.ListClassesAsync(cancellationToken));
            using var cluster = program.Open(parsed);
            var plan = await SearchAsync(grains);
            await RefuseRivalsAsync(typedIds, numbers, plan, others => SearchAsync(grains.Only(others)));
            plan.Near.Report(plan, words => NextCommand.Of(parsed, words));
            await CheckSpellingAsync(grains, ids, plan, new StateSearch(data, cancellationToken));
            if (parsed.GetValue(dryRun))
                await plan.LeaveRefusedAsync(data, cancellationToken);
            if (isShown)
                Show(runner.Terminal, plan);
            RefuseSharedNumbers(grains, plan, parsed);
            if (parsed.GetValue(dryRun))
                return AnswerOf(plan, plan.Items, plan.Left, plan.Stays, allowsMissing, isDryRun: true);
            if (!parsed.GetValue(yes) && !await ConfirmAsync(runner.Terminal, isShown, cancellationToken))
                return Answer.Failure(ExitCode.Lost, "declined", "Nothing was changed.");
            Erasure erasure = null!;
            await ProgressLine.ShowAsync(runner.Terminal.ErrorConsole, isShown, "Erasing.", tell =>
                (erasure = new(data, cluster, parsed.GetValue(wait) ?? DefaultWait, runner.Time, tell, cancellationToken)).RunAsync(
                    grains,
                    plan
                )
            );
            // A grain may have stored its only data when it deactivated.
            var erased = erasure.Erased.Select(item => item.Grain).ToHashSet();
            var found = erased.SelectMany(grains.TermsOf).Select(term => term.Text).ToHashSet();
            plan.Missing.RemoveAll(each => ids.TryGetValue(each.Typed, out var id) ? erased.Contains(id) : found.Contains(each.Typed));
            var answer = AnswerOf(plan, erasure.Erased, erasure.Left, erasure.Stays, allowsMissing, isDryRun: false);
            return LinesOf(erasure.Left, erasure.Stays.Except(plan.Stays)).Append(Next).Aggregate(answer, (all, line) => all.Noting(line));

            async Task<ErasurePlan> SearchAsync(ErasedGrains sought)
            {
                ErasurePlan result = null!;
                await ProgressLine.ShowAsync(runner.Terminal.ErrorConsole, isShown, "Searching.", async tell =>
                    result = await new ErasureSearch(data, cluster, sought, tell, cancellationToken).RunAsync()
                );
                return result;
            }
        });
    }

    /// <summary>At most one search serves all ids, and also finds a grain that has only subscriptions.</summary>
    /// <exception cref="RefusedException">An id may mean two grains.</exception>
    private static async Task RefuseRivalsAsync(
        string[] typedIds,
        NumberKeys numbers,
        ErasurePlan plan,
        Func<IEnumerable<string>, Task<ErasurePlan>> search
    )
    {
        var others = new List<string>();
        foreach (var typed in typedIds)
            if (await numbers.FindDecimalAsync(typed) is { } other)
                others.Add(other);
        HashSet<string>? found = null;
        foreach (var typed in typedIds)
            await numbers.RefuseRivalAsync(typed, HasDataAsync);

        async Task<bool> HasDataAsync(string grain) => (found ??= [.. plan.Grains, .. (await search(others)).Grains]).Contains(grain);
    }

    /// <summary>Each type counts by itself, so customer 7 and order 7 have nothing in common. Missing data decides nothing: customer 7 may
    /// just have been erased.</summary>
    /// <exception cref="RefusedException">Several types could have the numbers, and no type is named.</exception>
    private static void RefuseSharedNumbers(ErasedGrains grains, ErasurePlan plan, ParseResult parsed)
    {
        if (grains.UntypedNumbers.Count == 0 || plan.NumberedTypes.Count < 2)
            return;
        var commands = plan.NumberedTypes.Select(type =>
            NextCommand.Of(parsed, ["erase", .. grains.UntypedNumbers.SelectMany(term => term.Words), "--type", type])
        );
        throw new RefusedException(
            "Several grain types have numbers as keys, and the same number may belong to different customers. Nothing was changed. Name "
                + $"each type that you mean:{string.Concat(commands.Select(command => $"\n  {command}"))}"
        );
    }

    /// <summary>Finds the ids, keys and types that may not name the grains that the operator means.</summary>
    /// <param name="ids">As Orleans writes them, by how they were typed.</param>
    private static async Task CheckSpellingAsync(ErasedGrains grains, Dictionary<string, string> ids, ErasurePlan plan, StateSearch search)
    {
        var found = plan.Grains.ToHashSet();
        foreach (var (typed, id) in ids)
            if (!found.Contains(id))
                plan.Missing.Add((typed, await search.FindSpellingAsync(new() { Prefix = typed, IsExact = true })));
            else if (await search.FindNumberWarningAsync(typed, grains.ClassOf(id)?.Key) is { } warning)
                plan.Warnings.Add(warning);
        foreach (var term in grains.Terms.All.Except(found.SelectMany(grains.TermsOf)).Except(plan.Near.LeftTerms))
            plan.Missing.Add((term.Text, null));
        // In a list of customers, one that is skipped for a carriage return must not pass for erased.
        foreach (var cause in plan.Missing.Select(each => PaddedNames.CauseOf(each.Typed)).Where(cause => cause != ""))
            plan.Left.Add($"{cause.TrimStart()} Run the command again without the white space.");
        foreach (var type in grains.Types.Except(found.Select(grains.TypeOf)))
            if (!grains.HasClass(type) && await search.FindNamesAsync(type) is [])
                plan.Left.Add($"No running silo has the grain type '{type}', and no state has it. See 'actors state types'.");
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
        bool allowsMissing,
        bool isDryRun
    )
    {
        var misses = plan.Missing.Count > 0 && !allowsMissing;
        var error =
            left.Count > 0 ? "incomplete"
            : misses ? "missing"
            : null;
        var answer = Answer.Line(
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
        return misses
            ? answer.Noting(
                $"missing: Nothing is found for {plan.Missing.Count:N0} of the ids and keys. Check their spelling. If they were erased "
                    + "before, add --allow-missing."
            )
            : answer;

        string Count(string kind) => Amounts.Of(items.Count(item => item.Kind == kind), kind);
    }
}
