using System.CommandLine;
using System.Globalization;
using Actors.Operations;

namespace Actors.Tool;

internal static class LogTailCommand
{
    private const int SlotsDefault = 20,
        NameMax = 470;

    public static Command Create(Runner runner, OperatorProgram program)
    {
        var name = new Argument<string>("NAME")
        {
            Description = "The name of the log: 1 to 470 characters.",
            CustomParser = result => Parsers.Name(result, NameMax)!,
        };
        var from = new Option<long?>("--from")
        {
            Description = $"The first slot to show. Default: the last {SlotsDefault}.",
            HelpName = "SLOT",
            CustomParser = result => Parsers.Number(result),
        };
        var follow = new Option<bool>("--follow") { Description = "Keep printing new slots until interrupted." };
        var tail = new ToolCommand(
            "tail",
            "Show the latest slots of a log, each as a line of JSON.",
            $"{program.Prefix}log tail orders",
            $"{program.Prefix}log tail orders --from 0 --output orders.jsonl",
            $"{program.Prefix}log tail orders --follow"
        )
        {
            name,
            from,
            follow,
        };
        tail.AddOutput();
        tail.EndsWithReader = _ => true;
        runner.Handle(tail, async (parsed, cancellationToken) =>
        {
            using var cluster = program.Open(parsed);
            var next = parsed.GetValue(from) ?? -SlotsDefault;
            try
            {
                return await cluster.AskAsync(PrintAsync, cancellationToken);
            }
            catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested && parsed.GetValue(follow))
            {
                return Answer.Printed;
            }

            // If the node dies, another one goes on after the last slot that was shown.
            async Task<Answer> PrintAsync(OperatorClient node)
            {
                await foreach (
                    var line in node.ReadLogAsync(new(parsed.GetRequiredValue(name), next, parsed.GetValue(follow)), cancellationToken)
                )
                {
                    runner.Terminal.Output.WriteLine(line);
                    next = SlotOf(line) + 1;
                }
                return Answer.Printed;
            }
        });
        return new ToolCommand("log", "Replicated logs.") { tail };
    }

    /// <summary>Each line begins with the number of its slot: <c>{"slot":17,</c></summary>
    private static long SlotOf(string line) =>
        long.Parse(
            line.AsSpan(line.IndexOf(':') + 1, line.IndexOf(',') - line.IndexOf(':') - 1),
            NumberStyles.None,
            CultureInfo.InvariantCulture
        );
}
