using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

internal static class CompactCommand
{
    public static Command Create(Runner runner, OperatorProgram program)
    {
        var command = new ToolCommand(
            "compact",
            "Erase cleared and overwritten state from the files of all nodes now, while they serve. Without this command, each node does "
                + "so within its option CompactWithin. Older backups keep that state. Exit code 3 if a node is down, else 1 if not "
                + "all is erased.",
            $"{program.Prefix}compact",
            $"{program.Prefix}compact {program.Elsewhere}"
        )
        {
            Advice = "Run the same command again: it is not known which nodes are done.",
        };
        runner.Handle(command, async (parsed, cancellationToken) =>
        {
            using var cluster = program.Open(parsed);
            var began = runner.Time.GetTimestamp();
            CompactionStatus status = null!;
            await ProgressLine.ShowAsync(runner.Terminal.ErrorConsole, !runner.AsJson(parsed), "The compaction begins.", async show =>
                status = await cluster.AskAsync(
                    node => node.CompactAsync(now => show(VisibleText.Of(ProgressOf(now))), cancellationToken),
                    cancellationToken
                )
            );
            return AnswerOf(status, Math.Round(runner.Time.GetElapsedTime(began).TotalSeconds, 1));
        });
        return command;
    }

    private static string ProgressOf(CompactionStatus status) =>
        status.Swept is { } swept
            ? $"Sweeping old versions: {Amounts.Of(swept, "state")} checked."
            : string.Join(
                "; ",
                status.Nodes.Select(node =>
                    node.State == CompactionState.Running ? $"{node.Name} {node.Detail ?? "begins"}" : $"{node.Name}: {StateOf(node)}"
                )
            );

    private static Answer AnswerOf(CompactionStatus status, double seconds)
    {
        string[] left = [.. status.Nodes.Where(node => node.State != CompactionState.Done).Select(node => node.Name)];
        var isDone = left is [] && status.SweepProblem is null;
        var isDown = status.Nodes.Any(node => node.State == CompactionState.Down);
        var answer = new Answer(
            isDone ? ExitCode.Done
                : isDown ? ExitCode.Unknown
                : ExitCode.Lost,
            new
            {
                Done = isDone,
                status.Nodes,
                status.SweepProblem,
                Seconds = seconds,
            },
            terminal => new Columns("node", ">before", ">after", "result").Write(terminal.Output, status.Nodes.Select(RowOf))
        );
        return answer.Noting(
            isDone ? $"No node's files have what was cleared or overwritten before this command. It took {seconds:0.0} s."
            : status.SweepProblem is { } problem ? $"Any node may still have cleared state, because the sweep is incomplete. {problem}"
            : $"{string.Join(", ", left)} may still have cleared state. "
                + (isDown ? "While a node is down, all nodes keep the ids of cleared states. " : "")
                + "Fix that, and run the command again."
        );
    }

    private static string[] RowOf(NodeCompaction node) =>
        [node.Name, SizeOf(node.BytesBefore), SizeOf(node.BytesAfter), node.Detail is { } why ? $"{StateOf(node)}: {why}" : StateOf(node)];

    private static string StateOf(NodeCompaction node) => node.State.ToString().ToLowerInvariant();

    private static string SizeOf(long? bytes) => bytes is { } known ? Amounts.OfBytes(known) : "";
}
