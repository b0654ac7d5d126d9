using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

internal static class StateRenameCommand
{
    private const string Stays = "stays: References within states, and whatever another provider stores, keep the old ids.";

    public static Command Create(DataAccess access, OperatorProgram program)
    {
        var from = new Argument<string>("FROM") { Description = "The old grain type, as 'state types' shows it." };
        var to = new Argument<string>("TO") { Description = "The new grain type: basket for the class BasketGrain." };
        var options = new OverwriteOptions(
            dryRun: "Check and count what would be moved, and change nothing.",
            overwrite: "Replace the states and reminders that the new type has.",
            keepNewer: "Where the new type has another state, leave both."
        );
        var state = new Option<string>("--state")
        {
            Description = "Also rename a state. The state of a JournaledGrain has the full name of its class.",
            HelpName = "OLD=NEW",
        };
        var ignore = new Option<bool>("--ignore-transactions")
        {
            Description = "Also move states that an unfinished transaction needs. That transaction may then never end.",
        };
        var ignoreSubscriptions = new Option<bool>(RenameLeftovers.IgnoreSubscriptions)
        {
            Description = "Rename although explicit subscriptions of streams keep the old ids. The new grains must subscribe again.",
        };
        var ignoreJournals = new Option<bool>(RenameLeftovers.IgnoreJournals)
        {
            Description = "Rename although the journals of durable grains keep the old ids. The new grains start without that data.",
        };
        var command = new ToolCommand(
            "rename",
            "Move the states and reminders of a grain type to another type, after its class was renamed. All is checked first. Exit code "
                + "1, and nothing is changed, if a silo has the old class, the new class cannot read a state, a target state differs, or "
                + "the old type has subscriptions or journals.",
            "state rename cart basket --dry-run",
            "state rename cart basket",
            "state rename ledger book --state Bank.LedgerGrain=Bank.BookGrain"
        )
        {
            from,
            to,
            options.DryRun,
            options.Overwrite,
            options.KeepNewer,
            state,
            ignore,
            ignoreSubscriptions,
            ignoreJournals,
        };
        command.Advice =
            "Nothing is lost, but some states may be moved. Run the same command again: it continues with the remaining states.";
        return access.Live(command, async (parsed, data, cancellationToken) =>
        {
            var (isDryRun, overwrites, keepsNewer) = options.Read(parsed);
            var names = parsed.GetValue(state)?.Split('=', 2);
            var rename = new TypeRename(parsed.GetRequiredValue(from), parsed.GetRequiredValue(to))
            {
                Overwrites = overwrites,
                IgnoresTransactions = parsed.GetValue(ignore),
                FromState = names?[0],
                ToState = names?.ElementAtOrDefault(1),
            };
            if (rename.Problem() is { } problem)
                throw new UsageException(problem);
            var plan = await RunAsync(plan: null);
            var left = new RenameLeftovers(plan.Journals);
            using (var cluster = program.Open(parsed))
                await left.FindSubscriptionsAsync(cluster, rename, cancellationToken);
            var refusal = RefusalOf(plan, keepsNewer, "Nothing was changed.")
                ?? left.RefusalOf(parsed.GetValue(ignoreSubscriptions), parsed.GetValue(ignoreJournals));
            if (plan.IsEmpty && refusal is null)
                return AnswerOf(rename, plan, left, isDryRun, null)
                    .Noting($"empty: {await new StateSearch(data, cancellationToken).WhyEmptyAsync(rename.From)}");
            if (!access.Runner.AsJson(parsed))
                plan.Feeds.ForEach(feed => access.Runner.Terminal.Error.WriteLine(VisibleText.InLine($"feed: {feed}")));
            if (refusal is not null || isDryRun)
                return isDryRun
                    ? AnswerOf(rename, plan, left, isDryRun: true, refusal)
                    : Answer.Failure(ExitCode.Lost, "refused", refusal!);
            var made = await RunAsync(plan);
            return AnswerOf(rename, made, left, isDryRun: false, RefusalOf(made, keepsNewer, "The others are moved."));

            async Task<Totals> RunAsync(Totals? plan)
            {
                var (totals, after, isShown) = (new Totals { Feeds = plan?.Feeds ?? [] }, (string?)null, !access.Runner.AsJson(parsed));
                await ProgressLine.ShowAsync(
                    access.Runner.Terminal.ErrorConsole,
                    isShown,
                    plan is null ? "Checking." : "Moving.",
                    async tell =>
                    {
                        do
                        {
                            var step = await data.RenameAsync(rename, after, isDryRun: plan is null, cancellationToken);
                            after = step.Next;
                            totals.Add(step);
                            tell(plan is null ? $"Checked {totals} so far." : $"Moved {totals}, of {plan}.");
                        } while (after is not null);
                    }
                );
                return totals;
            }
        });
    }

