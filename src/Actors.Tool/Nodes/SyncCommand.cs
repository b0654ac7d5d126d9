using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

internal static class SyncCommand
{
    private const string Comparing = "The replicas are being compared.";

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250);

    public static Command Create(Runner runner, OperatorProgram program)
    {
        var full = new Option<bool>("--full") { Description = "Compare all rows, instead of the writes since the last comparison." };
        var wait = new Option<TimeSpan?>("--wait")
        {
            Description = "Give up after this time, such as 90s or 2h. Default: no limit.",
            HelpName = "DURATION",
            CustomParser = result => Parsers.Duration(result),
        };
        // The chart of 0.9 passes it.
        var ifSupported = new Option<bool>("--if-supported") { Description = "Has no effect: every cluster repairs its replicas." };
        var command = new ToolCommand(
            "sync",
            "Wait until every write that was confirmed before this command has all its replicas. Run it between the steps of a rolling "
                + "restart. Exit code 3 after --wait, and 1 if the replicas cannot be repaired.",
            $"{program.Prefix}sync",
            $"{program.Prefix}sync --wait 10m {program.Elsewhere}"
        )
        {
            full,
            wait,
            ifSupported,
        };
        runner.Handle(command, async (parsed, cancellationToken) =>
        {
            using var cluster = program.Open(parsed);
            using var late = new CancellationTokenSource(parsed.GetValue(wait) ?? Timeout.InfiniteTimeSpan, runner.Time);
            using var either = CancellationTokenSource.CreateLinkedTokenSource(late.Token, cancellationToken);
            var status = new SyncStatus();
            try
            {
                await ProgressLine.ShowAsync(runner.Terminal.ErrorConsole, !runner.AsJson(parsed), Comparing, show =>
                    WaitAsync(
                        cluster,
                        new(parsed.GetValue(full)),
                        now => show(VisibleText.Of(ProgressOf(status = now))),
                        runner.Time,
                        either.Token
                    )
                );
            }
            catch (OperationCanceledException) when (late.IsCancellationRequested)
            {
                return Answer.Failure(ExitCode.Unknown, "behind", $"{ProgressOf(status)} Stop no node, and run the command again.");
            }
            return status.Refusal is { } refusal
                ? Answer.Failure(ExitCode.Lost, "refused", refusal)
                : Answer.Line(ExitCode.Done, new { InSync = true }, "in sync: Every write before this command has all its replicas.");
        });
        return command;
    }

    private static async Task WaitAsync(
        IClusterAccess cluster,
        NodeOperations.Comparison asked,
        Action<SyncStatus> show,
        TimeProvider time,
        CancellationToken token
    )
    {
        while (
            await cluster.AskAsync(node => node.CallAsync(NodeOperations.Sync, asked, token, show), token)
                is null
                    or { InSync: false, Refusal: null }
        )
            await Task.Delay(Pause, time, token);
    }

    private static string ProgressOf(SyncStatus status) =>
        status.Behind is { Count: > 0 } behind ? string.Join(' ', LinesOf(behind.Select(node => (node.Key, node.Value)))) : Comparing;

    /// <summary>One line for all nodes in the same state.</summary>
    public static IEnumerable<string> LinesOf(IEnumerable<(string Name, NodeSync Sync)> nodes) =>
        from node in nodes
        group node.Name by node.Sync into same
        select $"{same.Key.Summary}: {string.Join(", ", same)}{(same.Key.Detail is { } detail ? $". {detail}" : "")}";
}
