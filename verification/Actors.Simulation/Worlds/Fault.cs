namespace Actors.Simulation.Worlds;

/// <summary>The kinds of faults in a world. Each world gives each kind a probability, which is often 0.</summary>
internal enum Fault
{
    /// <summary>A message is lost.</summary>
    Loss,

    /// <summary>A message takes many times the usual time, and others overtake it.</summary>
    Delay,

    /// <summary>A message arrives twice.</summary>
    Duplicate,

    /// <summary>A message arrives again seconds later, when its receiver may have restarted.</summary>
    LateDuplicate,

    /// <summary>For a while, one node cannot reach another, which can still reach it.</summary>
    OneWayPartition,

    /// <summary>The nodes fall into two groups for a while.</summary>
    TwoWayPartition,

    /// <summary>A node crashes as it is about to write.</summary>
    CrashBeforeWrite,

    /// <summary>A node crashes with a batch written but not synced.</summary>
    CrashInWrite,

    /// <summary>A node crashes with the batch durable, before it answers.</summary>
    CrashAfterWrite,

    /// <summary>A node crashes at any time.</summary>
    Crash,

    /// <summary>A crash loses some of the writes that were not synced: any of them, not only the latest.</summary>
    LoseUnsynced,

    /// <summary>A write fails and has no effect.</summary>
    WriteErrorBefore,

    /// <summary>A write fails although all of it took effect.</summary>
    WriteErrorAfter,

    /// <summary>A sync fails, and any of the writes that it should have synced may be lost.</summary>
    SyncError,

    /// <summary>A disk fails every sync from now on.</summary>
    SyncErrorForEver,

    /// <summary>A write takes very long.</summary>
    SlowDisk,

    /// <summary>A node stands still for a while, and then continues as if nothing had happened.</summary>
    Pause,

    /// <summary>A node's clock jumps ahead.</summary>
    ClockJump,

    /// <summary>A node runs a second proposer besides the first: a doubled activation.</summary>
    SecondProposer,

    /// <summary>A caller repeats its proposal, under the same id, while the first call is still open: a doubled
    /// activation, or impatience.</summary>
    Impatience,

    /// <summary>A node comes back with an empty disk.</summary>
    WipedDisk,

    /// <summary>A node comes back with an earlier copy of its disk.</summary>
    OlderDisk,

    /// <summary>A node comes back with the disk of a node of an earlier cluster. Node and cluster have the same names.</summary>
    ForeignDisk,

    /// <summary>A node is started with another list of nodes.</summary>
    OtherList,

    /// <summary>A client is killed; the next one in its place has another name.</summary>
    ClientCrash,

    /// <summary>A client stands still for a while.</summary>
    ClientPause,

    /// <summary>A client and a node are cut off from each other for a while.</summary>
    ClientCutOff,

    /// <summary>All nodes are stopped in an orderly way.</summary>
    StopAll,

    /// <summary>A node comes back with an empty store instead of one that was added to it at a later start.</summary>
    LostAddedStore,

    /// <summary>Nodes receive messages that no node or client would send: see <see cref="Stranger"/>.</summary>
    Forgery,

    /// <summary>A node that was given an empty disk comes back with the old one, which was believed lost, until an
    /// operator notices.</summary>
    ReturningDisk,

    /// <summary>All nodes of a zone are down for a while.</summary>
    ZoneDown,

    /// <summary>The nodes of a zone reach only each other for a while.</summary>
    ZoneCutOff,

    /// <summary>All disks of a zone are lost for good.</summary>
    ZoneWiped,
}
