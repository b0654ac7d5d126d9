using System.CommandLine;
using System.Diagnostics;
using Actors.Infrastructure;
using Actors.Operations;
using Spectre.Console;

namespace Actors.Tool;

/// <summary>A change of the nodes of a cluster. Its command asks for the change, shows how far it is, and ends when it is done.</summary>
/// <param name="Node">The node; null if none in particular changes.</param>
/// <param name="Ask">Asks for the change, even if other nodes may be down; returns why it is refused.</param>
/// <param name="Progress">How far it is; null when it is done.</param>
/// <param name="Done">What to say then, with the time that it took and the epoch.</param>
internal sealed record ChangeCommand(
    string? Node,
    Func<OperatorClient, bool, CancellationToken, Task<string?>> Ask,
    Func<ClusterStatus, string?> Progress,
    Func<TimeSpan, long, string> Done
)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500),
        LogInterval = TimeSpan.FromSeconds(5);

    /// <summary>Finds an answer that makes the change needless; null if there is none.</summary>
    public Func<ParseResult, IClusterAccess, CancellationToken, Task<Answer?>>? Skip { get; init; }

    /// <summary>Makes the command.</summary>
    /// <param name="of">The change that the argument names.</param>
    public static Command Command<T>(
        Runner runner,
        OperatorProgram program,
        string name,
        string description,
        Argument<T> what,
        Func<T, ChangeCommand> of,
        params string[] examples
    )
    {
        var othersMayBeDown = new Option<bool>("--others-may-be-down")
        {
            Description =
                "Proceed although another node does not vote. If that node's disk is lost too, decisions that only the lost stores held "
                + "are lost permanently.",
        };
        return Handle(runner, program, new ToolCommand(name, description, examples) { what, othersMayBeDown }, parsed =>
            (of(parsed.GetRequiredValue(what)), parsed.GetValue(othersMayBeDown))
        );
    }

    /// <summary>Makes the command of a change that cannot proceed while a node is down. Its argument is optional.</summary>
    /// <inheritdoc cref="Command"/>
    public static Command CommandForAllNodes<T>(
        Runner runner,
        OperatorProgram program,
        string name,
        string description,
        Argument<T> what,
        Func<T?, ChangeCommand> of,
        params string[] examples
    ) => Handle(runner, program, new ToolCommand(name, description, examples) { what }, parsed => (of(parsed.GetValue(what)), false));

    private static ToolCommand Handle(
        Runner runner,
        OperatorProgram program,
        ToolCommand command,
        Func<ParseResult, (ChangeCommand Change, bool OthersMayBeDown)> read
    )
    {
        foreach (var option in program.Options)
            command.Add(option);
        command.Advice =
            $"The change either continues or has not begun: '{program.CommandOf("status")}' shows it, and the same command again "
            + "changes nothing.";
        runner.Handle(command, async (parsed, cancellationToken) =>
        {
            using var cluster = program.Open(parsed);
            var (change, force) = read(parsed);
            if (change.Skip is { } skip && await skip(parsed, cluster, cancellationToken) is { } skipped)
                return skipped;
            if (await cluster.AskAsync(node => change.Ask(node, force, cancellationToken), cancellationToken) is { } refusal)
                return Answer.Failure(ExitCode.Lost, "refused", refusal);
            var watch = Stopwatch.StartNew();
            await change.FollowAsync(runner, cluster, !runner.AsJson(parsed), cancellationToken);
            var status = await StatusOf(cluster, cancellationToken);
            var answer = Answer.Line(
                ExitCode.Done,
                new
                {
                    change.Node,
                    status.Epoch,
                    Seconds = Math.Round(watch.Elapsed.TotalSeconds, 1),
                },
                change.Done(watch.Elapsed, status.Epoch)
            );
            return status.Problems.FirstOrDefault(IsOfLayout) is { } fragile
                ? answer.Noting($"{fragile.Name}: {fragile.Subject}. {fragile.Detail} {fragile.Remedy}")
                : answer;
        });
        return command;
    }

    private static bool IsOfLayout(ClusterProblem problem) =>
        problem.Name is ProblemNames.LayoutFragile or ProblemNames.ZoneTooLarge or ProblemNames.ZonesUneven;

    /// <summary>How far a node is that inherits before it votes; null if it votes.</summary>
    public static string? UntilVotes(ClusterStatus state, string name) =>
        state.Nodes.FirstOrDefault(node => node.Name == name) switch
        {
            { Votes: true } => null,
            { Inherits: { } inherits } => $"{name} {inherits}",
            { Cause: { } cause } => $"{name} does not vote yet: {cause}",
            _ => $"{name} does not vote yet.",
        };

    /// <summary>How far the nodes are that inherit while they vote; null if all have everything.</summary>
    public static string? UntilSettled(ClusterStatus state)
    {
        if (state.Settled)
            return null;
        var heirs = state.Nodes.Where(node => node.Inherits is not null).Select(node => $"{node.Name} {node.Inherits}").ToList();
        var silent = state.Nodes.Where(node => node.State == NodeState.Silent).Select(node => node.Name).ToList();
        return heirs.Count > 0 ? string.Join("; ", heirs)
            : silent.Count > 0 ? $"The change is not settled yet. {string.Join(", ", silent)} must answer first."
            : "The change is not settled yet.";
    }

    /// <summary>Where a person watches, one line shows how far it is; otherwise there is one now and then.</summary>
    private async Task FollowAsync(Runner runner, IClusterAccess cluster, bool visible, CancellationToken cancellationToken)
    {
        var console = runner.Terminal.ErrorConsole;
        if (!visible)
            await WaitAsync(_ => { }, Interval);
        else if (console.Profile.Capabilities.Interactive && console.Profile.Out.IsTerminal)
            await console
                .Status()
                .StartAsync("The change is decided.", status => WaitAsync(line => status.Status(ProgressLine.MarkupOf(line)), Interval));
        else
            await WaitAsync(console.WriteLine, LogInterval);

        async Task WaitAsync(Action<string> show, TimeSpan interval)
        {
            while (Progress(await StatusOf(cluster, cancellationToken)) is { } state)
            {
                show(VisibleText.Of(state));
                await Task.Delay(interval, runner.Time, cancellationToken);
            }
        }
    }

    private static Task<ClusterStatus> StatusOf(IClusterAccess cluster, CancellationToken cancellationToken) =>
        cluster.AskAsync(node => node.GetStatusAsync(cancellationToken), cancellationToken);
}
