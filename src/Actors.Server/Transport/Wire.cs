using Actors.Operations;
using Actors.Server.Backups;

namespace Actors.Server.Transport;

/// <summary>The endpoints of a node, version 1, and their limits.</summary>
internal static class Wire
{
    /// <summary>POST, a batch of messages to this node's acceptors.</summary>
    public const string Acceptors = "v1/acceptors";

    /// <summary>POST, the heartbeats that the caller knows; answers with those that this node knows.</summary>
    public const string Alive = "v1/alive";

    /// <summary>POST, a configuration of the cluster that the caller has learned.</summary>
    public const string Configuration = "v1/configuration";

    /// <summary>POST, asks for a part of a store: see <see cref="PageRequest"/>.</summary>
    public const string Page = "v1/page";

    /// <summary>POST, this node's part in a backup: see <see cref="BackupNode"/>.</summary>
    public const string Hold = "v1/backup/hold",
        Release = "v1/backup/release",
        FrozenPage = "v1/backup/page",
        AdvanceChain = "v1/backup/advance",
        ChainNotes = "v1/backup/notes",
        EndBackup = "v1/backup/end";

    /// <summary>POST, a <see cref="BackupRecord"/> for this node to keep.</summary>
    public const string LastBackup = "v1/backup/last";

    /// <summary>POST, this node's part in restoring a backup: see <see cref="BackupNode"/>.</summary>
    public const string FindRestore = "v1/restore/find",
        BeginRestore = "v1/restore/begin",
        RestorePage = "v1/restore/page",
        VerifyRestored = "v1/restore/verify",
        EndRestore = "v1/restore/end",
        OpenRestored = "v1/restore/open";

    /// <summary>POST, the id of an operator's compaction; answers with how far this node is with it.</summary>
    public const string Compact = "v1/compact";

    /// <summary>POST, a <see cref="RepairCall"/>.</summary>
    public const string Repair = "v1/repair";

    /// <summary>GET, the description of this node.</summary>
    public const string Describe = "v1/describe";

    /// <summary>GET, greets a silo that is no node: see <see cref="GuestGreeting"/>.</summary>
    public const string Greet = "v1/greet";

    /// <summary>GET, the gateways of the cluster. The client tells the latest format that it reads.</summary>
    public const string FindGateways = "v1/gateways";

    /// <summary>What operators ask for: see <c>OperatorPort</c>.</summary>
    public const string Operator = OperatorClient.Path;

    /// <summary>The node for which the request is meant. If another node's acceptors answered, they would count twice.</summary>
    public const string NodeHeader = "actors-node";

    /// <summary>The fingerprint of the caller's cluster identity, or the one with which a guest was greeted. Quorums of two different
    /// clusters need not meet.</summary>
    public const string IdentityHeader = "actors-cluster";

    /// <summary>The most messages in a batch.</summary>
    public const int BatchSizeMax = 64;

    /// <summary>The largest heartbeats in bytes: enough for more silos than a table can have.</summary>
    public const int AliveBytesMax = 64 * 1024;

    /// <summary>The largest configuration or request for a page in bytes.</summary>
    public const int ConfigurationBytesMax = 64 * 1024;

    /// <summary>About how many bytes of a store travel at once: so few that calls beside them are not delayed noticeably.</summary>
    public const int PageBytesMax = 256 * 1024;

    /// <summary>The most requests under way on a connection. Each proposer of a node has two batches under way, and each
    /// client one request.</summary>
    public const int StreamsMax = 64;

    /// <summary>The longest target and headers of a request in bytes.</summary>
    public const int HeaderBytesMax = 8 * 1024;

    /// <summary>The most headers of a request.</summary>
    public const int HeaderCountMax = 32;

    /// <summary>The most bytes on their way to a node that has not read them yet, for a connection as for a request.</summary>
    public const int WindowBytes = 1024 * 1024;

    /// <summary>The approximate maximum of bytes in a batch.</summary>
    public const int BatchBytesMax = 1024 * 1024;

    /// <summary>The largest body in bytes: a full batch of the largest messages, with room for keys and ballots. Nodes that did not count
    /// bytes have sent such batches.</summary>
    public const int BodyBytesMax = BatchSizeMax * 72 * 1024;

    /// <summary>The most bytes in all bodies under way at a node: many times what the proposers of the other nodes send at once.</summary>
    public const long BodiesBytesMax = 64 * 1024 * 1024;
}
