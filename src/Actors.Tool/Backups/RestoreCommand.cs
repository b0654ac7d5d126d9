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
        var command = new ToolCommand(
            "restore",
            "Restore a backup into a new, unused cluster whose nodes all run. Registers are available when the command ends. All locks "
                + "are then free, and new fencing tokens and versions exceed all earlier ones. Exit code 1 if the cluster refuses.",
            $"{program.Prefix}restore /backups --at \"10m ago\"",
            $"{program.Prefix}restore /backups/monday",
            $"{program.Prefix}restore /backups/monday {program.Elsewhere}"
        )
        {
            file,
            choice.At,
            keepAges,
        };
        foreach (var option in program.Options)
            command.Add(option);
        command.Advice = "Run the same command again: until it ends, no register answers.";
        runner.Handle(command, async (parsed, cancellationToken) =>
        {
            using var cluster = program.Open(parsed);
            var path = parsed.GetRequiredValue(file);
            var (keeps, expiring) = (parsed.GetValue(keepAges), 0L);
            var answer = (await choice.UseAsync(parsed, path, RestoreAsync, cancellationToken)).Noting("Restored: the cluster answers.");
            return expiring == 0 ? answer : BackupAnswer.With(answer, new RestoredExpiry(expiring, keeps));

            Task<Answer> RestoreAsync(IBackup backup) =>
                BackupAnswer.ShowAsync(runner, parsed, path, "The backup is being checked.", async progress =>
                {
                    var job = new BackupJob(new BackupRoute(cluster), progress, runner.Time) { KeepsAges = keeps };
                    var summary = await job.RestoreAsync(backup, cancellationToken);
                    expiring = summary.ExpiringStates;
                    return summary;
                });
        });
        return command;
    }
}
