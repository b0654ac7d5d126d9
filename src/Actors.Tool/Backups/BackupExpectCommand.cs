using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

internal static class BackupExpectCommand
{
    public static Command Create(Runner runner, OperatorProgram program)
    {
        var interval = new Argument<TimeSpan>("interval")
        {
            Description = "The time between two backups, such as 6h or 7d; or 'none'.",
            CustomParser = result => result.Tokens[0].Value == "none" ? TimeSpan.Zero : Parsers.Duration(result, daysMax: 366),
        };
        var command = new ToolCommand(
            "expect",
            "Tell the cluster how often you back it up, so that 'status' lists backup-old only if a backup is late. It expects one a day "
                + "at first. A running follower sets its own interval.",
            $"{program.Prefix}backup expect 7d",
            $"{program.Prefix}backup expect none"
        )
        {
            interval,
        };
        command.Advice = "Rerun the command.";
        runner.Handle(command, async (parsed, cancellationToken) =>
        {
            using var cluster = program.Open(parsed);
            TimeSpan? every = parsed.GetValue(interval) is { Ticks: > 0 } given ? given : null;
            if (await cluster.CallAsync(BackupOperations.Expect, new(every), cancellationToken) is { Reason: var refusal })
                return Answer.Failure(ExitCode.Lost, "refused", refusal);
            var expected = every is { } time ? $"a backup every {Amounts.OfTime(time)}" : "no backups";
            return Answer.Line(ExitCode.Done, new { Every = every }, $"The cluster expects {expected}.");
        });
        return command;
    }
}
