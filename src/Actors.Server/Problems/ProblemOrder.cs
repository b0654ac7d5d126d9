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
        CertificateExpiring,
        UnderReplicated,
        // A silo fails the application's calls.
        ProviderReplaced,
        CallsRefused,
        SiloRefused,
        OrleansChanged,
        Overloaded,
        BackgroundStopped,
        SettingRejected,
        DataStranded,
        // A part of the application fails, or is late.
        StateUnreadable,
        StateRefused,
        MachineStopped,
        MachineWithoutSnapshots,
        QuotaNearlyFull,
        ReminderDelayed,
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

    /// <summary>The lowest rank comes first. Housekeeping and the names of later releases share a rank.</summary>
    public static int RankOf(string name) =>
        name == ProblemsUnknown ? int.MaxValue
        : Array.IndexOf(First, name) is >= 0 and var rank ? rank
        : First.Length;
}
