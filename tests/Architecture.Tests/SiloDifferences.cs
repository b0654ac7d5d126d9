namespace Architecture.Tests;

/// <summary>What happens if silos differ in an option: the last column of the page on configuration.</summary>
internal static class SiloDifferences
{
    private const string Greatest = "the greatest value applies",
        NodesTest = "Another_list_of_nodes_is_refused",
        AcceptorsTest = "Another_number_of_acceptors_is_refused",
        TlsTest = "A_certificate_opens_the_ports_of_its_role";

    private static readonly Answer Nodes = Refused(NodesTest, "the names; a guest needs only some"),
        Acceptors = Refused(AcceptorsTest, "the first start decides"),
        Tls = Refused(TlsTest, "all use TLS, or none"),
        Zone = MayDiffer("`actors zones` applies a change"),
        CompactWithin = MayDiffer("the longest value bounds an erasure"),
        Quota = MayDiffer("the quota of the writing process applies");

    /// <summary>By class and option. One entry may name several options.</summary>
    public static readonly IReadOnlyDictionary<(string Class, string Option), Answer> All = new (
        string Class,
        string Options,
        Answer Answer
    )[]
    {
        ("WriteOnceNodeOptions", "Nodes", Nodes),
        ("WriteOnceNodeOptions", "Acceptors", Acceptors),
        ("WriteOnceNodeOptions", "Tls", Tls),
        ("WriteOnceNodeOptions", "Zone", Zone),
        ("WriteOnceNodeOptions", "CompactWithin", CompactWithin),
        ("WriteOnceNodeOptions", "HoldActivations ScrubWithin BlockCacheBytes MaxOpenFiles", MayDiffer()),
        ("WriteOnceNodeOptions", "DeploymentTime", Declared("registers", "the longest value applies")),
        ("WriteOnceNodeOptions", "FormerServiceId DiskReserveBytes", MayDiffer()),
        ("WriteOnceNodeOptions", "Restore", MayDiffer("once the cluster is set up")),
        ("WriteOnceNodeOptions", "Node DataDirectory Insecure StartTimeout ListenAddress ConnectionsMax Join Votes", MayDiffer()),
        ("ClusterTlsOptions", "CaFile RoleOf", MayDiffer("each silo must trust the other silos")),
        ("ClusterTlsOptions", "CertificateFile KeyFile", MayDiffer()),
        ("WriteOnceClientOptions", "Tls", Tls),
        ("WriteOnceClientOptions", "Nodes OperationTimeout", MayDiffer()),
        ("WriteOnceGrainStorageOptions", "ExpireAfter", Declared("storage", "the longest TTL among the silos with the class applies")),
        (
            "WriteOnceGrainStorageOptions",
            "StateBytesMax GrainStorageSerializer FormerNames SystemTextJsonTypes MoveFrom",
            Declared("storage")
        ),
        ("WriteOnceStreamOptions", "Queues", Declared("streams", "the first silo decides")),
        ("WriteOnceStreamOptions", "Retention RetentionBytes FailuresMax", Declared("streams", Greatest)),
        ("WriteOnceStreamOptions", "CacheBytes DelayedAfter", MayDiffer()),
        ("SiloLeaseOptions", "Length", MayDiffer("the dead silo's value applies")),
        ("SiloLeaseOptions", "Drift", Declared("lease")),
        ("SiloLeaseOptions", "EndsAfterPause", MayDiffer()),
        ("StateFeedOptions", "HandlerTimeout", MayDiffer()),
        ("StateFeedOptions", "AdoptsTarget", MayDiffer()),
        ("ClusterSingletonOptions", "Lease", Declared("singleton", "the leader's value applies")),
        ("ClusterSingletonOptions", "Pause", MayDiffer()),
        ("ScheduleOptions", "Expression TimeZone", Declared("schedule", "a majority decides")),
        ("ScheduleOptions", "MayOverlap", Declared("schedule", "false wins")),
        ("ScheduleOptions", "Attempts TimeLimit", Declared("schedule", Greatest)),
        ("ScheduleOptions", "Missed RetryDelay Lease", Declared("schedule")),
        ("ScheduleOptions", "OverdueAfter", MayDiffer()),
        ("LockOptions", "Lease", MayDiffer("the holder's value applies")),
        ("LockOptions", "Drift", MayDiffer("each value must cover the real drift")),
        ("LockOptions", "Quota", Quota),
        ("LockOptions", "Owner Machine", MayDiffer()),
        ("LogOptions", "Timeout GapCheck", MayDiffer()),
        ("StateMachineOptions", "Trim", MayDiffer("false wins while a process with that value runs")),
        ("StateMachineOptions", "SnapshotBytesMax", MayDiffer("each value must cover the state")),
        ("StateMachineOptions", "Json", Refused("A_machine_that_is_not_deterministic_stops_and_says_so", "processes compare their states")),
        ("StateMachineOptions", "SnapshotDistance Log", MayDiffer()),
        ("MachineQuota", "Bytes Keys", Quota),
        (
            "WriteOnceApiOptions",
            "ReaderPolicy WriterPolicy OperatorPolicy TrustLocalhost RefuseWrite",
            MayDiffer("applies to this process only")
        ),
        ("WriteOnceApiOptions", "GetStatus", MayDiffer()),
        ("ContinuousBackupOptions", "Every Keep BytesPerSecond", MayDiffer("set per call")),
        ("RestoreOptions", "At Moment Timeline Drill", MayDiffer("set per call")),
        ("RevertOptions", "DryRun SkipRefused UndoErasures Force Confirm Progress", MayDiffer("set per call")),
        ("WriteOnceDashboardOptions", "BackupDirectory", MayDiffer("a local path")),
        ("WriteOnceDashboardOptions", "OperatorPolicy TrustLocalhost AllowEditing", MayDiffer("applies to this process only")),
        ("WriteOnceOptions", "Nodes", Refused(NodesTest)),
        ("WriteOnceOptions", "Acceptors", Acceptors),
        ("WriteOnceOptions", "DeploymentTime", Declared("registers", "the longest value applies")),
        ("WriteOnceOptions", "FormerServiceId DiskReserveBytes", MayDiffer()),
        ("WriteOnceOptions", "CompactWithin", CompactWithin),
        ("WriteOnceOptions", "HoldActivations ScrubWithin", MayDiffer()),
        ("WriteOnceOptions", "OperationTimeout MessageTimeout StartTimeout ListBytesPerSecond SweepInterval Proposer", MayDiffer()),
        ("ProposerOptions", "NoQuorumAfter PatienceMin PatienceMax SuspectAfter ProbeInterval WaitProbeMax", MayDiffer()),
        ("ProposerOptions", "BatchSizeMax BatchBytesMax BatchesUnderWayMax", MayDiffer()),
        ("RocksDbStoreOptions", "BlockCacheBytes WriteBufferBytes MaxOpenFiles Compress VerifyOnOpen", MayDiffer()),
        ("WriteOnceClusteringOptions", "Nodes", Nodes),
        ("WriteOnceClusteringOptions", "Tls", Tls),
        ("WriteOnceClusteringOptions", "Zone", Zone),
        ("WriteOnceClusteringOptions", "DataDirectory Join ListenAddress Insecure ConnectionsMax Proposer", MayDiffer()),
        ("WriteOnceClusteringOptions", "OperationTimeout StartTimeout MessageTimeout ConnectTimeout", MayDiffer()),
        ("WriteOnceGatewayOptions", "Tls", Tls),
        ("WriteOnceGatewayOptions", "Nodes Timeout", MayDiffer()),
    }
        .SelectMany(row => row.Options.Split(' ').Select(option => KeyValuePair.Create((row.Class, option), row.Answer)))
        .ToDictionary();

    private static Answer MayDiffer(string? note = null) => new(Join("may differ", note));

    /// <summary>Silos declare it with a feature of some kind, so the status lists those that differ.</summary>
    private static Answer Declared(string kind, string? note = null) => new(Join("same on all silos", note), Kind: kind);

    /// <summary>A test shows that a silo with another value takes no part.</summary>
    private static Answer Refused(string test, string? note = null) => new(Join("same on all silos", note), Test: test);

    private static string Join(string answer, string? note) => note is null ? answer : $"{answer}: {note}";

    internal sealed record Answer(string Text, string? Kind = null, string? Test = null);
}
