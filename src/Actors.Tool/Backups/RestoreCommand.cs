using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

internal static class RestoreCommand
{
    public static Command Create(Runner runner, OperatorProgram program)
    {
        var file = BackupCommand.FileArgument();
        var choice = new BackupChoice(runner);
        var keepAges = new Option<bool>("--keep-ages")
        {
            Description =
                "Let states expire by the time of their last write before the backup. Default: each gets its full ExpireAfter again.",
        };
        var drill = new Option<bool>("--drill")
        {
            Description =
                "Serve the data, but run no reminder, schedule, singleton, durable job, stream delivery, feed or MoveFrom copy, "
                + "and continue no backups, until 'actors promote'.",
        };
        var once = program.JobOption(
            "--once",
            "For a job that may run again: succeed without reading the backup if the cluster was restored before, and all nodes vote.",
            "ACTORS_ONCE",
            value => value.Equals("true", StringComparison.OrdinalIgnoreCase)
        );
        var command = new ToolCommand(
            "restore",
            "Restore a backup into a new, unused cluster whose nodes all run. Registers are available when the command ends. All locks "
                + "are then free, and new fencing tokens and versions exceed all earlier ones. Exit code 1 if the cluster refuses.",
            $"{program.Prefix}restore /backups --at \"10m ago\"",
            $"{program.Prefix}restore /backups --drill",
            $"{program.Prefix}restore /backups/monday",
            $"{program.Prefix}restore /backups/monday {program.Elsewhere}"
        )
        {
            file,
            choice.At,
            choice.Timeline,
            drill,
            keepAges,
            once,
        };
        foreach (var option in program.Options)
            command.Add(option);
        command.Advice = "Run the same command again: until it ends, no register answers.";
        runner.Handle(command, async (parsed, cancellationToken) =>
        {
            using var cluster = program.Open(parsed);
            if (
                parsed.GetValue(once)
                && IsRestored(await cluster.AskAsync(node => node.GetStatusAsync(cancellationToken), cancellationToken))
            )
                return Answer.Line(ExitCode.Done, new { Skipped = true }, "skipped: The cluster was restored before, and serves its data.");
            var path = parsed.GetRequiredValue(file);
            var (keeps, expiring) = (parsed.GetValue(keepAges), 0L);
            var isDrill = parsed.GetValue(drill);
            IReadOnlyList<string> work = [];
            var answer = await choice.UseAsync(parsed, path, isHarmless: isDrill, RestoreAsync, cancellationToken);
            answer = answer.Noting(
                isDrill
                    ? "Restored as a drill: the cluster serves the data. 'actors promote' starts its background work."
                    : "Restored: the cluster serves the data."
            ) with
            {
                Json = (BackupAnswer)answer.Json! with { Drill = isDrill, Work = work },
            };
            return expiring == 0 ? answer : BackupAnswer.With(answer, new RestoredExpiry(expiring, keeps));

            void Announce(IReadOnlyList<string> names)
            {
                work = names;
                var all = string.Join(", ", names);
                if (names.Count > 0 && !runner.AsJson(parsed))
                    runner.Terminal.Error.WriteLine(
                        VisibleText.InLine(isDrill ? $"The drill holds back: {all}." : $"About to start: {all}. For a trial, use --drill.")
                    );
            }

            Task<Answer> RestoreAsync(IBackup backup) =>
                BackupAnswer.ShowAsync(runner, parsed, path, "The backup is being checked.", async progress =>
                {
                    var job = new BackupJob(new BackupRoute(cluster), progress, runner.Time)
                    {
                        KeepsAges = keeps,
                        IsDrill = isDrill,
                        OnOpening = Announce,
                    };
                    var summary = await job.RestoreAsync(backup, cancellationToken);
                    expiring = summary.ExpiringStates;
                    return summary;
                });
        });
        return command;
    }

    /// <summary>A node that does not vote may still wait for the last step of an interrupted restore.</summary>
    private static bool IsRestored(ClusterStatus status) =>
        status.Identity is { } identity && status.Timeline != new Timeline(identity, []).Id && status.Nodes.All(node => node.Votes);
}
