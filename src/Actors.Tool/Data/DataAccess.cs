using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>Runs the commands about stored data, against the cluster or a backup.</summary>
/// <param name="runner">Runs them.</param>
/// <param name="program">Reaches the cluster.</param>
/// <param name="timeout">The option that says how long a call is repeated.</param>
/// <param name="nodes">What answers in place of the cluster's nodes; null for those.</param>
internal sealed class DataAccess(Runner runner, OperatorProgram program, Option<double> timeout, IReadOnlyList<ILiveData>? nodes)
{
    public Runner Runner => runner;

    public async Task<ClusterStatus> GetStatusAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        using var cluster = program.Open(parsed);
        return await cluster.AskAsync(node => node.GetStatusAsync(cancellationToken), cancellationToken);
    }

    /// <summary>Gives a command a body that needs the cluster. No node is asked before the body asks.</summary>
    public ToolCommand Live(ToolCommand command, Func<ParseResult, ILiveData, CancellationToken, Task<Answer>> body)
    {
        runner.Handle(command, (parsed, cancellationToken) => AskClusterAsync(parsed, body, cancellationToken));
        return command;
    }

    /// <summary>Gives a command the options <c>--backup</c> and <c>--at</c>, and a body that only reads.</summary>
    public ToolCommand Stored(ToolCommand command, Func<ParseResult, IStoredData, CancellationToken, Task<Answer>> body)
    {
        var backup = new Option<string>("--backup")
        {
            Description = "Read this backup, or directory of backups, instead of the cluster; '-' reads it from the standard input.",
            HelpName = "PATH",
        };
        var choice = new BackupChoice(runner);
        command.Add(backup);
        command.Add(choice.At);
        command.Add(choice.Timeline);
        runner.Handle(command, async (parsed, cancellationToken) =>
        {
            return parsed.GetValue(backup) is { } path ? await choice.UseAsync(parsed, path, isHarmless: true, ReadAsync, cancellationToken)
                : !choice.IsGiven(parsed) ? await AskClusterAsync(parsed, body, cancellationToken)
                : throw new UsageException(
                    "--timeline or --at needs --backup with the directory of the backups: the cluster has only the present."
                );

            async Task<Answer> ReadAsync(IBackup chosen)
            {
                var tell = ProgressLine.NowAndThen(runner.Terminal.ErrorConsole, !runner.AsJson(parsed));
                await using var reader = new BackupReader(chosen, tell, runner.Time);
                return await body(parsed, reader, cancellationToken);
            }
        });
        return command;
    }

    private async Task<Answer> AskClusterAsync(
        ParseResult parsed,
        Func<ParseResult, ILiveData, CancellationToken, Task<Answer>> body,
        CancellationToken cancellationToken
    )
    {
        using var cluster = program.Open(parsed);
        var data = new FailoverData(new(FindAsync), TimeSpan.FromSeconds(parsed.GetValue(timeout)), runner.Time);
        return await body(parsed, data, cancellationToken);

        async Task<IReadOnlyList<ILiveData>> FindAsync()
        {
            if (nodes is not null)
                return nodes;
            // It tells the other nodes.
            await cluster.AskAsync(node => node.GetStatusAsync(cancellationToken), cancellationToken);
            return await cluster.FindAsync(cancellationToken);
        }
    }
}
