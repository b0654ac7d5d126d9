using System.CommandLine;
using Actors.Operations;
using Actors.Protocol.Scheduling;

namespace Actors.Tool;

/// <summary>Show and steer the schedules of the application.</summary>
internal static class ScheduleCommands
{
    private const int NameMax = 200;

    public static Command Create(Runner runner, OperatorProgram program)
    {
        return new ToolCommand("schedule", "Schedules of the application: jobs that run at planned times.")
        {
            List(runner, program),
            new OccurrenceCommands(runner, program).Run(),
            new OccurrenceCommands(runner, program).Cancel(),
            Steer(ScheduleOperations.Pause, "pause", "Pause a schedule. A running occurrence continues.", "is paused"),
            Steer(
                ScheduleOperations.Resume,
                "resume",
                "Resume a schedule. Occurrences that were due during the pause are skipped.",
                "is resumed"
            ),
            Steer(
                ScheduleOperations.Remove,
                "remove",
                "Remove a schedule that the application no longer has, with its history.",
                "is removed"
            ),
        };

        ToolCommand Steer(Change<Named> change, string action, string description, string done)
        {
            var name = NameArgument();
            var steer = new ToolCommand(action, description, $"{program.Prefix}schedule {action} invoicing") { name };
            runner.Handle(steer, async (parsed, cancellationToken) =>
            {
                using var cluster = program.Open(parsed);
                var schedule = parsed.GetRequiredValue(name);
                return await cluster.CallAsync(change, new(schedule), cancellationToken) is { Reason: var refusal }
                    ? Answer.Failure(ExitCode.Lost, "refused", refusal)
                    : Answer.Line(ExitCode.Done, new { Name = schedule }, $"{schedule} {done}");
            });
            return steer;
        }
    }

    public static Argument<string> NameArgument() =>
        new("NAME")
        {
            Description = $"The name of the schedule, 1 to {NameMax} characters.",
            CustomParser = result => Parsers.Name(result, NameMax)!,
        };

    private static ToolCommand List(Runner runner, OperatorProgram program)
    {
        var list = new ToolCommand(
            "list",
            "Show the next and the latest occurrence of each schedule. With --json, the latest 20.",
            $"{program.Prefix}schedule list"
        );
        runner.Handle(list, async (parsed, cancellationToken) =>
        {
            using var cluster = program.Open(parsed);
            var schedules = await cluster.CallAsync(ScheduleOperations.List, new(), cancellationToken);
            return new Answer(ExitCode.Done, schedules, terminal => Print(schedules, terminal));
        });
        return list;
    }

    private static void Print(IReadOnlyList<ScheduleStatus> schedules, Terminal terminal)
    {
        var table = Tables.Create("schedule", "expression", "next (UTC)", "latest (UTC)", "status");
        foreach (var schedule in schedules)
            Tables.Row(
                table,
                schedule.Name,
                schedule.Expression is null ? "no running silo has it" : $"{schedule.Expression} {schedule.TimeZone}",
                schedule.Paused ? "paused" : TimeOf(schedule.Next),
                TimeOf(schedule.Occurrences.FirstOrDefault()?.Planned),
                schedule.Occurrences.FirstOrDefault()?.Summary ?? ""
            );
        terminal.Console.Write(table);
        foreach (var schedule in schedules)
        {
            foreach (var earlier in schedule.Occurrences.Skip(1).Where(each => each.State == OccurrenceState.Running))
                terminal.Output.WriteLine($"{schedule.Name}: the occurrence of {earlier.Planned:u} has no result: {earlier.Summary}.");
            foreach (var job in schedule.Abandoned ?? [])
                terminal.Output.WriteLine($"{schedule.Name}: {job.Summary}.");
        }
    }

    private static string TimeOf(DateTimeOffset? time) => $"{time?.UtcDateTime:yyyy-MM-dd HH:mm:ss}";
}
