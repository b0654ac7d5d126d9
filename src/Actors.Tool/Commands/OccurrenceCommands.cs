using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using Actors.Operations;
using Actors.Protocol.Scheduling;

namespace Actors.Tool;

/// <summary>Begin and cancel an occurrence of a schedule, and tell what comes of it.</summary>
internal sealed class OccurrenceCommands(Runner runner, OperatorProgram program)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100),
        BeginsWithin = TimeSpan.FromSeconds(3),
        // A silo gives a job 5 s to end.
        EndsWithin = TimeSpan.FromSeconds(8);

    private string SeeList => $"'{program.CommandOf("schedule list")}' shows it.";

    public ToolCommand Run()
    {
        var name = ScheduleCommands.NameArgument();
        var run = new ToolCommand(
            "run",
            "Trigger an occurrence now, and report whether it starts or is queued. Does not wait for the job to finish.",
            $"{program.Prefix}schedule run invoicing"
        )
        {
            name,
        };
        run.Advice = $"The occurrence may have begun: {SeeList}";
        runner.Handle(run, async (parsed, cancellationToken) =>
        {
            using var cluster = program.Open(parsed);
            var schedule = parsed.GetRequiredValue(name);
            var (node, refusal) = await cluster.AskAsync(
                async node => (node, await node.ChangeAsync(ScheduleOperations.Run, new(schedule), cancellationToken)),
                cancellationToken
            );
            if (refusal is not null)
                return Answer.Failure(ExitCode.Lost, "refused", refusal);
            var seen = await FollowAsync(node, schedule, BeginsWithin, seen => !IsAboutToBegin(AddedTo(seen)), cancellationToken);
            var added = seen is null ? null : AddedTo(seen);
            var line = added switch
            {
                null => $"{schedule} has a new occurrence. It may not have begun: {SeeList}",
                { WaitsFor: not null } => $"{schedule} has not begun: it {added.Summary}. {WayOut(seen!)}",
                _ when IsAboutToBegin(added) => $"{schedule} has not begun: it waits for an earlier occurrence, or for a silo that has it.",
                _ => $"{schedule} has begun: {added.Summary}",
            };
            return Answer.Line(ExitCode.Done, new { Name = schedule, Occurrence = added }, line);
        });
        return run;
    }

    public ToolCommand Cancel()
    {
        var name = ScheduleCommands.NameArgument();
        var time = new Option<DateTimeOffset?>("--planned")
        {
            Description = "The planned time, UTC. Default: the oldest running occurrence, or else the oldest waiting one.",
            HelpName = "TIME",
            CustomParser = ParseTime,
        };
        var cancel = new ToolCommand(
            "cancel",
            "Cancel a running or waiting occurrence, and report whether its job has ended. It is not retried.",
            $"{program.Prefix}schedule cancel invoicing",
            $"{program.Prefix}schedule cancel invoicing --planned 2027-01-31T02:00:00"
        )
        {
            name,
            time,
        };
        cancel.Advice = $"The occurrence may be cancelled: {SeeList}";
        runner.Handle(cancel, async (parsed, cancellationToken) =>
        {
            using var cluster = program.Open(parsed);
            var (schedule, wanted) = (parsed.GetRequiredValue(name), parsed.GetValue(time));
            // It is chosen first, so a call that is repeated at another node cancels no second one.
            if (await cluster.AskAsync(node => FindAsync(node, schedule, cancellationToken), cancellationToken) is not { } before)
                return Answer.Failure(ExitCode.Lost, "refused", $"The cluster knows no schedule '{schedule}': see the list of schedules.");
            if ((wanted is null ? before.FirstOpen : Find(before, wanted.Value)) is not { Planned: var planned })
            {
                var what = wanted is null ? "that runs or waits" : $"of {wanted:u}";
                return Answer.Failure(ExitCode.Lost, "refused", $"Schedule '{schedule}' has no occurrence {what}.");
            }
            var (node, refusal) = await cluster.AskAsync(
                async node => (node, await node.ChangeAsync(ScheduleOperations.Cancel, new(schedule, planned), cancellationToken)),
                cancellationToken
            );
            return refusal is null
                ? await TellAsync(node, schedule, planned, cancellationToken)
                : Answer.Failure(ExitCode.Lost, "refused", refusal);
        });
        return cancel;
    }

    /// <summary>The latest occurrence that an operator has asked for: a calendar plans only whole seconds.</summary>
    private static OccurrenceStatus? AddedTo(ScheduleStatus schedule) =>
        schedule.Occurrences.FirstOrDefault(each => each.Planned.Ticks % TimeSpan.TicksPerSecond != 0);

    private static bool IsAboutToBegin(OccurrenceStatus? occurrence) =>
        occurrence is { State: OccurrenceState.Waiting, Error: null, WaitsFor: null };

    /// <summary>Lists show whole seconds.</summary>
    private static OccurrenceStatus? Find(ScheduleStatus schedule, DateTimeOffset planned) =>
        schedule.Occurrences.FirstOrDefault(each => each.Planned == planned)
        ?? schedule.Occurrences.FirstOrDefault(each => each.Planned.ToUnixTimeSeconds() == planned.ToUnixTimeSeconds());

    private static DateTimeOffset? ParseTime(ArgumentResult result)
    {
        var text = result.Tokens[0].Value;
        if (DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time))
            return time;
        result.AddError($"'{text}' is not a time: write 2027-01-31T02:00:00.");
        return null;
    }

    private static async Task<ScheduleStatus?> FindAsync(OperatorClient node, string name, CancellationToken cancellationToken) =>
        (await node.CallAsync(ScheduleOperations.List, new(), cancellationToken)).FirstOrDefault(schedule => schedule.Name == name);

    private string WayOut(ScheduleStatus schedule) =>
        schedule.Abandoned?.FirstOrDefault(job => job.HoldsLock) is { } job
            ? $"The occurrence is cancelled, but {job.Summary}."
            : $"If that occurrence hangs, '{program.CommandOf("schedule cancel")}' cancels it.";

    private async Task<Answer> TellAsync(OperatorClient node, string name, DateTimeOffset planned, CancellationToken cancellationToken)
    {
        var seen = await FollowAsync(node, name, EndsWithin, seen => JobsOf(seen)?.Any(job => job.HoldsLock) != true, cancellationToken);
        var jobs = seen is null ? null : JobsOf(seen);
        var rest = jobs switch
        {
            null => $"Its job may still run: {SeeList}",
            [] => "Its job runs on no silo that answers.",
            _ => string.Join(' ', jobs.Select(job => $"But {job.Summary}.").Distinct()),
        };
        var json = new
        {
            Name = name,
            Planned = planned,
            Abandoned = jobs,
        };
        return Answer.Line(ExitCode.Done, json, $"{name}: the occurrence of {planned:u} is cancelled. {rest}");

        List<AbandonedJob>? JobsOf(ScheduleStatus schedule) => schedule.Abandoned?.Where(job => job.Planned == planned).ToList();
    }

    /// <summary>Looks at a schedule until it has settled, or for some time. The change is made, so a failure here is not one of the
    /// command.</summary>
    /// <returns>The schedule at the last look; null if that failed.</returns>
    private async Task<ScheduleStatus?> FollowAsync(
        OperatorClient node,
        string name,
        TimeSpan timeout,
        Predicate<ScheduleStatus> isSettled,
        CancellationToken cancellationToken
    )
    {
        try
        {
            for (var began = runner.Time.GetTimestamp(); ; await Task.Delay(Interval, runner.Time, cancellationToken))
            {
                var seen = await FindAsync(node, name, cancellationToken);
                if (seen is null || isSettled(seen) || runner.Time.GetElapsedTime(began) > timeout)
                    return seen;
            }
        }
        catch (Exception exception) when (exception is UnreachableException or RefusedException or OperationCanceledException)
        {
            return null;
        }
    }
}
