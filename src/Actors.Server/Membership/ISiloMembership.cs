using System.Net;
using Actors.ClusterClient.Direct;

namespace Actors.Server.Membership;

/// <summary>What a silo needs to find the others: a node of its own or, for a guest, the nodes of other silos.</summary>
internal interface ISiloMembership
{
    /// <summary>The silo's name.</summary>
    string Name { get; }

    /// <summary>The versions of the cluster's membership table.</summary>
    /// <exception cref="InvalidOperationException">The membership has not started, or has stopped.</exception>
    TableVersions Versions { get; }

    /// <summary>When silos were last alive.</summary>
    Heartbeats Heartbeats { get; }

    /// <summary>Where the cluster transport of each known node listens.</summary>
    IReadOnlyDictionary<string, NodeAddress> Addresses { get; }

    /// <summary>What its start waits for, as in "waits for 2 of 3 nodes: …"; null if it does not wait.</summary>
    string? WaitsBecause { get; }

    /// <summary>Whether the silo is to begin with a backup that is not restored yet.</summary>
    bool AwaitsBackup { get; }

    /// <summary>The versions of another cluster's membership table.</summary>
    TableVersions VersionsOf(string clusterId);

    /// <summary>The silo is alive. Tells the nodes, and learns their heartbeats.</summary>
    Task BeatAsync(SiloAddress silo, CancellationToken cancellationToken);

    /// <summary>The generation of the silo that starts now: later than those of all known earlier silos at this address.</summary>
    int SiloGenerationAt(IPEndPoint endpoint);

    /// <summary>
    /// Prepares a silo to stop at once, as if it had crashed: from now on, all its changes of the membership seem to succeed but
    /// have no effect. Otherwise, without a majority, Orleans would retry the silo's last change for minutes. The other silos detect
    /// the stop as after any crash.
    /// </summary>
    void Abandon();
}
