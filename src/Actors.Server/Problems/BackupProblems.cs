using Actors.Infrastructure;
using Actors.Operations;

namespace Actors.Server.Problems;

/// <summary>Reports a cluster whose backups have stopped, or have never begun.</summary>
internal static class BackupProblems
{
    private const string Subject = "the cluster";

    public static Finding? Find(ClusterSurvey survey, DateTimeOffset now) =>
        survey.Backups.ToStatus() switch
        {
            { Every: { } every } last when last.OverdueAt <= now => new(
                ProblemNames.BackupOld,
                Subject,
                FormattableString.Invariant($"Its last backup is as of {last.TakenAt.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC, ")
                    + $"and it expects one every {Amounts.OfTime(every)}. A restore would lose all later writes.",
                "Read the log of 'actors backup', and start it again. If you now back up less often, run 'actors backup expect TIME'.",
                last.OverdueAt
            ),
            null when IsMissing(survey) => new(
                ProblemNames.BackupMissing,
                Subject,
                "It has data, and knows of no backup.",
                "Run 'actors backup DIRECTORY --follow'. If the data needs no backup, run 'actors backup expect none'.",
                survey.Since
            ),
            _ => null,
        };

    private static bool IsMissing(ClusterSurvey survey) =>
        survey.Backups.Expected is not { Every: null }
        && survey.Statuses.Values.Any(node => node is { Problem: null, Details.LacksBackup: true });
}
