using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>Show and steer the feeds of state.</summary>
internal static class FeedCommands
{
    private const int NameMax = 100,
        NamedMax = 20;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250);

    public static Command Create(Runner runner, OperatorProgram program)
    {
        return new ToolCommand("feed", "Change data capture: feeds keep a database or an index in sync with grain state.")
        {
            List(runner, program),
            Steer(
                FeedOperations.Pause,
                "pause",
                "Stop a feed until it is resumed, and cancel a call of its handler that hangs. No change is lost.",
                "is paused"
            ),
            Steer(FeedOperations.Resume, "resume", "Continue a paused feed.", "is resumed"),
            Steer(
                FeedOperations.Rebuild,
                "rebuild",
                "Start a backfill: deliver all states again, then remove the other rows of the target.",
                "will backfill all its states"
            ),
            Steer(
                FeedOperations.Adopt,
                "adopt",
                "Take over a target that belongs to another cluster or writer, and replace all its data with this cluster's states.",
                "will take over its target"
            ),
            Steer(FeedOperations.Remove, "remove", "Forget a feed that no silo has any more. Its target stays as it is.", "is removed"),
            Wait(runner, program),
        };

        ToolCommand Steer(Change<Named> change, string action, string description, string done)
        {
            var name = Name();
            var command = new ToolCommand(action, description, $"{program.Prefix}feed {action} search") { name };
            command.Advice = $"'{program.CommandOf("feed list")}' shows whether it has taken effect.";
            runner.Handle(command, async (parsed, cancellationToken) =>
            {
                using var cluster = program.Open(parsed);
                var feed = parsed.GetRequiredValue(name);
                return await cluster.CallAsync(change, new(feed), cancellationToken) is { Reason: var refusal }
                    ? Answer.Failure(ExitCode.Lost, "refused", refusal)
                    : Answer.Line(ExitCode.Done, new { Name = feed, Action = action }, $"Feed '{feed}' {done}.");
            });
            return command;
        }
    }

    private static Argument<string> Name() =>
        new("NAME") { Description = "The name of the feed.", CustomParser = result => Parsers.Name(result, NameMax)! };

    private static ToolCommand List(Runner runner, OperatorProgram program)
    {
        var command = new ToolCommand("list", "List the feeds, their lag, and their dead-lettered states.", $"{program.Prefix}feed list");
        runner.Handle(command, async (parsed, cancellationToken) =>
        {
            using var cluster = program.Open(parsed);
            var feeds = await cluster.CallAsync(FeedOperations.List, new(), cancellationToken);
            return feeds is []
                ? Answer.Line(ExitCode.Done, new { Feeds = feeds }, "The cluster has no feeds: no silo has called AddStateFeed.")
                : new Answer(ExitCode.Done, new { Feeds = feeds }, terminal => Print(feeds, terminal.Output));
        });
        return command;
    }

    private static void Print(IReadOnlyList<FeedStatus> feeds, TextWriter output)
    {
        new Columns("feed", "states", "silo", ">lag", "phase").Write(
            output,
            feeds.Select(feed =>
                new[] { feed.Name, feed.States, feed.Silo ?? "", feed.LagSeconds is { } lag ? $"{lag:N1} s" : "", feed.Doing }
            )
        );
        foreach (var feed in feeds.Where(feed => feed.Detail is not null || feed.SetAside.Count > 0))
        {
            output.WriteLine();
            output.WriteLine(VisibleText.InLine(feed.Hindrance));
            foreach (var state in feed.SetAside.Take(NamedMax))
                output.WriteLine(
                    VisibleText.InLine($"  {state.Grain}, {(state.IsDeleted ? "deletion of " : "")}state '{state.State}': {state.Reason}")
                );
            if (feed.SetAside.Count > NamedMax)
                output.WriteLine("  and more: --json names up to 1,000");
        }
    }

    private static ToolCommand Wait(Runner runner, OperatorProgram program)
    {
        var name = Name();
        var command = new ToolCommand(
            "wait",
            "Wait until the target has every write that was confirmed before, however long that takes.",
            $"{program.Prefix}feed wait search"
        )
        {
            name,
        };
        command.Advice = "Run the same command again.";
        runner.Handle(command, async (parsed, cancellationToken) =>
        {
            using var cluster = program.Open(parsed);
            var feed = parsed.GetRequiredValue(name);
            var show = ProgressLine.NowAndThen(runner.Terminal.ErrorConsole, !runner.AsJson(parsed));
            var began = runner.Time.GetTimestamp();
            while (true)
            {
                var (status, hasPassed) = await cluster.CallAsync(
                    FeedOperations.Await,
                    new(feed, (uint)runner.Time.GetElapsedTime(began).TotalSeconds),
                    cancellationToken
                );
                if (hasPassed && status.SetAside is [])
                    return Answer.Line(
                        ExitCode.Done,
                        status,
                        VisibleText.InLine($"The target of feed '{feed}' has all writes so far. {status.Detail}".TrimEnd())
                    );
                show(VisibleText.InLine(status.Hindrance));
                await Task.Delay(Pause, runner.Time, cancellationToken);
            }
        });
        return command;
    }
}
