using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

internal static class StateHistoryCommand
{
    public static Command Create(Runner runner)
    {
        var command = new ToolCommand(
            "history",
            "Show the versions of a grain's state in a directory of backups, and what changed. It needs no cluster. Exit code 1 if there "
                + "is none.",
            "state history cart/ada --backup /backups",
            "state history cart/ada --backup /backups --since \"2h ago\""
        );
        var selection = StateSelection.OfOneGrain(command);
        var backup = new Option<string>("--backup")
        {
            Description = "The directory of backups.",
            HelpName = "DIR",
            Required = true,
        };
        var since = StateRevertCommands.Time(runner, "--since", "Begin at this time, which reads fewer files. Default: the first backup.");
        var limit = new Option<int>("--limit")
        {
            Description = "Show the last N versions.",
            HelpName = "N",
            DefaultValueFactory = _ => 100,
        };
        var timeline = BackupChoice.TimelineOption();
        foreach (var option in (Option[])[backup, since, timeline, limit])
            command.Add(option);
        runner.Handle(command, async (parsed, cancellationToken) =>
        {
            if (parsed.GetValue(limit) < 1)
                throw new UsageException("--limit must be at least 1.");
            var (query, tell) = (selection.QueryOf(parsed), ProgressLine.NowAndThen(runner.Terminal.ErrorConsole, !runner.AsJson(parsed)));
            var first = parsed.GetValue(since).GetValueOrDefault() with { Timeline = parsed.GetValue(timeline) };
            var history = await ReadAsync();
            // No class tells the type of the keys here, and a text key may begin with 0x too.
            if (history.Versions.Count == 0 && NumberKeys.WithoutPrefix(query.Prefix) is { } number)
            {
                query = query with { Prefix = number };
                history = await ReadAsync();
            }
            var answer = AnswerOf(query.Prefix, history, runner.Time);
            if (history.Omitted > 0)
                answer = answer.Noting($"more: Raise --limit to see {Amounts.Of(history.Omitted, "earlier version")}.");
            return history.Problems.Aggregate(answer, (all, problem) => all.Noting($"gap: {problem}"));

            Task<StateHistory> ReadAsync() =>
                new HistoryReader(query, parsed.GetValue(limit), new Told<string>(tell)).ReadAsync(
                    parsed.GetRequiredValue(backup),
                    first,
                    cancellationToken
                );
        });
        return command;
    }

    private static Answer AnswerOf(string grain, StateHistory history, TimeProvider time)
    {
        var span = $"the backups from {Moments.Show(history.From, time)} to {Moments.Show(history.To, time)}";
        if (history.Versions.Count == 0)
            return Answer.Failure(ExitCode.Lost, "missing", $"{grain} has no such state in {span}. {GrainNames.Rules}");
        var versions = history.Versions.Select(each => new
        {
            each.At,
            each.Moment,
            each.Id.State,
            each.Id.Storage,
            Etag = each.ETag,
            each.Size,
            each.Changes,
        });
        return new(
            ExitCode.Done,
            new
            {
                Grain = grain,
                history.From,
                history.To,
                Versions = versions,
                history.Omitted,
                history.Problems,
            },
            terminal =>
            {
                foreach (var state in history.Versions.GroupBy(version => version.Id))
                {
                    terminal.Output.WriteLine(VisibleText.InLine($"The {state.Key}:"));
                    new Columns("backup", "moment", "etag", ">bytes", "change").Write(terminal.Output, state.SelectMany(RowsOf));
                    terminal.Output.WriteLine();
                }
                terminal.Output.WriteLine($"Read {span}.");
            }
        );

        IEnumerable<string[]> RowsOf(BackedUpVersion version) =>
            version.Changes.Select<string, string[]>(
                (change, at) =>
                    at == 0
                        ? [Moments.Show(version.At, time), version.Moment!, version.ETag ?? "-", $"{version.Size:N0}", change]
                        : ["", "", "", "", change]
            );
    }
}
