using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>Show what subscriptions of streams did not take, and send it again.</summary>
internal static class StreamCommands
{
    private const int NameMax = 200;

    public static Command Create(Runner runner, OperatorProgram program) =>
        new ToolCommand("stream", "Failed stream events: those that a subscriber did not process in time.")
        {
            Failures(runner, program),
            Steer(
                runner,
                program,
                "resend",
                StreamOperations.Resend,
                "Resend failed events to the subscribers that have failed.",
                "sent again",
                mayBeAll: true
            ),
            // Nothing brings them back.
            Steer(runner, program, "remove", StreamOperations.Remove, "Remove failed events permanently.", "removed", mayBeAll: false),
        };

    private static ToolCommand Failures(Runner runner, OperatorProgram program)
    {
        var list = new ToolCommand("failures", "List the failed events, oldest first.", $"{program.Prefix}stream failures");
        runner.Handle(list, async (parsed, cancellationToken) =>
        {
            using var cluster = program.Open(parsed);
            string? gap = null;
            var failures = await cluster.AskAsync(
                node => node.GetStreamFailuresAsync(null, cancellationToken, told => gap = told),
                cancellationToken
            );
            var answer = new Answer(ExitCode.Done, failures, terminal => Print(failures, terminal));
            return gap is null ? answer : answer.Noting($"The list may be incomplete. {VisibleText.Of(gap)}");
        });
        return list;
    }

    private static void Print(IReadOnlyList<StreamFailureStatus> failures, Terminal terminal)
    {
        if (failures.Count == 0)
            terminal.Output.WriteLine("There are no dead letters.");
        foreach (var failure in failures)
        {
            var count = failure.Events == 1 ? "1 event" : $"{failure.Events} events";
            Line($"{failure.Provider} {failure.Id}: {count} of {failure.Stream}, at {failure.At.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC");
            Detail("subscriber", failure.Subscriber);
            Detail("subscription", failure.Subscription == Guid.Empty ? "all of the stream" : $"{failure.Subscription}");
            Detail("exception", failure.Exception);
            Detail("event", failure.Event);
        }

        void Detail(string name, string? text)
        {
            if (text is not null)
                Line($"  {name, -14}{text}");
        }

        void Line(string text) => terminal.Output.WriteLine(VisibleText.InLine(text));
    }

    private static ToolCommand Steer(
        Runner runner,
        OperatorProgram program,
        string name,
        Change<StreamOperations.Failure> change,
        string description,
        string done,
        bool mayBeAll
    )
    {
        var provider = new Argument<string>("PROVIDER")
        {
            Description = "The name of the stream provider.",
            CustomParser = result => Parsers.Name(result, NameMax)!,
        };
        var id = new Argument<long?>("ID")
        {
            Description = $"The ID from '{program.CommandOf("stream failures")}'.{(mayBeAll ? " Default: all of the provider." : "")}",
            CustomParser = result => Parsers.Number(result),
            Arity = ArgumentArity.ZeroOrOne,
        };
        var stream = new Option<string>("--stream")
        {
            Description = "Select all failures of this stream instead of one ID.",
            HelpName = "NAMESPACE/KEY",
        };
        var steer = new ToolCommand(name, description, $"{program.Prefix}stream {name} events 4096") { provider, id, stream };
        steer.Validators.Add(result =>
        {
            var (hasId, hasStream) = (result.GetResult(id)?.Tokens.Count > 0, result.GetResult(stream) is not null);
            if (hasId ? hasStream : !hasStream && !mayBeAll)
                result.AddError("Give either an ID or --stream.");
        });
        steer.Advice = $"'{program.CommandOf("stream failures")}' shows what is left.";
        runner.Handle(steer, async (parsed, cancellationToken) =>
        {
            using var cluster = program.Open(parsed);
            var (of, one, only) = (parsed.GetRequiredValue(provider), parsed.GetValue(id), parsed.GetValue(stream));
            var all = one is { } given
                ? [given]
                : from failure in await cluster.AskAsync(node => node.GetStreamFailuresAsync(of, cancellationToken), cancellationToken)
                where only is null || failure.Stream == only
                select failure.Id;
            var (count, refusal) = (0, (string?)null);
            // Another operator may have sent or removed one of them meanwhile: the others still wait.
            foreach (var each in all)
                if (await cluster.CallAsync(change, new(of, each), cancellationToken) is { Reason: var problem })
                    refusal = problem;
                else
                    count++;
            return refusal is null
                ? Answer.Line(ExitCode.Done, new { Provider = of, Count = count }, $"{count} {done}")
                : Answer.Failure(ExitCode.Lost, "refused", one is null ? $"{refusal} {count} {done}." : refusal);
        });
        return steer;
    }
}
