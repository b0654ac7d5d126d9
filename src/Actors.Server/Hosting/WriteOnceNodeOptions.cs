using System.Net;
using Actors.ClusterClient.Tls;
using Actors.Storage.RocksDb;

namespace Actors.Server.Hosting;

/// <summary>
/// A silo that is a node of a cluster of write-once registers, or a guest of one: see <see cref="Votes"/>. All nodes must be set up with
/// the same names in <see cref="Nodes"/>, the same <see cref="Acceptors"/> and the same <c>ClusterOptions.ClusterId</c>. Addresses may
/// change. Once nodes were added or removed (<see cref="Clustering.IClusterOperator"/>), those count that the cluster has decided, whatever
/// <see cref="Nodes"/> says.
/// </summary>
public sealed class WriteOnceNodeOptions
{
    /// <summary>How many ports a node uses: its base port and those that follow it.</summary>
    public const int PortsPerNode = 3;

    /// <summary>The name of this node, one of <see cref="Nodes"/>, and its <c>SiloOptions.SiloName</c>. Required, except for a
    /// guest.</summary>
    public string Node { get; set; } = "";

    /// <summary>All nodes of the cluster, including this node, by name and <c>host:port</c>. Required: at least three, or only this node
    /// with <see cref="Acceptors"/> = 1; for a guest, one or more. A node uses this port and the two above it. A name has 1 to 64 letters,
    /// digits, '-', '_' or '.'.</summary>
    /// <remarks>A host is an IP address, in brackets if it is IPv6, or a name that has one. The ports are the silo's, the gateway's for
    /// Orleans clients, and the cluster transport's.</remarks>
    public IDictionary<string, string> Nodes { get; } = new Dictionary<string, string>();

    /// <summary>The directory of this node's stores, on a local disk. No other node or program may use the directory. Required.</summary>
    /// <remarks>The node creates it. A node that has lost it does not vote until the cluster has replaced the node: see
    /// <see cref="Clustering.IClusterOperator"/>. Outside the environment Development, a node creates no store on a network file
    /// system.</remarks>
    public string DataDirectory { get; set; } = "";

    /// <summary>The certificates of this node. Either all nodes and clients use TLS, or none does. Default: null, no TLS.</summary>
    /// <remarks>With them, the cluster transport and the ports of Orleans use TLS and refuse callers without a certificate of the
    /// cluster.</remarks>
    public ClusterTlsOptions? Tls { get; set; }

    /// <summary>Whether other machines may reach the ports without <see cref="Tls"/>, and so read and change everything. Default: false, so
    /// the start fails.</summary>
    public bool Insecure { get; set; }

    /// <summary>The replication factor, that is, how many nodes store each register: 3 (one may fail), 5 (two may fail), or 1 in a cluster
    /// of one node. Default: 3.</summary>
    /// <remarks>A cluster of one survives no lost disk, and cannot notice an empty or older one. A guest learns the number from the
    /// nodes.</remarks>
    public int Acceptors { get; set; } = 3;

    /// <summary>The zone of this node: its availability zone, rack or building, with 1 to 64 letters, digits, '-', '_' or '.'. Default:
    /// none.</summary>
    /// <remarks>No zone holds a majority of a register's acceptors, so at least three are needed. A new cluster takes its zones once all
    /// nodes name one; a running cluster, by <c>actors zones</c>. Case does not matter. A guest and a cluster of one ignore it.</remarks>
    public string? Zone { get; set; }

    /// <summary>How long the start waits for a majority of the nodes before it fails and names the missing nodes, up to 1 hour. Zero waits
    /// indefinitely. Default: 1 minute.</summary>
    /// <remarks>The start waits so long until a majority is up, and once more until a majority votes. With zero, there is no second wait:
    /// for nodes that are started one after the other.</remarks>
    public TimeSpan StartTimeout { get; set; } = TimeSpan.FromMinutes(1);

    /// <summary>How long cleared or overwritten state may stay in a node's files after the node has deleted it, 10 s to 365 days. Default:
    /// 1 day.</summary>
    /// <remarks>The node rewrites the affected files up to twice in that time.</remarks>
    public TimeSpan CompactWithin { get; set; } = TimeSpan.FromDays(1);

    /// <summary>The period within which a node verifies all checksums of its stores, 10 s to 365 days. Default: 7 days.</summary>
    /// <remarks>A scrub is due after each start, and after half of this period. Nodes scrub in turn.</remarks>
    public TimeSpan ScrubWithin { get; set; } = TimeSpan.FromDays(7);

