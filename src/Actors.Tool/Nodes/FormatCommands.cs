using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

internal static class FormatCommands
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500),
        BeginMax = TimeSpan.FromSeconds(30);

    public static Command Create(Runner runner, OperatorProgram program)
    {
        var hold = new ToolCommand(
            "hold",
            "Keep the cluster in its format, so that rollback to the earlier release stays possible, until 'format begin'. The hold "
                + "outlasts restarts. Exit code 1 if the cluster refuses.",
            $"{program.Prefix}format hold {program.Elsewhere}"
        );
        var despiteClients = new Option<bool>("--despite-clients")
        {
            Description =
                "Do not wait for Orleans clients of an earlier release. They lose registers, locks and maps until they are upgraded.",
        };
        var begin = new ToolCommand(
            "begin",
            "Lift the hold, and end the wait for a stopped application. The next format begins once all nodes, guests and connected "
                + "clients read it, after which rollback is impossible. If all do, waits until the format begins; otherwise "
                + "names the others.",
            $"{program.Prefix}format begin",
            $"{program.Prefix}format begin --despite-clients"
        )
        {
            despiteClients,
        };
        Handle(runner, program, hold, (node, _, token) => node.ChangeAsync(NodeOperations.HoldFormat, new(), token));
        Handle(runner, program, begin, (node, parsed, token) =>
            node.ChangeAsync(NodeOperations.BeginFormat, new(parsed.GetValue(despiteClients)), token)
        );
        return new ToolCommand(
            "format",
            "Hold the next format back during an upgrade, and let it begin.",
            $"{program.Prefix}format hold",
            $"{program.Prefix}format begin"
        )
        {
            hold,
            begin,
        };
    }

    private static void Handle(
        Runner runner,
        OperatorProgram program,
        ToolCommand command,
        Func<OperatorClient, ParseResult, CancellationToken, Task<string?>> order
    )
    {
        command.Advice = $"The command may have taken effect: '{program.CommandOf("status")}' shows it.";
        runner.Handle(command, async (parsed, cancellationToken) =>
        {
            using var cluster = program.Open(parsed);
            var (node, status) = await LatestNode.FindAsync(cluster, cancellationToken);
            if (await order(node, parsed, cancellationToken) is { } refusal)
                return Answer.Failure(ExitCode.Lost, "refused", refusal);
            var began = runner.Time.GetTimestamp();
            while ((status = await node.GetStatusAsync(cancellationToken)).IsFormatDue && runner.Time.GetElapsedTime(began) < BeginMax)
                await Task.Delay(Interval, runner.Time, cancellationToken);
            return AnswerOf(status);
        });
    }

    private static Answer AnswerOf(ClusterStatus status)
    {
        string?[] lines = [$"The cluster works in format {status.Format}.", status.WayBack, status.Next];
        return Answer.Line(
            ExitCode.Done,
            new
            {
                status.Format,
                status.FormatHeld,
                status.CanGoBack,
                WaitsFor = status.FormatWaitsFor,
            },
            string.Join(Environment.NewLine, lines.Where(line => !string.IsNullOrEmpty(line)).Select(line => VisibleText.Of(line!)))
        );
    }
}
