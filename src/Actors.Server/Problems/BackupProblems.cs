using Actors.Infrastructure;
using Actors.Operations;

namespace Actors.Server.Problems;

/// <summary>Reports a cluster whose backups have stopped, or have never begun, and what its follower has found.</summary>
internal static class BackupProblems
{
    private const string Subject = "the cluster";

    public static Finding?[] Find(ClusterSurvey survey, DateTimeOffset now)
    {
        var reported = survey.Backups.Reported;
        return
        [
            FindLate(survey, now),
            Of(
                ProblemNames.BackupDamaged,
                reported?.Report.Damage,
                reported is { Report.IsDenied: true }
                    ? "Correct the owner of the files with chown, and restart the follower. Keep the chain."
                    : "Check the volume. Replace the file with its off-site copy, or delete the chain: actors backup delete FOLDER"
            ),
            Of(ProblemNames.BackupClock, reported?.Report.Clock, "Set the clock that is wrong."),
            Of(
                ProblemNames.BackupKept,
                reported?.Report.Kept,
                "Erased states stay in these backups. Delete the chains that you do not need. "
                    + "The list has the commands: actors backup list DIRECTORY"
            ),
        ];

        Finding? Of(string name, string? detail, string remedy) =>
            detail is null ? null : new(name, Subject, detail, remedy, reported!.Since);
    }

    /// <summary>The notice of a restore drill, if the cluster is one.</summary>
    public static IEnumerable<ClusterProblem> OfDrill(Timeline? timeline)
    {
        const string Detail =
            "This restore drill runs no reminder, schedule, singleton, durable job, stream delivery, feed or MoveFrom copy.";
        if (timeline is { IsDrill: true, RestoredAt: { } since })
            yield return ProblemReport.ProblemOf(
                new(ProblemNames.Drill, Subject, Detail, "If the cluster is to replace production, run 'actors promote'."),
                since
            );
    }

    private static Finding? FindLate(ClusterSurvey survey, DateTimeOffset now) =>
        survey.Backups.ToStatus() switch
        {
            { Every: { } every } last when last.OverdueAt <= now => new(
                ProblemNames.BackupOld,
                Subject,
                FormattableString.Invariant($"The last backup is as of {last.TakenAt.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC, ")
                    + $"and the cluster expects one every {Amounts.OfTime(every)}. A restore would lose all later writes.",
                "Read the log of 'actors backup', and start it again. If you now back up less often, run: actors backup expect TIME",
                last.OverdueAt
            ),
            null when IsMissing(survey) => new(
                ProblemNames.BackupMissing,
                Subject,
                "This cluster has never been backed up.",
                "If the data needs no backup, set 'actors backup expect' to none. Otherwise run: actors backup DIRECTORY --follow",
                survey.Since
            ),
            _ => null,
        };

    private static bool IsMissing(ClusterSurvey survey) =>
        survey.Backups.Expected is not { Every: null }
        && survey.Statuses.Values.Any(node => node is { Problem: null, Details.LacksBackup: true });
}
