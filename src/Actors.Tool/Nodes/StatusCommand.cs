using System.CommandLine;
using Actors.Operations;
using Spectre.Console;

namespace Actors.Tool;

internal static class StatusCommand
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    public static Command Create(Runner runner, OperatorProgram program)
    {
        var watch = new Option<bool>("--watch")
        {
            Description = "Refresh every 2 seconds until interrupted, and show decisions per second.",
        };
        var check = new Option<bool>("--check") { Description = "Exit code 1 if there is a problem other than a notice." };
        var command = new ToolCommand(
            "status",
            "Show what the application can do now, the problems and their remedies, the state of each node, the progress of a change, "
                + "and the guests. Exit code 3 if registers have no quorum.",
            $"{program.Prefix}status",
            $"{program.Prefix}status --check",
            $"{program.Prefix}status --watch",
            $"{program.Prefix}status {program.Elsewhere} --json"
        )
        {
            watch,
            check,
        };
        command.Validators.Add(result =>
        {
            if (result.GetValue(watch) && result.GetValue(check))
                result.AddError("--check and --watch cannot be combined.");
        });
        foreach (var option in program.Options)
            command.Add(option);
        command.EndsWithReader = parsed => parsed.GetValue(watch);
        runner.Handle(command, async (parsed, cancellationToken) =>
        {
            using var cluster = program.Open(parsed);
            return parsed.GetValue(watch)
                ? await WatchAsync(runner, cluster, runner.AsJson(parsed), cancellationToken)
                : Of(await AskAsync(cluster, cancellationToken), parsed.GetValue(check), runner.Time.GetUtcNow());
        });
        return command;
    }

    private static Answer Of(ClusterStatus status, bool checks, DateTimeOffset now)
    {
        var exitCode =
            !status.Decides ? ExitCode.Unknown
            : checks && status.ProblemList.NeedsAttention ? ExitCode.Lost
            : ExitCode.Done;
        return new(exitCode, status, terminal => terminal.Console.Write(StatusTable.Of(status, decisions: null, now)));
    }

    private static async Task<Answer> WatchAsync(Runner runner, IClusterAccess cluster, bool asJson, CancellationToken cancellationToken)
    {
        var (rates, terminal) = (new DecisionRates(runner.Time), runner.Terminal);
        try
        {
            if (asJson)
                await RepeatAsync(async () => terminal.Output.WriteLine(terminal.JsonOf(await AskAsync(cluster, cancellationToken))));
            else if (terminal.IsOutputTerminal)
                await terminal
                    .Console.Live(new Text("Waiting for the first answer."))
                    .StartAsync(live => RepeatAsync(async () => live.UpdateTarget(await ShowAsync())));
            else
                await RepeatAsync(async () => terminal.Console.Write(await ShowAsync()));
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // That is how it ends.
        }
        return Answer.Printed;

        async Task<Spectre.Console.Rendering.IRenderable> ShowAsync()
        {
            try
            {
                var status = await AskAsync(cluster, cancellationToken);
                return StatusTable.Of(status, rates.Next(status), runner.Time.GetUtcNow(), terminal.IsOutputTerminal);
            }
            catch (Exception exception) when (exception is UnreachableException or RefusedException)
            {
                return new Text($"{runner.Time.GetUtcNow():HH:mm:ss}Z {VisibleText.Of(exception.Message)}\n");
            }
        }

        async Task RepeatAsync(Func<Task> show)
        {
            for (; ; await Task.Delay(Interval, runner.Time, cancellationToken))
                await show();
        }
    }

    private static async Task<ClusterStatus> AskAsync(IClusterAccess cluster, CancellationToken cancellationToken) =>
        (await LatestNode.FindAsync(cluster, cancellationToken)).Status;
}
