using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>Restores the data directory of a stopped single node into a new cluster.</summary>
internal static class MoveCommand
{
    private const string Checking = "Checking the directory",
        Waiting = "Waiting for the new nodes",
        StartAdvice = "Start all new nodes with empty data directories and the option Restore, and give the address of one with --node.";

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250);

    public static Command Create(Runner runner, OperatorProgram program)
    {
        var directory = new Argument<string>("directory") { Description = "The data directory of the single node, which must be stopped." };
        var wait = new Option<TimeSpan?>("--wait")
        {
            Description = "Give up if the new nodes have not started after this time, such as 90s or 2h. Default: no limit.",
            HelpName = "DURATION",
            CustomParser = result => Parsers.Duration(result),
        };
        var newId = new Option<string>("--new-cluster-id")
        {
            Description = "The ClusterId of the new nodes, if the application changes to that id. Default: the id of the single node.",
            HelpName = "ID",
        };
        var command = new ToolCommand(
            "move",
            "Copy all data of a stopped single node into a new cluster. Waits until the new nodes run, with empty data directories and "
                + "the option Restore, fills them, and verifies each copy before they serve. Then the single node no longer starts. "
                + "Exit code 1 if the directory is in use, the ClusterId differs or the cluster refuses, and 3 after --wait.",
            $"{program.Prefix}move data/localhost",
            $"{program.Prefix}move data/localhost {program.Elsewhere}"
        )
        {
            directory,
            wait,
            newId,
        };
        command.Advice = "Run the same command again. The directory is unchanged.";
        runner.Handle(command, async (parsed, cancellationToken) =>
        {
            using var cluster = program.Open(parsed);
            var (path, isVisible, answer) = (parsed.GetRequiredValue(directory), !runner.AsJson(parsed), Answer.Printed);
            await ProgressLine.ShowAsync(runner.Terminal.ErrorConsole, isVisible, $"{Checking}.", async show =>
            {
                using var node = await StoppedNode.OpenAsync(path, Stage(Checking), runner.Time, cancellationToken);
                show($"{Waiting}.");
                if (await WaitAsync(cluster, parsed.GetValue(wait), ShowWait, runner.Time, cancellationToken) is { } late)
                {
                    answer = Answer.Failure(ExitCode.Unknown, "not-ready", $"{late} {StartAdvice}");
                    return;
                }
                if ((parsed.GetValue(newId) ?? node.ClusterId) is { } clusterId)
                    await RequireClusterIdAsync(cluster, clusterId, cancellationToken);
                var job = new BackupJob(new BackupRoute(cluster), Stage("Copying"), runner.Time)
                {
                    // For the application, a move is a restart.
                    KeepsAges = true,
                    IsDrill = node.IsDrill,
                    Verification = Stage("Verifying"),
                };
                var moved = await RestoreAsync(job, node, cancellationToken);
                answer = AnswerOf(path, moved, node.IsDrill, node.TryMarkAsMoved());

                void ShowWait(string reason) => show(VisibleText.InLine($"{Waiting}. {reason}"));

                Told<BackupProgress> Stage(string name) => new(line => show($"{name}: {line}"));
            });
            return answer;
        });
        return command;
    }

    /// <returns>What the restore still waits for when the time is up; null if it can begin.</returns>
    private static async Task<string?> WaitAsync(
        IClusterAccess cluster,
        TimeSpan? limit,
        Action<string> show,
        TimeProvider time,
        CancellationToken token
    )
    {
        for (var began = time.GetTimestamp(); await FindWaitAsync(cluster, token) is { } reason; await Task.Delay(Pause, time, token))
        {
            if (time.GetElapsedTime(began) >= limit)
                return reason;
            show(reason);
        }
        return null;
    }

    private static async Task<string?> FindWaitAsync(IClusterAccess cluster, CancellationToken token)
    {
        try
        {
            return await cluster.CallAsync(BackupOperations.FindRestoreWaits, new(), token) is [_, ..] all
                ? all.Aggregate(ShellText.Append)
                : null;
        }
        catch (UnreachableException exception) when (IsAbsence(exception))
        {
            return exception.Message;
        }
    }

    /// <summary>Waiting does not help if a node answers, but disagrees about TLS.</summary>
    private static bool IsAbsence(UnreachableException exception) =>
        exception.InnerException is not HttpRequestException failure
        || failure.HttpRequestError is HttpRequestError.ConnectionError or HttpRequestError.NameResolutionError;

    /// <summary>A cluster keeps its id, so the new nodes would refuse the application permanently.</summary>
    private static async Task RequireClusterIdAsync(IClusterAccess cluster, string expected, CancellationToken token)
    {
        if ((await cluster.AskAsync(node => node.GetStatusAsync(token), token)).ClusterId is { } found && found != expected)
            throw new BackupException(
                $"The application has the ClusterId '{expected}', and the new nodes have '{found}', so they would refuse it. Nothing was "
                    + "moved. If the application changes to the id of the new nodes, name that id with --new-cluster-id. Otherwise stop "
                    + "the new nodes, and delete their data directories. With TLS, make certificates for the application's id (option "
                    + "--id of 'actors certificates init'). Then start the nodes with that id as Orleans:ClusterId, or actors-node with "
                    + $"--cluster-id {ShellText.Quote(expected)}"
            );
    }

    private static async Task<BackupSummary> RestoreAsync(BackupJob job, StoppedNode node, CancellationToken cancellationToken)
    {
        try
        {
            return await job.RestoreAsync(node, cancellationToken);
        }
        // The nodes advise the options of 'restore'.
        catch (BackupException refusal) when (refusal.Message.Contains("Finish it with --at", StringComparison.Ordinal))
        {
            throw new BackupException(
                "The new nodes have a part of other data: of a restore, or of a move after which the single node has run again. Stop "
                    + "the new nodes, delete their data directories, start them again, and repeat the command.",
                refusal
            );
        }
    }

    private static Answer AnswerOf(string path, BackupSummary moved, bool isDrill, bool isMarked) =>
        Answer.Line(
            ExitCode.Done,
            new
            {
                Directory = path,
                moved.Registers,
                moved.Bytes,
                Drill = isDrill,
            },
            $"moved: {Amounts.Of(moved.Registers, "register")}, {Amounts.OfBytes(moved.Bytes)}, verified on the new nodes. "
                + $"The cluster serves the data{(isDrill ? ", and is still a drill" : "")}.\n"
                + (isMarked ? "The single node no longer starts." : "Do not start the single node again: its directory is not writable.")
                + $" Delete '{path}' once the new cluster has a backup."
        );
}
