using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>Show which process holds a lock, or leads.</summary>
internal static class HolderCommands
{
    private const int NameMax = 256;

    public static Command Lock(Runner runner, OperatorProgram program) =>
        Create(
            runner,
            program,
            "lock",
            "Locks.",
            "Show the holder of a lock. Exit code 1 if the lock is free.",
            async (node, name, token) =>
                await node.CallAsync(RegisterOperations.FindLock, new(name), token) is { } held
                    ? Answer.Line(
                        ExitCode.Done,
                        held,
                        $"{held.Owner} holds the lock with token {held.Token} until {held.ExpiresAt.UtcDateTime:yyyy-MM-dd HH:mm:ss.fff}Z"
                    )
                    : Answer.Without(ExitCode.Lost, new { Name = name }, $"Lock '{name}' is free.")
        );

    public static Command Leader(Runner runner, OperatorProgram program) =>
        Create(
            runner,
            program,
            "leader",
            "Leaders of cluster singletons.",
            "Show which node runs a cluster singleton. Exit code 1 if none does.",
            async (node, name, token) =>
                await node.CallAsync(RegisterOperations.FindLeader, new(name), token) is { } leader
                    ? Answer.Line(
                        ExitCode.Done,
                        new
                        {
                            Name = name,
                            leader.Node,
                            leader.Token,
                        },
                        $"{leader.Node} leads with token {leader.Token}"
                    )
                    : Answer.Without(ExitCode.Lost, new { Name = name }, $"No node leads '{name}'.")
        );

    private static ToolCommand Create(
        Runner runner,
        OperatorProgram program,
        string kind,
        string description,
        string shows,
        Func<OperatorClient, string, CancellationToken, Task<Answer>> ask
    )
    {
        var name = new Argument<string>("NAME")
        {
            Description = $"1 to {NameMax} characters.",
            CustomParser = result => Parsers.Name(result, NameMax)!,
        };
        var show = new ToolCommand("show", shows, $"{program.Prefix}{kind} show nightly-job") { name };
        runner.Handle(show, async (parsed, cancellationToken) =>
        {
            using var cluster = program.Open(parsed);
            return await cluster.AskAsync(node => ask(node, parsed.GetRequiredValue(name), cancellationToken), cancellationToken);
        });
        return new ToolCommand(kind, description) { show };
    }
}