    private static string? RefusalOf(Totals totals, bool keepsNewer, string rest) =>
        totals.Refused.Count > 0 ? $"{Amounts.Of(totals.Refused.Count, "state")} cannot be moved. {rest}{totals.Refused}"
        : totals.Taken.Count > 0 && !keepsNewer
            ? $"The new type has another version of {Amounts.Of(totals.Taken.Count, "state")}. {rest} --keep-newer leaves both versions, "
                + $"and --overwrite replaces that of the new type.{totals.Taken}"
        : null;

    private static Answer AnswerOf(TypeRename rename, Totals totals, RenameLeftovers left, bool isDryRun, string? refusal)
    {
        var answer = Answer.Line(
            refusal is null ? ExitCode.Done : ExitCode.Lost,
            new
            {
                Error = refusal is null ? null : "refused",
                Message = refusal,
                rename.From,
                rename.To,
                DryRun = isDryRun,
                totals.States,
                totals.Reminders,
                totals.Fences,
                totals.Overwritten,
                Left = totals.Taken.Count + totals.Refused.Count,
                SubscriptionsLeft = left.Subscriptions.Count,
                JournalsLeft = left.Journals,
                totals.Unchecked,
                totals.Nameless,
                totals.Feeds,
            },
            VisibleText.InLine(
                $"{(isDryRun ? "dry run: would move" : "renamed: moved")} {totals} from {rename.From} to {rename.To}"
                    + (totals.Overwritten > 0 ? $", over {Amounts.Of(totals.Overwritten, "newer state")}" : "")
            )
        );
        if (refusal is not null)
            answer = answer.Noting($"refused: {refusal}");
        else if (totals.Taken.Count > 0)
            answer = answer.Noting($"left: {Amounts.Of(totals.Taken.Count, "state")} of the old type. Merge or clear them.{totals.Taken}");
        if (refusal is null)
            answer = left.Notes.Aggregate(answer, (all, line) => all.Noting(line));
        if (totals.Unchecked > 0)
            answer = answer.Noting(
                $"unchecked: No silo knows the new class of {Amounts.Of(totals.Unchecked, "state")}. If it runs, check the type and the "
                    + $"names of its states. {GrainNames.Rules}"
            );
        if (totals.Nameless > 0)
            answer = answer.Noting(Pages.NamelessLine(totals.Nameless));
        return totals.IsEmpty ? answer : answer.Noting(Stays);
    }

    /// <summary>The sum of steps.</summary>
    private sealed class Totals
    {
        public long States { get; private set; }

        public long Overwritten { get; private set; }

        public long Unchecked { get; private set; }

        public long Reminders { get; private set; }

        public long Fences { get; private set; }

        public long Nameless { get; private set; }

        public long Journals { get; private set; }

        public required List<string> Feeds { get; init; }

        public ProblemSample Taken { get; } = new();

        public ProblemSample Refused { get; } = new();

        public bool IsEmpty => States + Reminders + Fences + Taken.Count + Refused.Count == 0;

        public void Add(RenameStep step)
        {
            (States, Overwritten, Unchecked) = (States + step.States, Overwritten + step.Overwritten, Unchecked + step.Unchecked);
            (Reminders, Fences, Nameless) = (Reminders + step.Reminders, Fences + step.Fences, Nameless + step.Nameless);
            Journals += step.Journals;
            Feeds.AddRange(step.Feeds ?? []);
            foreach (var state in step.Taken ?? [])
                Taken.Add(state);
            foreach (var state in step.Refused ?? [])
                Refused.Add(state);
        }

        public override string ToString() =>
            $"{Amounts.Of(States, "state")}{(Fences > 0 ? $", {Amounts.Of(Fences, "fence")}" : "")} and "
            + Amounts.Of(Reminders, "reminder");
    }
}