    /// <summary>Whether a silo holds back a burst of its calls to inactive grains with state in the registers, until the storage can take
    /// their activations. Default: true.</summary>
    /// <remarks>Without the hold, all activations begin at once, and a burst that outlasts Orleans' timeouts can cost the silo its
    /// membership.</remarks>
    public bool HoldActivations { get; set; } = true;

    /// <summary>The maximum duration of a deployment, 1 s to 30 days. The status lists a problem if silos differ for longer. A guest's
    /// settings also apply for this time after the guest has left. Default: 15 minutes.</summary>
    /// <remarks>The longest value of all silos counts.</remarks>
    public TimeSpan DeploymentTime { get; set; } = TimeSpan.FromMinutes(15);

    /// <summary>The previous ServiceId, whose reminders, events, schedules and journals this silo may abandon. Default: none.</summary>
    /// <remarks>Nothing is deleted. Afterwards, silos with the former ServiceId are refused, except nodes that restart
    /// unchanged.</remarks>
    public string? FormerServiceId { get; set; }

    /// <summary>The disk space that a node keeps free; 0 for none. Default: null, which is a tenth of the disk, from 128 MiB to 1
    /// GiB.</summary>
    /// <remarks>While two nodes have less, or the only one, new registers, writes of grain state and entries of logs are refused with a
    /// <see cref="NoQuorumException"/>. A node with less than a quarter of it, and less than 128 MiB, stores no votes. The default takes at
    /// most half of a disk.</remarks>
    public long? DiskReserveBytes { get; set; }

    /// <summary>The size of the cache for reads of the node's store, 1 MiB to 64 GiB. The cache for the rows of states takes up to
    /// half as much again, and at most 256 MiB. Default: null, which is a twentieth of the memory.</summary>
    public long? BlockCacheBytes { get; set; }

    /// <summary>The limit of the store's open files, 32 to 65,536. Default: null, which is a quarter of the process's limit, and at
    /// least 512.</summary>
    /// <remarks>A store has a file for each 20 to 60 MB. Beyond this limit, reads are much slower.</remarks>
    public int? MaxOpenFiles { get; set; }

    /// <summary>The address that all ports listen on, for example <see cref="IPAddress.Any"/> in a container. Default: null, which is the
    /// node's address in <see cref="Nodes"/>.</summary>
    /// <remarks><see cref="IPAddress.IPv6Any"/> means all addresses of IPv4 and IPv6, also on a system without IPv6.</remarks>
    public IPAddress? ListenAddress { get; set; }

    /// <summary>The maximum number of connections to each port, 8 to 1,000,000. The node closes further connections at once. Default:
    /// 1,000.</summary>
    public int ConnectionsMax { get; set; } = 1_000;

    /// <summary>Whether this node, with an empty <see cref="DataDirectory"/>, waits until an existing cluster adds it. Default:
    /// false.</summary>
    /// <remarks>See <see cref="Clustering.IClusterOperator.AddAsync"/>. Once the node was added, this has no effect.</remarks>
    public bool Join { get; set; }

    /// <summary>Whether the nodes of a new cluster wait until a backup is restored. Set the option on all nodes. Default: false.</summary>
    /// <remarks>Each node starts with an empty <see cref="DataDirectory"/>. Without this, the application's first decision makes the
    /// cluster refuse the backup. See <c>actors restore</c> and <see cref="Clustering.IClusterOperator"/>. Once the cluster has a backup,
    /// or is in use, this has no effect.</remarks>
    public bool Restore { get; set; }

    /// <summary>Whether this silo is a node. False makes the silo a guest, without a <see cref="DataDirectory"/> and a name in
    /// <see cref="Nodes"/>. Default: true.</summary>
    /// <remarks>A guest uses the registers of the nodes and runs grains. Any number may come and go, up to 500 silos in all. Its ports are
    /// those of Orleans' <c>EndpointOptions</c>. If it names no address and all nodes are on loopback, it is there too.</remarks>
    public bool Votes { get; set; } = true;

    /// <summary>Whether this is a cluster of one only because <c>UseWriteOnceLocalhost</c> has found no configuration.</summary>
    internal bool IsImplied { get; set; }

    /// <summary>The setting for <see cref="Clustering.Hosting.WriteOnceClusteringOptions.ConnectTimeout"/>; null if unset.</summary>
    internal TimeSpan? ConnectTimeout { get; set; }

    internal RocksDbStoreOptions ToStoreOptions()
    {
        var store = new RocksDbStoreOptions { VerifyOnOpen = false };
        return store with { BlockCacheBytes = BlockCacheBytes ?? store.BlockCacheBytes, MaxOpenFiles = MaxOpenFiles ?? store.MaxOpenFiles };
    }
}
