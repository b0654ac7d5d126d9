using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

internal static class CompactCommand
{
    private const int NamedMax = 20;

    public static Command Create(Runner runner, OperatorProgram program)
    {
        var command = new ToolCommand(
            "compact",
            "Erase cleared and overwritten state, and delivered events past their retention, from the files of all nodes now, while they "
                + "serve. Without this command, each node does so within its option CompactWithin. Older backups keep that data. Exit "
                + "code 3 if a node is down, else 1 if not all state is erased. The output names the ids and events that stay, and the "
                + "feeds that are behind.",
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
                    node => node.CompactAsync(now => show(VisibleText.Of(now.Progress())), cancellationToken),
                    cancellationToken
                )
            );
            return AnswerOf(status, Math.Round(runner.Time.GetElapsedTime(began).TotalSeconds, 1), runner.Time);
        });
        return command;
    }

    private static Answer AnswerOf(CompactionStatus status, double seconds, TimeProvider time)
    {
        var summary = status.Summary();
        var isDown = status.Nodes.Any(node => node.State == CompactionState.Down);
        var answer = new Answer(
            summary.IsDone ? ExitCode.Done
                : isDown ? ExitCode.Unknown
                : ExitCode.Lost,
            new
            {
                Done = summary.IsDone,
                status.Nodes,
                status.SweepProblem,
                Seconds = seconds,
                summary.KeptIdCount,
                summary.KeptIds,
                summary.KeptData,
                FeedsBehind = status.Feeds?.Select(feed => feed.Name) ?? [],
            },
            terminal => new Columns("node", ">before", ">after", "result").Write(terminal.Output, status.Nodes.Select(RowOf))
        );
        answer = answer.Noting(
            summary.Problem ?? $"No node's files have a state that was cleared or overwritten before this command. It took {seconds:0.0} s."
        );
        foreach (var kept in summary.KeptData)
            answer = answer.Noting(
                VisibleText.InLine(
                    $"kept: {kept.Subject}{(kept.Until is { } end ? $", until {Moments.Show(end, time)}" : "")}. {kept.Reason}"
                )
            );
        return summary.KeptIdCount == 0
            ? answer
            : answer.Noting(
                $"kept: The stores keep the ids of {Amounts.Of(summary.KeptIdCount, "grain")} permanently, because of a [Fence] or a clear "
                    + "in a storage with MoveFrom."
                    + string.Concat(summary.KeptIds.Take(NamedMax).Select(id => $"\n  {VisibleText.InLine(id)}"))
                    + (summary.KeptIdCount > NamedMax ? $"\n  and more: --json names up to {KeptGrains.NamedMax:N0}" : "")
            );
    }

    private static string[] RowOf(NodeCompaction node) =>
        [node.Name, SizeOf(node.BytesBefore), SizeOf(node.BytesAfter), node.Detail is { } why ? $"{StateOf(node)}: {why}" : StateOf(node)];

    private static string StateOf(NodeCompaction node) => node.State.ToString().ToLowerInvariant();

    private static string SizeOf(long? bytes) => bytes is { } known ? Amounts.OfBytes(known) : "";
}
