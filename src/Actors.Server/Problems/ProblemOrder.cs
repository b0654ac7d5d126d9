using Actors.Operations;
using static Actors.Infrastructure.ProblemNames;

namespace Actors.Server.Problems;

/// <summary>Orders the names of problems by harm, and causes before their consequences.</summary>
internal static class ProblemOrder
{
    private static readonly string[] First =
    [
        // Storage calls fail, or give wrong answers.
        NoQuorum,
        WritesRefused,
        ReplicasDiffer,
        // Redundancy is lost, or is about to be.
        NodeUnreachable,
        NodeNotVoting,
        DiskNearlyFull,
        DiskOnNetwork,
        CertificateExpiring,
        UnderReplicated,
        // A silo fails the application's calls, or is silent.
        ProviderReplaced,
        DirectoryMixed,
        CallsRefused,
        SiloRefused,
        OrleansChanged,
        Overloaded,
        ProblemsUnknown,
        BackgroundStopped,
        SettingRejected,
        DataStranded,
        // A part of the application fails, or is late.
        StateUnreadable,
        StateRefused,
        MachineStopped,
        MachineWithoutSnapshots,
        QuotaNearlyFull,
        ReminderPaused,
        ReminderDelayed,
        ReminderBacklog,
        StreamCrashing,
        StreamDelayed,
        StreamFailures,
        ScheduleOverdue,
        ScheduleFailed,
        FeedForeign,
        FeedBehind,
        FeedRefused,
        // A disaster would lose more data.
        BackupDamaged,
        BackupClock,
        BackupOld,
    ];

    private static readonly string[] FollowFromNoQuorum =
    [
        UnderReplicated,
        Overloaded,
        BackgroundStopped,
        ReminderDelayed,
        ReminderBacklog,
        StreamDelayed,
        ScheduleOverdue,
        FeedBehind,
        BackupOld,
        BackupMissing,
        SweepBehind,
        PurgeWaiting,
        CleanupBehind,
        CompactionOverdue,
        ScrubOverdue,
        ZonesWaiting,
        ProblemsUnknown,
    ];

    /// <summary>Replaces the remedy of each consequence, which cannot help while its cause lasts.</summary>
    public static ProblemList WithCausesFirst(ProblemList list)
    {
        var hasQuorum = list.CountOf(NoQuorum) == 0;
        var down = list.Problems.Where(problem => problem.Name == NodeNotVoting).Select(problem => problem.Subject).ToHashSet();
        return list with { Problems = [.. list.Problems.Select(OfLaggard).Select(OfOutage)] };

        ClusterProblem OfLaggard(ClusterProblem problem) =>
            problem.Name == UnderReplicated && down.Contains(problem.Subject)
                ? problem with
                {
                    Detail = $"Node {problem.Subject} does not vote, so confirmed writes have one copy fewer.",
                    Remedy = $"Resolve {NodeNotVoting} first. The node then catches up by itself.",
                }
                : problem;

        ClusterProblem OfOutage(ClusterProblem problem) =>
            hasQuorum || !FollowFromNoQuorum.Contains(problem.Name) ? problem : problem with { Remedy = $"Resolve {NoQuorum} first." };
    }

    /// <summary>The lowest rank comes first. Housekeeping and the names of later releases share a rank.</summary>
    public static int RankOf(string name) => Array.IndexOf(First, name) is >= 0 and var rank ? rank : First.Length;
}
