namespace Actors.Infrastructure;

/// <summary>A part of a silo that can wait for a person. Each is a service of the silo, and all of them together make the cluster's list of
/// problems.</summary>
internal interface IProblemSource
{
    /// <summary>What needs attention now. A problem leaves the list when its source no longer returns it.</summary>
    /// <remarks>It is called only while something shows the list, at most every few seconds. Silos that see the same problem return the
    /// same kind and subject.</remarks>
    /// <param name="cancellationToken">Ends the call after a second or so: the list must answer while there is no quorum.</param>
    Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken);
}

/// <summary>One problem, as its source sees it.</summary>
/// <param name="Kind">One of <see cref="ProblemNames"/>.</param>
/// <param name="Subject">What is affected, such as <c>events/orders/17</c>. It stays the same while the problem lasts.</param>
/// <param name="Detail">What is wrong, in a sentence. No text has the value of a setting or the content of a state.</param>
/// <param name="Remedy">What to do, with the command if there is one.</param>
/// <param name="Since">When it began; null if the source does not know, and the first sight counts.</param>
internal sealed record Finding(string Kind, string Subject, string Detail, string Remedy, DateTimeOffset? Since = null)
{
    /// <summary>The silos that have it; null for the one that has found it.</summary>
    public IReadOnlyList<string>? Silos { get; init; }
}

/// <summary>The names of problems. Alerts and scripts use them, so they never change. <c>docs/recovery.md</c> has a row for each.</summary>
internal static class ProblemNames
{
    public const string StreamDelayed = "stream-delayed",
        StreamCrashing = "stream-crashing",
        StreamFailures = "stream-failures",
        FeedBehind = "feed-behind",
        FeedRefused = "feed-refused",
        FeedForeign = "feed-foreign",
        FeedUnmatched = "feed-unmatched",
        FeedTargetOutdated = "feed-target-outdated",
        ReminderDelayed = "reminder-delayed",
        ReminderBacklog = "reminder-backlog",
        ReminderPaused = "reminder-paused",
        ScheduleOverdue = "schedule-overdue",
        ScheduleFailed = "schedule-failed",
        SettingRejected = "setting-rejected",
        CertificateExpiring = "certificate-expiring",
        QuotaNearlyFull = "quota-nearly-full",
        Overloaded = "overloaded",
        DiskNearlyFull = "disk-nearly-full",
        DiskOnNetwork = "disk-on-network",
        BackupOld = "backup-old",
        BackupMissing = "backup-missing",
        BackupDamaged = "backup-damaged",
        BackupClock = "backup-clock",
        BackupKept = "backup-kept",
        Drill = "drill",
        CleanupBehind = "cleanup-behind",
        CompactionFailed = "compaction-failed",
        CompactionOverdue = "compaction-overdue",
        ScrubOverdue = "scrub-overdue",
        StateRefused = "state-refused",
        StateUnreadable = "state-unreadable",
        StateLossy = "state-lossy",
        StateLarge = "state-large",
        UnderReplicated = "under-replicated",
        ReplicasDiffer = "replicas-differ",
        SweepBehind = "sweep-behind",
        BackgroundStopped = "background-stopped",
        MachineStopped = "machine-stopped",
        MachineWithoutSnapshots = "machine-without-snapshots",
        NoQuorum = "no-quorum",
        WritesRefused = "writes-refused",
        NodeNotVoting = "node-not-voting",
        NodeJoining = "node-joining",
        NodeNotAdded = "node-not-added",
        NodeUnreachable = "node-unreachable",
        LayoutFragile = "layout-fragile",
        ZoneDiffers = "zone-differs",
        ZoneTooLarge = "zone-too-large",
        ZonesUneven = "zones-uneven",
        ZonesUnused = "zones-unused",
        ZonesWaiting = "zones-waiting",
        SingleNode = "single-node",
        SilosDiffer = "silos-differ",
        SilosKeepDiffering = "silos-keep-differing",
        DirectoryMixed = "directory-mixed",
        SiloRefused = "silo-refused",
        SiloOutdated = "silo-outdated",
        PurgeWaiting = "purge-waiting",
        ProviderReplaced = "provider-replaced",
        ProviderUnused = "provider-unused",
        CallsRefused = "calls-refused",
        OrleansChanged = "orleans-changed",
        OrleansUntested = "orleans-untested",
        RuntimeUntested = "runtime-untested",
        ClassMissing = "class-missing",
        DataStranded = "data-stranded",
        ProblemsUnknown = "problems-unknown";

    /// <summary>The names above.</summary>
    public static IReadOnlyList<string> All { get; } =
    [.. typeof(ProblemNames).GetFields().Select(name => (string)name.GetRawConstantValue()!)];

    /// <summary>Whether a problem of this name is only worth knowing.</summary>
    public static bool IsNotice(string name) =>
        name
            is SilosDiffer
                or NodeJoining
                or LayoutFragile
                or ZonesUneven
                or SingleNode
                or ClassMissing
                or StateLossy
                or StateLarge
                or BackupMissing
                or BackupKept
                or OrleansUntested
                or RuntimeUntested
                or Drill
                or FeedUnmatched
                or FeedTargetOutdated
                or ProviderUnused;
}
