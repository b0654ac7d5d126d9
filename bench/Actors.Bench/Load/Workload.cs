namespace Actors.Bench.Load;

/// <summary>What callers do.</summary>
internal enum Workload
{
    /// <summary>Each decides fresh keys of its own.</summary>
    Decide,

    /// <summary>Eight propose to the same fresh key at the same time.</summary>
    Race,

    /// <summary>Each reads decided keys, linearizably.</summary>
    Read,

    /// <summary>Each reads decided keys that its client has not read yet, or has forgotten.</summary>
    FirstRead,

    /// <summary>Each appends to the same log; where there is none, each puts to the same key.</summary>
    Append,

    /// <summary>Each appends to one of 64 logs, or puts to one of 64 keys.</summary>
    Append64,

    /// <summary>Each sets the same key of a map over HTTP, on one of the three servers. There are as many callers on each.</summary>
    Put,

    /// <summary>The same, with all callers on one server.</summary>
    PutOne,

    /// <summary>Each has a command executed by the same state machine.</summary>
    Execute,

    /// <summary>Each decides fresh keys while a server is killed.</summary>
    Failover,
}
